import Findings
import Rules
import Foundation
import TestSupport
import Testing

/// The files that ship; the CI step `30-patterns` checks their examples.
struct ShippedPatternsTests {
  private static let shipped = RuleLibrary([.builtIn])

  @Test func thereAreSignatures() {
    #expect(Self.shipped.signatures.count > 100)
  }

  @Test func whatEndsAFindingNamesAFinding() {
    let ids = Set(Self.shipped.signatures.map(\.id))
    let prefixes = ["api/", "compose/", "container/", "docker/"]
    for (id, ends) in Self.shipped.endings {
      for end in ends where !prefixes.contains(where: end.hasPrefix) {
        let isKnown =
          end.hasSuffix("/*")
          ? ids.contains { $0.hasPrefix(end.dropLast(1)) }
          : ids.contains(String(end.trimmingPrefix("~")))
        #expect(isKnown, "\(id) ends \(end), which no file names")
      }
    }
  }

  @Test func theExamplesOfTheReadMeAreSound() throws {
    let text = try String(
      contentsOf: Repository.patterns.appending(path: "README.md"), encoding: .utf8)
    let blocks = text.prefix(upTo: try #require(text.range(of: "\n## Causes")).lowerBound)
      .split(separator: "```yaml\n").dropFirst().map { $0.split(separator: "```")[0] }
    #expect(blocks.count == 4)
    for block in blocks {
      let file = PatternFile(path: "README.md", id: "example", bytes: Array(block.utf8))
      #expect(RuleCheck(RuleLibrary([PatternFolder([file])])).problems.map(\.description) == [])
    }
  }

  /// The services of the recordings in which nothing was wrong.
  private static let healthyLogs: [URL] = {
    let folder = Repository.recorded.appending(path: "recordings")
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path())) ?? []
    return names.filter { $0.hasPrefix("healthy-") && !$0.contains("beside") }.sorted()
      .flatMap { name in
        let logs = folder.appending(path: "\(name)/logs")
        let files = (try? FileManager.default.contentsOfDirectory(atPath: logs.path())) ?? []
        return files.sorted().map { logs.appending(path: $0) }
      }
  }()

  @Test func nothingFiresOnHealthyLogs() throws {
    #expect(Self.healthyLogs.count > 10)
    for url in Self.healthyLogs {
      var matcher = SignatureMatcher(Self.shipped)
      let service = url.deletingPathExtension().lastPathComponent
      matcher.feed(try String(contentsOf: url, encoding: .utf8), service: service)
      matcher.finish()
      let bad = matcher.findings.all.filter { $0.severity >= .warning }
      #expect(bad.map(\.id) == [], "\(url.path()): \(bad.map { $0.samples.map(\.text) })")
    }
  }
}
