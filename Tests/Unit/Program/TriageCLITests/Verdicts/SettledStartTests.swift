@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What a program says of its peers while it starts is no fault once it serves.
@Suite struct SettledStartTests {
  private static let refused =
    #"{"level":"error","ts":1709634151.4,"msg":"dial tcp 127.0.0.1:4317: connect: connection refused"}"#
  private static let ready = #"{"level":"info","ts":1709634152.4,"msg":"Server is ready"}"#

  private static func verdict(_ lines: [String]) throws -> String {
    let file = FileManager.default.temporaryDirectory.appending(path: "start-\(UUID()).log")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: file)
    let outcome = AnalyzeCommand.run(
      arguments: [file.path(), "--brief"])
    return String(outcome.output.prefix { $0 != " " })
  }

  @Test func aRefusalBeforeItServesIsOver() throws {
    #expect(try Self.verdict([Self.refused, Self.ready]) == "RECOVERED")
  }

  @Test func oneSinceThenIsNot() throws {
    #expect(try Self.verdict([Self.ready, Self.refused]) == "FAULTY")
  }
}
