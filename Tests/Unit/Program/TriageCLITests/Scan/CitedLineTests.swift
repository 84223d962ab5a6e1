@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// The decisive line of a record is cited with its own number in the input.
struct CitedLineTests {
  private static let reason = "PermissionError: [Errno 13] Permission denied: '/data/app.db'"

  private static func traceback(frames: Int) -> [String] {
    ["Traceback (most recent call last):"]
      + (0..<frames).map { "  File \"/app/orders.py\", line \($0), in save" } + [reason]
  }

  private static func citedLine(in lines: [String]) throws -> Int? {
    struct Report: Decodable {
      struct Decisive: Decodable { var line: Int? }
      var decisive: [Decisive]
    }
    let folder = try TemporaryFolder()
    try folder.write("app.log", lines.map { $0 + "\n" }.joined())
    let output = CommandLineProgram.dispatch(
      [folder.path + "/app.log", "--format", "json"],
      terminal: Terminal(environment: [:], outputIsTerminal: false)
    ).output
    return try JSONDecoder().decode(Report.self, from: Data(output.utf8)).decisive.first?.line
  }

  @Test(arguments: [3, 200, 1500])
  func theEndOfATracebackOfAnyLength(frames: Int) throws {
    #expect(try Self.citedLine(in: Self.traceback(frames: frames)) == frames + 2)
  }

  @Test func aTracebackBetweenTheLinesOfAnotherContainer() throws {
    let lines = Self.traceback(frames: 3).flatMap { ["app-1  | " + $0, "web-1  | GET / 200"] }
    #expect(try Self.citedLine(in: lines) == 9)
  }

  @Test func aTracebackInsideOneJSONLine() throws {
    let message = Self.traceback(frames: 0).joined(separator: "\\n")
    #expect(try Self.citedLine(in: ["{\"level\":\"fatal\",\"msg\":\"\(message)\"}"]) == 1)
  }
}
