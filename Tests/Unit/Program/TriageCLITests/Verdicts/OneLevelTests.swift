import JSON
import TestSupport
import Testing

@testable import TriageCLI

/// The verdict, the list of errors and `view` give a line the same level.
struct OneLevelTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private static let lines: [(String, String?)] = [
    ("ERROR the drawer is jammed", "error"), ("WARN the drawer is jammed", "warning"),
    ("cannot open the drawer", "error"), ("0 failed, 3 done", nil),
    ("till: getaddrinfo ENOTFOUND ledger", "error"),
    ("till: connect ECONNREFUSED 10.0.0.4:6379", "error"),
    ("INFO dial tcp 10.0.0.4:5432: connect: connection refused", "warning"),
    ("INFO retrying the failed jobs", nil), ("INFO options: -XX:+ExitOnOutOfMemoryError", nil),
    ("ERROR search failed: POST /query: status code: 422", "error"),
    ("tillError: jammed", "error"), ("tillError: null", nil),
  ]

  private func path(ofLog lines: [String]) throws -> String {
    try folder.write("app.log", lines.joined(separator: "\n") + "\n")
    return folder.path + "/app.log"
  }

  @Test(arguments: lines)
  func aLineHasOneLevelEverywhere(line: String, level: String?) throws {
    let log = try path(ofLog: ["GET /a 200 3ms", line])
    let list = JSONValue(Array(ErrorsCommand.run(arguments: [log, "--json"]).output.utf8))
    #expect(list?.members["errors"]?.elements.first?.members["severity"]?.string == level)
    let explained = AnalyzeCommand.run(arguments: [log, "--explain", "app"]).output
    #expect(["error", "warning"].first { explained.contains("] \($0), 1 x") } == level)
    let viewed = ["error", "warning"].first { role in
      !ViewCommand.run(arguments: [log, "--where", "role=\(role)"]).output.isEmpty
    }
    #expect(viewed == level)
  }
}
