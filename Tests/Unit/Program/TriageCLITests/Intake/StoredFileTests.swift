@testable import TriageCLI
import Failures
import Findings
import Foundation
import Intake
import Rules
import TestSupport
import Testing

/// What a user kept opens in later releases.
///
/// The files in `Stored` were written by the first one.
struct StoredFileTests {
  private static let stored = Repository.root.appending(
    path: "Tests/Unit/Program/TriageCLITests/Stored")

  private static func path(_ name: String) -> String { stored.appending(path: name).path() }

  @Test func aPartMerges() {
    let outcome = MergeCommand.run(
      arguments: [Self.path("weaviate-node1.part"), "--format", "json"])
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("\"weaviate/raft/"))
    #expect(outcome.errors.contains("scanned with other patterns"))
  }

  @Test func aPartOfVersionTwoHasTheLinesOfItsLog() throws {
    let bytes = try Data(contentsOf: URL(filePath: Self.path("till.part")))
    let parts = try PartFile(bytes: Array(bytes)).logs(RuleLibrary.empty.index)
    let api = try #require(parts.first?.activities["api-1"])
    let refusal = api.suspects.first { $0.messageText.contains("db:5433") }
    #expect(refusal?.count == 6 && api.failures.count == 6 && api.readyLines.count == 1)
    #expect(api.log(of: "api")?.levels == ["info": 1, "warning": 6, "error": 6])
    #expect(api.lines.unexplained.contains { $0.shape == "drawer <*> is ajar" && $0.count == 6 })
    #expect(parts.first?.activities["db-1"]?.endsWithCrash == true)
  }

  @Test func aSignatureThatIsGoneIsNamed() throws {
    let text = try String(contentsOfFile: Self.path("weaviate-node1.part"), encoding: .utf8)
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).part")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(text.replacing("weaviate/raft/", with: "weaviate/formerly/").utf8).write(to: file)
    let outcome = MergeCommand.run(
      arguments: [file.path(), "--format", "json"])
    #expect(outcome.errors.contains("the signature weaviate/formerly/"))
    #expect(outcome.output.contains("the signature weaviate/formerly/"))
  }

  @Test(arguments: [("\"version\":2", "\"version\":9"), ("{", "[")])
  func whatIsNoPartIsRefused(old: String, new: String) throws {
    let text = try String(contentsOfFile: Self.path("weaviate-node1.part"), encoding: .utf8)
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).part")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(text.replacing(old, with: new).utf8).write(to: file)
    #expect(MergeCommand.run(arguments: [file.path()]).status == 3)
  }

  @Test func aBaselineKnowsTheLinesItWasMadeOf() {
    let healthy = Repository.samples.appending(path: "healthy-cluster").path()
    let outcome = AnalyzeCommand.run(
      arguments: [healthy, "--baseline", Self.path("healthy-cluster.baseline")])
    #expect(outcome.output.contains("no new kind of line in"))
  }

  @Test func aBundleIsAnalysed() {
    let outcome = AnalyzeCommand.run(
      arguments: [Self.path("orders.tar.gz")])
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("postgres/auth-failed"))
  }

  @Test func theMessagesOfAStoredWorkspaceBecomeExcerpts() throws {
    var workspace = Workspace(folder: "/shop")
    workspace.services["api"] = Workspace.Service()
    workspace.excerpts = ["app.py": [Briefing.Line(number: 9, text: "pay()")]]
    let message = #""messages": [{"words": "no till", "file": "app.py", "line": 4, "text": "x"}],"#
    let stored = String(decoding: workspace.json, as: UTF8.self)
      .replacing(#""lacksImage""#, with: message + #""lacksImage""#)
    let loaded = try #require(Workspace(json: Array(stored.utf8)))
    #expect(loaded.excerpts?["app.py"]?.map(\.number) == [4, 9])
    #expect(Workspace(json: loaded.json) == loaded)
  }

  @Test func aServiceThatIsNamedMessagesGivesNoExcerpts() {
    var workspace = Workspace(folder: "/shop")
    workspace.services["messages"] = Workspace.Service()
    #expect(Workspace(json: workspace.json) == workspace)
  }

  @Test func ownPatternsAreValid() {
    let outcome = PatternsCheckCommand.run(
      arguments: [Self.path("patterns")])
    #expect(outcome.output.contains("3 signatures, 1 causes, no problems"), "\(outcome)")
  }

  @Test func ownPatternsMatch() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "shop-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let log = """
      time=2026-01-02T03:04:01Z level=info msg="payment begun 42"
      time=2026-01-02T03:04:05Z level=error msg="payment 42 refused: contract ended"
      time=2026-01-02T03:04:06Z level=warn msg="asking again for payment 42"
      time=2026-01-02T03:04:07Z level=warn msg="asking again for payment 42"
      time=2026-01-02T03:04:08Z level=warn msg="asking again for payment 42"
      time=2026-01-02T03:06:08Z level=info msg="idle"

      """
    try Data(log.utf8).write(to: folder.appending(path: "shop.log"))
    let outcome = AnalyzeCommand.run(
      arguments: [folder.path(), "--patterns", Self.path("patterns"), "--format", "json"])
    for id in ["payment-refused", "retry-storm", "no-answer", "contract-ended"] {
      #expect(outcome.output.contains("\"shop/\(id)\""), "\(id)")
    }
  }

  @Test func reportsHaveEveryFieldThatTheyHadExceptTheProbability() throws {
    let earlier = try Data(contentsOf: Self.stored.appending(path: "orders.report.json"))
    let outcome = AnalyzeCommand.run(
      arguments: [Self.path("orders.tar.gz"), "--format", "json"])
    let present = Self.fields(try JSONSerialization.jsonObject(with: Data(outcome.output.utf8)))
    let lost = Self.fields(try JSONSerialization.jsonObject(with: earlier)).filter { field in
      // What a list that is empty today would hold cannot be seen.
      !present.contains(field.replacing("[0]", with: ""))
        && !present.contains { $0.hasSuffix("[0]") && field.hasPrefix($0.dropLast(2)) }
    }
    #expect(lost.sorted() == ["/causes[]/probability"])
    #expect(present.contains("/remedies[]/steps[]/command"))
  }

  /// The paths of all members; `[0]` marks a list without elements.
  private static func fields(_ value: Any, _ path: String = "") -> Set<String> {
    if let object = value as? [String: Any] {
      return object.reduce(into: [path]) {
        $0.formUnion(fields($1.value, "\(path)/\($1.key)"))
      }
    }
    guard let list = value as? [Any] else { return [path] }
    if list.isEmpty { return [path, path + "[0]"] }
    return list.reduce(into: [path]) { $0.formUnion(fields($1, path + "[]")) }
  }
}
