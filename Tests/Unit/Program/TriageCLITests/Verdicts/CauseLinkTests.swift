import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// An incident needs a symptom, and a cause needs a link to it.
struct CauseLinkTests {
  private static func causes(_ report: [String: Any]) -> [String] {
    (report["causes"] as? [[String: Any]] ?? []).compactMap { $0["id"] as? String }
  }

  @Test(arguments: [true, false]) func aFinishedJobSharesNoVolume(isJob: Bool) throws {
    let data = "/var/lib/postgresql/data"
    let server = "image: postgres:16, volumes: ['/srv/x:\(data)']"
    var stack = MadeStack()
    stack.files["compose.yaml"] = """
      services:
        db: {\(server), environment: [POSTGRES_PASSWORD=a]}
        other: {\(server), command: \(isJob ? "chown -R postgres \(data)" : "postgres")}
      """
    stack.add("db", image: "postgres:16", mounting: data)
    stack.add("other", image: "postgres:16", exit: isJob ? 0 : 1, mounting: data)
    stack.log("db", at: 2, "LOG:  database system is ready to accept connections")
    if !isJob { stack.log("other", at: 3, #"FATAL:  lock file "postmaster.pid" already exists"#) }
    #expect(try stack.verdict() == (isJob ? "HEALTHY" : "FAULTY"))
    #expect(try stack.report("--json").contains("volume-shared") == !isJob)
  }

  @Test(arguments: [("KeyError: 'REGION'", true), ("KeyError: 'price'", false), ("bye", false)])
  func anUnsetVariableIsTheCauseOnlyIfTheCrashNamesIt(line: String, isCause: Bool) throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] = "services:\n  api: {image: shop, environment: [REGION]}\n"
    stack.add("api", exit: 1)
    stack.log("api", at: 1, line)
    #expect((Self.causes(try stack.json()).first == "docker/env-missing") == isCause)
  }

  @Test func aPortFromTheShellIsNotCalledUnset() throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] = "services:\n  api: {image: shop, ports: ['${PORT}:80']}\n"
    stack.add("api", exit: 1)
    stack.log("api", at: 1, "FATAL: the till is closed")
    #expect(try stack.report().contains("the till is closed"))
    #expect(try !stack.report("--json").contains("variable-unset"))
  }

  // MARK: Recordings

  /// `Tests/EndToEnd/reports/sweeps.py` makes the same checks on all recordings.
  private static let recordings: [URL] = [
    Repository.samples.appending(path: "postgres-wrong-password"),
    Repository.recorded.appending(path: "recordings/healthy-nginx-404s"),
  ]

  private static func answer(_ path: String) throws -> (verdict: String?, cause: String?) {
    let text = AnalyzeCommand.run(arguments: [path, "--json", "--no-redact"]).output
    let report = try #require(JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any])
    return (report["verdict"] as? String, causes(report).first)
  }

  @Test(arguments: recordings) func theExplanationAgreesWithTheReport(recording: URL) throws {
    let first = try Self.answer(recording.path).cause
    let id = first ?? "docker/env-missing"
    let outcome = AnalyzeCommand.run(arguments: [recording.path, "--no-redact", "--explain", id])
    let lines = (outcome.output + outcome.errors).split(separator: "\n")
    #expect(lines.contains { $0.hasPrefix(id + " [") && $0.hasSuffix("chosen") } == (first != nil))
  }

  private static let risks: [(key: String, value: String)] = [
    ("labels", "['team=${TEAM}']"), ("dns_search", "${SEARCH_DOMAIN}"), ("cpus", "0.1"),
    ("stop_signal", "SIGKILL"), ("pids_limit", "12"), ("shm_size", "1m"), ("read_only", "true"),
    ("ulimits", "{nofile: 32}"), ("cap_drop", "[ALL]"),
  ]

  @Test(arguments: recordings.indices) func aRiskChangesNeitherVerdictNorCause(seed: Int) throws {
    var generator = SeededGenerator(seed: seed)
    let (recording, folder) = (Self.recordings[seed].path, try TemporaryFolder())
    try folder.shell("cp -R '\(recording)/.' . && chmod -R u+w .")
    let text = try String(contentsOfFile: recording + "/docker-compose.yaml", encoding: .utf8)
    var lines = text.components(separatedBy: "\n")
    let unused = Self.risks.filter { !text.contains($0.key) }
    let images = lines.indices.filter {
      ["image:", "build:"].contains(where: lines[$0].drop { $0 == " " }.hasPrefix)
    }
    let (picked, place) = (
      unused.randomElement(using: &generator), images.randomElement(using: &generator)
    )
    let (risk, index) = (try #require(picked), try #require(place))
    lines.insert("\(lines[index].prefix { $0 == " " })\(risk.key): \(risk.value)", at: index)
    try folder.write("docker-compose.yaml", lines.joined(separator: "\n"))
    let (before, after) = (try Self.answer(recording), try Self.answer(folder.path))
    withExtendedLifetime(folder) {}
    #expect(before == after, "\(recording) with \(risk.key)")
  }
}
