import BuiltInPatterns
import ComposeChecks
import ComposeFile
import Findings
import StackModel
import Testing
@testable import WeaviateTriage
import YAML

/// Weaviate's files in `Patterns/tables`, and how their rows are read.
struct WeaviateTableTests {
  private static let tables: [any TableRow.Type] = [
    WeaviateVariables.self, WeaviateModule.self, SettingCheck.self, ErrorSetting.self,
  ]

  private static func row(_ text: String) throws -> YAMLNode {
    try #require(YAMLStream(Array(text.utf8)).documents.first)
  }

  /// A row of `weaviate-checks.yaml` with one case about `A_B` and `C_D`.
  private static func check(_ keys: String) -> String {
    "{id: x, summary: s, cases: [{variable: [A_B, C_D], title: '{value}', proves: p, \(keys)}]}"
  }

  /// Every key and value of a table.
  private static func words(_ node: YAMLNode) -> [String] {
    [node.text].compactMap { $0 }
      + (node.items + node.entries.flatMap { [$0.key, $0.value] }).flatMap(words)
  }

  @Test func everyBuiltInRowIsRead() {
    for type in Self.tables {
      let rows = BuiltInPatterns.table(type.table)
      #expect(!rows.isEmpty)
      for row in rows {
        do { _ = try type.init(row) } catch {
          Issue.record("Patterns/tables/\(type.table).yaml:\(error.line): \(error.message)")
        }
      }
    }
  }

  @Test(arguments: [
    ("variables", "{names: [A_B], sinse: 30}", "unknown key sinse"),
    ("variables", "{names: [A_B], value: float}", "unknown value float"),
    ("variables", "{names: [A_B], ignored-in: old}", "unknown value old"),
    ("modules", "{name: m, variables: []}", "variables is missing"),
    ("modules", "{name: m, variables: [A_B], ports: 1}", "unknown key ports"),
    ("errors", "{error: e, id: i, raise: A_B, to: true}", "unknown key raise"),
    ("errors", "{error: e, id: i, switch: A_B}", "unknown key switch"),
    ("checks", "{id: x, summary: s}", "cases is missing"),
    ("checks", check("if: [value: on]"), "unknown key if"),
    ("checks", check("when: {value: on}"), "when is no list"),
    ("checks", check("when: [version: '<2']"), "unknown key version"),
    ("checks", check("when: [value: enabled]"), "unknown value enabled"),
    ("checks", check("when: [{value: on, node: login}]"), "a condition has one key"),
    ("checks", check("when: [number: [1]]"), "no two numbers"),
    ("checks", check("set: A_B"), "set is no mapping"),
  ])
  func aMalformedRowIsRefused(table: String, text: String, message: String) throws {
    let type = try #require(Self.tables.first { $0.table == "weaviate-" + table })
    let row = try Self.row(text)
    #expect(#expect(throws: TableError.self) { _ = try type.init(row) }?.message == message)
  }

  @Test func everyVariableHasOneFirstVersion() {
    let dated = WeaviateVariables.all.filter { $0.since != nil }.flatMap(\.names)
    #expect(dated.count == Set(dated).count)
    let named = Self.tables.flatMap { BuiltInPatterns.table($0.table) }.flatMap(Self.words)
      .filter { $0.wholeMatch(of: /[A-Z0-9]+(_[A-Z0-9]+)+/) != nil }
    #expect(Set(named).subtracting(dated) == [])
  }

  @Test func checksUseOnlyKnownPlaceholders() {
    let used = BuiltInPatterns.table(SettingCheck.table).flatMap(Self.words)
      .flatMap { $0.matches(of: /\{([^}]*)\}/) }.map { String($0.1) }
    #expect(Set(used).subtracting(["variable", "value", "number", "release", "nodes"]) == [])
  }

  @Test func everyErrorIsASignature() {
    let ids = BuiltInPatterns.files.filter { $0.id.hasPrefix("products/weaviate/") }
      .flatMap { $0.document.node["rules"]?.items ?? [] }.compactMap { $0["id"]?.text }
    #expect(Set(ErrorSetting.all.map(\.error)).subtracting(ids) == [])
  }

  @Test(arguments: [
    ("when: [value: on]", ["1"]),
    ("when: [value: off]", ["{nodes}"]),
    ("when: [value: set]", ["1"]),
    ("when: [value: set], each: true", ["1", "{nodes}"]),
    ("when: [value: set], unless: [number: [0, 1]]", ["{nodes}"]),
    ("when: [value: on, C_D: on]", []),
    ("when: [value: on, release: '>=1.32.9 <1.33']", ["1"]),
    ("when: [value: on, release: '<1.32.9']", []),
  ])
  func aRowReportsWhatItsConditionsSay(keys: String, titles: [String]) throws {
    let file = NodesText(version: "1.32", count: 1, all: ["A_B": "1", "C_D": "{nodes}"]).text
    let project = ComposeProject(files: ["compose.yaml"]) { path in
      path == "compose.yaml" ? Array(file.utf8) : nil
    }
    let cluster = try #require(WeaviateCluster.all(in: project.services).first)
    let check = try SettingCheck(Self.row(Self.check(keys)))
    #expect(check.findings(cluster.nodes[0], cluster).map(\.title) == titles)
  }
}
