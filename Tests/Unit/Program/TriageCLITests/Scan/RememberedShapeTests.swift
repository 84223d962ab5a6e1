import Foundation
import Interpretation
import LogStream
import Rendering
import ReportModel
import Rules
import TestSupport
import Testing

@testable import Analysis
@testable import Intake
@testable import WeaviateTriage

/// A line of a known shape is not searched again, which must not change a report.
struct RememberedShapeTests {
  private static let remembering = TriageKnowledge(RuleLibrary([.builtIn]))
  private static let forgetting = TriageKnowledge(RuleLibrary([.builtIn], maxShapes: 0))
  private static let logs = [
    "three-outages/logs/proxy.log", "three-outages/logs/api.log", "three-outages/logs/worker.log",
    "connection-leak/logs/db.log", "quorum-lost/logs/weaviate-node2.log",
  ]
  /// In each of these a number or an id decides something: a rule, a status, or the kind of line.
  private static let decisiveLines = [
    "ERROR 1045 (28000): Access denied for user 'shop'@'10.0.0.4'",
    "worker exited with code 137", "GET /cart 200 12ms", "sync ended: 0 failed",
    #"10.0.0.7 - - [01/Jan/2026:10:00:00 +0000] "GET /a/7 HTTP/1.1" 500 12 "-" "curl/8""#,
    "ERROR job 12345678-abcd-4bcd-face-123456789abc of 3f2a9c1b77de is lost",
    "[req-12345678-abcd-4bcd-face-123456789abc 3f2a9c1b77de] GET /v2 status: 200 len: 19 time: 0.247",
    "10:00:00,204 4711 INFO web 3f2a9c1b77de: served POST /orders 503 after 1.0m 5s 200",
    #"404 Not Found GET /cart HTTP/1.1 "Agent 500" 12 ms"#,
    "user 500 asked PUT /a HTTP/1.1 204 512",
    "WARN " + String(repeating: "slow ", count: 47) + "on ab1def2bcdef3a at last",
  ]

  private static func report(of folder: TemporaryFolder, _ knowledge: TriageKnowledge) -> String {
    let run = TriageRun(
      EvidenceIntake(paths: [folder.path]), knowledge, product: WeaviateAnalyzer())
    return JSONRenderer().render(run.run().report)
  }

  /// A line of the same shape, in which some digits and some letters of ids are others.
  private static func varied(_ line: Substring, _ random: inout SeededGenerator) -> String {
    let withIDs = line.replacing(#/[0-9a-f]{12,}/#) { match in
      String(match.output.shuffled(using: &random))
    }
    let characters = withIDs.map { character in
      character.isNumber && random.below(5) == 0 ? "\(random.below(10))" : String(character)
    }
    return characters.joined()
  }

  @Test(arguments: 0..<Sweep.count(40, few: 3))
  func theWorkOfALineIsTheSameWithoutRememberedShapes(seed: Int) {
    var random = SeededGenerator(seed: seed)
    let lines = (0..<2000).map { _ in
      Self.varied(Self.decisiveLines[random.below(Self.decisiveLines.count)][...], &random)
    }
    let readings = [Self.remembering, Self.forgetting].map { knowledge in
      let interpreter = TextInterpreter(knowledge.library.index)
      return lines.map { line in
        line.withByteText { text in
          let event = interpreter.event(of: text)
          return "\(event.isUnreadRequest) \(String(describing: event.work?.map(\.string)))"
        }
      }
    }
    #expect(Set(readings[0]).count > 100)
    #expect(lines.indices.first { index in readings[0][index] != readings[1][index] } == nil)
  }

  @Test(arguments: 0..<Sweep.count(40, few: 3))
  func aReportIsTheSameWithoutRememberedShapes(seed: Int) throws {
    var random = SeededGenerator(seed: seed)
    let folder = try TemporaryFolder()
    for (number, path) in Self.logs.enumerated() {
      let text = try String(contentsOf: Repository.samples.appending(path: path), encoding: .utf8)
      var lines: [String] = []
      for line in text.split(separator: "\n").suffix(80) {
        let stamp = line.prefix { character in character != " " }
        let decisive = Self.decisiveLines[random.below(Self.decisiveLines.count)]
        let original = random.below(3) == 0 ? " " + decisive[...] : line.dropFirst(stamp.count)
        lines += [String(line), stamp + Self.varied(original, &random)]
      }
      try folder.write("service\(number).log", lines.joined(separator: "\n"))
    }
    let remembered = Self.report(of: folder, Self.remembering)
    #expect(remembered.contains("\"errors\""))
    #expect(remembered == Self.report(of: folder, Self.forgetting))
  }
}
