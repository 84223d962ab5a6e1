@testable import TriageCLI
import Findings
import Foundation
import TestSupport
import Testing

struct StatsCommandTests {
  private static func request(
    _ second: Int, _ path: String = "/items", status: Int = 200, milliseconds: Int = 20,
    more: String = ""
  ) -> String {
    MadeStack.time(second)
      + #" {"method":"GET","path":"\#(path)","status":\#(status),"duration_ms":\#(milliseconds)\#(more)}"#
  }

  private static func run(_ lines: [String], _ options: String...) throws
    -> CommandLineProgram.Outcome
  {
    let folder = try TemporaryFolder()
    try folder.write("api.log", lines.joined(separator: "\n") + "\n")
    let terminal = Terminal(environment: ["NO_COLOR": "1"], outputIsTerminal: false)
    return StatsCommand.run(arguments: [folder.path] + options, terminal: terminal)
  }

  private static func counts(_ outcome: CommandLineProgram.Outcome) throws -> [String: Int] {
    struct Row: Decodable {
      let name: String
      let count: Int
    }
    struct Table: Decodable { let rows: [Row] }
    let table = try JSONDecoder().decode(Table.self, from: Data(outcome.output.utf8))
    return Dictionary(table.rows.map { ($0.name, $0.count) }, uniquingKeysWith: +)
  }

  @Test func aRowHasCountFailedShareAndPercentiles() throws {
    let lines = (1...20).map {
      Self.request($0, status: $0 > 15 ? 500 : 200, milliseconds: $0 > 18 ? 700 : 20)
    }
    let output = try Self.run(lines).output
    #expect(output.contains(/GET \/items +20 +25% +20ms +700ms/))
    #expect(output.contains("10:00:16 to 10:00:20 UTC: 5 failed"))
  }

  @Test func aRouteKeepsItsVersionAndLosesItsIDs() throws {
    let lines = ["/v1/a/7", "/v1/a/8", "/v2/a/7", "/v1x9/a/7"].map { Self.request(1, $0) }
    #expect(
      try Self.counts(Self.run(lines, "--json")) == [
        "GET /v1/a/*": 2, "GET /v2/a/*": 1, "GET /*/a/*": 1,
      ])
  }

  @Test func anyFieldGroupsWhatTheFiltersChoose() throws {
    let lines = (0..<9).map {
      Self.request($0, status: $0 < 3 ? 500 : 200, more: #","user":{"plan":"p\#($0 % 2)"}"#)
    }
    let outcome = try Self.run(lines, "--json", "--by", "user.plan", "--where", "status>=500")
    #expect(try Self.counts(outcome) == ["p0": 2, "p1": 1])
  }

  @Test(arguments: [(20, true), (4000, false)])
  func workIsSlowOnlyAgainstItsUsualDuration(usual: Int, isSlow: Bool) throws {
    let lines = (0..<50).map { Self.request($0, milliseconds: $0 < 40 ? usual : 5000) }
    #expect(try Self.run(lines).output.contains("10 slow, 5.0s on average") == isSlow)
  }

  @Test(arguments: [(59, true), (31, false)])
  func theEndOfSteadyWorkIsTold(end: Int, isTold: Bool) throws {
    let lines = (0..<30).map { Self.request($0) } + [Self.request(end, "/other")]
    #expect(try Self.run(lines).output.contains("10:00:29 UTC: the last one") == isTold)
  }

  @Test func aFullTableLosesNoWork() {
    var table = WorkTable()
    for number in 0..<WorkTable.maxRows + 5 {
      table.addWork("\(number)", of: "api", status: 200, seconds: nil, at: nil)
    }
    #expect(table.rows.filter { $0.name == nil }.map(\.count) == [5])
  }
}
