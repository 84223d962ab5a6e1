@testable import TriageCLI
import Foundation
import TestSupport
import Testing

struct PatternsCommandTests {
  private static func run(_ arguments: String...) -> CommandLineProgram.Outcome {
    run(arguments, [:])
  }

  private static func run(
    _ arguments: [String], _ environment: [String: String]
  ) -> CommandLineProgram.Outcome {
    CommandLineProgram.dispatch(
      ["patterns"] + arguments,
      terminal: Terminal(environment: environment, outputIsTerminal: false))
  }

  @Test func checksOneFileBesideAllOthers() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    defer { try? FileManager.default.removeItem(at: folder) }
    let product = folder.appending(path: "Patterns/x")
    try FileManager.default.createDirectory(at: product, withIntermediateDirectories: true)
    for name in ["a", "b"] {
      try Data("title: \(name)\n".utf8).write(to: product.appending(path: "\(name).yaml"))
    }
    let file = product.appending(path: "a.yaml").path()
    let outcome = Self.run("check", file)
    #expect(outcome.status == 1)
    #expect(outcome.output.split(separator: "\n").allSatisfy { $0.hasPrefix("\(file):1: ") })
    #expect(outcome.output.contains("severity is missing"))
  }

  @Test func knowsRulesWithoutAnID() throws {
    let explained = Self.run("explain", "GF_PATHS_DATA='/data' is not writable.").output
    let id = try #require(explained.firstMatch(of: #/products/grafana:\d+/#)).output
    #expect(Self.run("show", String(id)).output.contains("\nclass     path-not-permitted\n"))
    #expect(Self.run("list", "grafana").output.contains("failure  \(id)  "))
  }

  @Test(
    arguments: [
      (["new", "/no/such:1"], "cannot be read"), (["new", "app.log"], "FILE:LINE"),
      (["nonsense"], "unknown command"), (["show"], "--help"),
      (["list", "--patterns"], "needs a value"),
    ])
  func refusesWhatItCannotDo(arguments: [String], message: String) {
    let outcome = Self.run(arguments, [:])
    #expect(outcome.status == 2)
    #expect(outcome.errors.contains(message), "\(outcome.errors)")
  }

  @Test func showsWhichFolderIsInUse() {
    let outcome = Self.run("path", "--patterns", "/mine")
    #expect(outcome.output == "(built in)\n/mine\n")
    let missing = Self.run(["path"], ["LOGTRIAGE_PATTERNS": "/no/such"])
    #expect(missing.status == 2 && missing.errors.contains("/no/such"))
  }
}
