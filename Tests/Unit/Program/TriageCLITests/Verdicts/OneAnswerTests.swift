import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// What holds for every recorded stack, whatever its fault.
struct OneAnswerTests {
  private struct Report: Decodable {
    struct Service: Decodable { let name, state: String }
    struct Incident: Decodable {
      let root: String
      let failedRequests: Int?
    }

    struct Line: Decodable { let line: Int? }

    let decisive: [Line]
    let services: [Service]
    let incidents: [Incident]
    let work: [Work]
  }

  private struct Work: Decodable {
    let service: String
    let count, failed: Int
  }

  private struct Stats: Decodable { let rows: [Work] }

  /// The folders of the recordings that have a file of this name.
  private static func recordings(with file: String) -> [String] {
    ["stacks", "weaviate-stacks", "recordings"].flatMap { set in
      let root = Repository.recorded.appending(path: set).path()
      let paths = (try? FileManager.default.subpathsOfDirectory(atPath: root)) ?? []
      let files = paths.filter { path in path.hasSuffix("/" + file) }
      return files.sorted().map { path in root + "/" + path.dropLast(file.count) }
    }
  }

  private static let logs = recordings(with: "compose-logs.txt").map { $0 + "compose-logs.txt" }
  private static let stacks = recordings(with: "inspect.json")

  private static func report(_ input: String, format: String) -> String {
    AnalyzeCommand.run(arguments: [input, "--no-project", "--format", format]).output
  }

  private static func report(_ input: String) throws -> Report {
    try JSONDecoder().decode(Report.self, from: Data(report(input, format: "json").utf8))
  }

  @Test(arguments: Sweep.of(logs, few: 4))
  func probesAndDebugLinesChangeNoAnswer(log: String) throws {
    let text = String(decoding: try Data(contentsOf: URL(filePath: log)), as: UTF8.self)
    var padding = ""
    let lines = text.split(separator: "\n").filter { line in line.contains(" | ") }
    for (prefix, own) in Dictionary(grouping: lines, by: { line in line.prefix { $0 != "|" } }) {
      padding += String(repeating: "\(prefix)| DEBUG pool has 4 slots\n", count: 30)
      guard own.last?.contains("HTTP/1.1\" ") == true else { continue }
      let probe = "\(prefix)| INFO: 127.0.0.1:4000 - \"GET /livez HTTP/1.1\" 200 OK\n"
      padding += String(repeating: probe, count: 200)
    }
    let folder = try TemporaryFolder()
    let roots = try [text, text + padding].map { content in
      try folder.write("all.log", content)
      return try Self.report(folder.path + "/all.log").incidents.map(\.root)
    }
    #expect(roots[0] == roots[1])
  }

  @Test(arguments: Sweep.of(stacks, few: 4))
  func allFormsHaveTheSameStatesAndRoots(stack: String) throws {
    let report = try Self.report(stack)
    let markdown = Self.report(stack, format: "markdown").replacing(/[\\*]/, with: "")
    let html = Self.report(stack, format: "html").replacing(/(<[^>]*>\s*)+/, with: "|")
    for service in report.services {
      let hasRow = markdown.contains("| \(service.name) | \(service.state) |")
      #expect(hasRow || markdown.contains("| period |") && !markdown.contains("| state |"))
      #expect(html.contains("|\(service.name)|\(service.state)|"))
    }
    for blame in markdown.matches(of: /the cause of the failure of (\S+) is here/) {
      #expect(report.incidents.map(\.root).contains(String(blame.1)))
    }
  }

  @Test(arguments: Sweep.of(logs.filter { log in log.contains("/broken/") }, few: 3))
  func theTerminalQuotesTheFirstErrorOfTheJSONReport(log: String) throws {
    let terminal = Self.report(log, format: "terminal")
    let citations = terminal.matches(of: /\n  (?:Logged at )?compose-logs\.txt:(\d+)/)
    let quoted = citations.compactMap { citation in Int(citation.1) }
    #expect(try quoted.first == Self.report(log).decisive.first?.line, "\(terminal)")
  }

  @Test func aFaultThatTheAPIStillShowsIsNotToldAsEnded() {
    let stack = Repository.recorded.appending(path: "recordings/full-seed-with-app@1.32.5")
    let terminal = Self.report(stack.path(), format: "terminal")
    #expect(terminal.ranges(of: "run as separate clusters").count == 1, "\(terminal)")
  }

  @Test func aCauseQuotesItsExceptionAndNotTheWrapper() {
    let stack = Repository.recorded.appending(path: "recordings/python-missing-env-crash-loop")
    let terminal = Self.report(stack.path(), format: "terminal")
    #expect(terminal.contains("| KeyError: ") && !terminal.contains("| RuntimeError: "))
  }

  @Test(arguments: Sweep.of(logs, few: 4))
  func theHeadlineTheFooterAndStatsCountAlike(log: String) throws {
    let report = try Self.report(log)
    let output = StatsCommand.run(arguments: [log, "--json"]).output
    for work in report.work {
      let stats = try JSONDecoder().decode(Stats.self, from: Data(output.utf8))
      let rows = stats.rows.filter { row in row.service == work.service }
      #expect(rows.map(\.count).reduce(0, +) == work.count)
      #expect(rows.map(\.failed).reduce(0, +) == work.failed)
    }
    let told = Self.report(log, format: "terminal").matches(of: /(\d+) failed request/)
    let counts = told.compactMap { Int($0.1) } + report.incidents.compactMap(\.failedRequests)
    #expect(counts.max() ?? 0 <= report.work.map(\.failed).max() ?? 0)
  }
}
