import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// Evidence that has nothing to do with a fault changes neither its root, its error nor its fix.
struct UnrelatedEvidenceTests {
  enum Fault: CaseIterable {
    case exhaustedPool, fullDisk, missingKey, silentFailures

    var lines: [(container: String, text: String)] {
      let diskError = "could not extend file \"base/5/16402\": No space left on device"
      return switch self {
      case .exhaustedPool: [("api-1", "Error: timeout exceeded when trying to connect")]
      case .fullDisk:
        [("db-1", "ERROR:  \(diskError)"), ("api-1", "ERROR query failed: \(diskError)")]
      case .missingKey: [("api-1", "KeyError: 'currency'")]
      case .silentFailures: []
      }
    }

    var root: String { self == .fullDisk ? "db" : "api" }
  }

  enum Addition: CaseIterable {
    case missingIcons, duplicateKeys, unrelatedService, earlierDeployment
  }

  /// The parts of a JSON report that must not change.
  private struct Answer: Decodable, Equatable {
    struct Incident: Decodable, Equatable {
      var root: String
      var explanation: String?
      var failedRequests: Int?
    }
    struct Line: Decodable, Equatable { var text: String }
    struct Remedy: Decodable, Equatable { var cause, title: String }

    var verdict: String
    var incidents, recovered: [Incident]
    var decisive: [Line]
    var remedies: [Remedy]

    init(_ json: String) throws {
      self = try JSONDecoder().decode(Self.self, from: Data(json.utf8))
      decisive = Array(decisive.prefix(incidents.count))
    }
  }

  private static let duplicateKey =
    "2026-03-09 00:00:00.000 UTC [71] ERROR:  duplicate key value violates unique constraint \"members_pkey\""
  private static let outage = 120..<170

  private static func missingFile(_ path: String) -> String {
    "[error] 7#7: *9 open() \"/srv\(path)\" failed (2: No such file or directory), client: 10.0.0.9, server: , request: \"GET \(path) HTTP/1.1\""
  }

  private static func log(_ fault: Fault?, until end: Int, with additions: [Addition] = [])
    -> TimedStackLog
  {
    var log = TimedStackLog()
    log.add("db-1", at: 0, "LOG:  database system is ready to accept connections")
    log.add("api-1", at: 0, "Server listening on port 8000")
    for second in 1..<end {
      for addition in additions { add(addition, at: second, to: &log) }
      if additions.contains(.earlierDeployment), (96..<103).contains(second) {
        log.add(
          "proxy-1", at: second,
          "[error] 7#7: *9 connect() failed (111: Connection refused) while connecting to upstream")
        log.request(to: "proxy-1", at: second, status: 502)
        continue
      }
      let active = outage.contains(second) ? fault : nil
      for (container, text) in active?.lines ?? [] { log.add(container, at: second, text) }
      for container in ["api-1", "proxy-1"] {
        log.request(to: container, at: second, status: active == nil ? 200 : 500)
      }
    }
    return log
  }

  /// The noise is rare at first, and by chance more frequent when the outage begins.
  private static func add(_ addition: Addition, at second: Int, to log: inout TimedStackLog) {
    let isNoisy = [40, 119, 123, 140, 166, 205, 212, 219].contains(second)
    switch addition {
    case .missingIcons where isNoisy:
      log.add("proxy-1", at: second, missingFile("/icon.png"))
      log.request("/icon.png", to: "proxy-1", at: second, status: 404)
    case .duplicateKeys where isNoisy:
      log.add("db-1", at: second, duplicateKey)
      for container in ["api-1", "proxy-1"] {
        log.request("/members", to: container, at: second, status: 409)
      }
    case .unrelatedService:
      if isNoisy { log.add("wiki-1", at: second, "ERROR the preview could not be rendered") }
      log.request("/pages", to: "wiki-1", at: second)
    case .earlierDeployment where second == 103:
      log.add("api-1", at: second, "Server listening on port 8000")
    default: break
    }
  }

  @Test(arguments: Fault.allCases, [outage.upperBound, 260])
  func additionsDoNotChangeTheAnswer(fault: Fault, end: Int) throws {
    let plain = try Answer(Self.log(fault, until: end).report("--json"))
    #expect((plain.incidents + plain.recovered).map(\.root) == [fault.root])
    let choices = [Addition.allCases] + Addition.allCases.map { addition in [addition] }
    for additions in Sweep.of(choices, few: end == Self.outage.upperBound ? choices.count : 1) {
      let noisy = try Answer(Self.log(fault, until: end, with: additions).report("--json"))
      #expect(noisy == plain, "with \(additions)")
    }
  }

  @Test(arguments: [125, 220, 260]) func additionsAloneAreNoIncident(end: Int) throws {
    #expect(try Self.log(nil, until: end, with: Addition.allCases).told().isEmpty)
  }

  @Test(arguments: ["postgres-wrong-password", "nginx-upstream-timeout", "connection-leak"])
  func aNoisyServiceDoesNotChangeTheAnswerForARecording(sample: String) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let copy = folder.path + "/stack"
    try FileManager.default.copyItem(atPath: Repository.samples.path + "/" + sample, toPath: copy)
    let plain = try Answer(AnalyzeCommand.run(arguments: [copy, "--json"]).output)
    let logs = try FileManager.default.contentsOfDirectory(atPath: copy + "/logs")
    let recorded = try logs.map { name in
      try String(contentsOfFile: "\(copy)/logs/\(name)", encoding: .utf8)
    }
    let times = recorded.joined().split(separator: "\n").map { line in line.prefix(30) }.sorted()
    let lines = times.enumerated().map { index, time in
      guard index % 7 == 6 else { return "\(time) 10.0.0.9 - - \"GET /pages HTTP/1.1\" 200 15\n" }
      return
        "\(time) \(Self.missingFile("/icon.png"))\n\(time) 10.0.0.9 - - \"GET /icon.png HTTP/1.1\" 404 15\n"
    }
    try folder.write("stack/logs/wiki.log", lines.joined())
    #expect(try Answer(AnalyzeCommand.run(arguments: [copy, "--json"]).output) == plain)
  }

  @Test func aRoutineErrorThatSurgesWithTheFailuresExplainsThem() throws {
    var log = Self.log(.silentFailures, until: 260, with: [.duplicateKeys])
    for second in Self.outage { log.add("db-1", at: second, Self.duplicateKey) }
    #expect(try Answer(log.report("--json")).recovered.map(\.root) == ["db"])
  }

  @Test func aFileThatWasServedBeforeIsNoRoutine404() throws {
    var log = TimedStackLog()
    for second in 0..<150 {
      if second >= 120 { log.add("proxy-1", at: second, Self.missingFile("/shop.html")) }
      log.request("/shop.html", to: "proxy-1", at: second, status: second >= 120 ? 404 : 200)
    }
    let report = try log.report()
    #expect(report.hasPrefix("FAULTY") && report.contains("open()"), "\(report)")
  }

  @Test func theRequestsOfOthersDoNotMakeAWorkersErrorRoutine() throws {
    var log = Self.log(nil, until: 200)
    for second in stride(from: 5, to: 200, by: 10) {
      log.add("worker-1", at: second, "ERROR the export failed")
    }
    #expect(try log.told() == ["worker is failed"])
  }
}
