@testable import TriageCLI
import Foundation
import TestSupport
import Testing

@Suite struct PatternsCommandTests {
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

  @Test func listsAndShows() {
    let list = Self.run("list", "raft", "leader", "elected")
    #expect(list.output.contains("weaviate/raft/leader-elected"))
    #expect(!list.output.contains("gossip"))
    let shown = Self.run("show", "weaviate/raft/leader-elected")
    #expect(shown.output.hasPrefix("title     ") && shown.output.contains("\nmatch     "))
    let unknown = Self.run("show", "leader-elected")
    #expect(unknown.status == 2)
    #expect(unknown.errors.contains("weaviate/raft/leader-elected"))
  }

  @Test func explainsALine() {
    let line = #"{"msg":"entering leader state","leader":"Node at 10.0.0.2:8300 [Leader]"}"#
    let outcome = Self.run("explain", line)
    #expect(outcome.output.contains("weaviate/raft/leader-elected"))
    let other = Self.run("explain", "nothing that anybody knows")
    #expect(other.output == "no rule matches\nevent    role: ordinary\n" && other.status == 1)
  }

  @Test func knowsRulesWithoutAnID() throws {
    let explained = Self.run("explain", "GF_PATHS_DATA='/data' is not writable.").output
    let id = try #require(explained.firstMatch(of: #/products/grafana:\d+/#)).output
    #expect(Self.run("show", String(id)).output.contains("\nclass     path-not-permitted\n"))
    #expect(Self.run("list", "grafana").output.contains("failure  \(id)  "))
  }

  @Test(
    arguments: [
      ("class: file-missing", "0 signatures, 0 causes, 1 products, 1 other rules, no problems\n"),
      ("class: no-such-class", "refuses.yaml:3: class: \"no-such-class\" is none of "),
    ])
  func checksWhatProductsSay(kind: String, message: String) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    defer { try? FileManager.default.removeItem(at: folder) }
    let products = folder.appending(path: "Patterns/products")
    try FileManager.default.createDirectory(at: products, withIntermediateDirectories: true)
    let text =
      "product: shop\nrefuses:\n  - {says: 'no till in {path}', \(kind), means: a, fix: b}\n"
    try Data(text.utf8).write(to: products.appending(path: "refuses.yaml"))
    let check = Self.run("check", folder.appending(path: "Patterns").path())
    #expect(check.output.contains(message), "\(check.output)")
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
