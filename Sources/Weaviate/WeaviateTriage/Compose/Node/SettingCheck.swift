import ComposeChecks
import Findings
import StackModel
import YAML

/// Runs the checks of `weaviate-checks.yaml` on every node.
extension ClusterChecks {
  var settingChecks: [Finding] {
    cluster.nodes.flatMap { node in SettingCheck.all.flatMap { $0.findings(node, cluster) } }
  }
}

/// A check of one setting: a row of `weaviate-checks.yaml`.
struct SettingCheck: TableRow {
  let rule: CheckRule
  /// The first case that fits a node is reported.
  private let cases: [Case]

  static let table: String = "weaviate-checks"
  static let all: [SettingCheck] = builtInRows()

  init(_ row: YAMLNode) throws(TableError) {
    try row.allowKeys("id", "summary", "cases")
    rule = CheckRule("compose/weaviate/" + (try row.required("id")), try row.required("summary"))
    cases = try row.list("cases").map(Case.init)
    if cases.isEmpty { throw TableError(line: row.line, message: "cases is missing") }
  }

  func findings(_ node: WeaviateNode, _ cluster: WeaviateCluster) -> [Finding] {
    for item in cases {
      let found = item.variables.filter { item.fits(node.setting($0), node, cluster) }
        .map { item.finding(of: rule, $0, node, cluster) }
      if !found.isEmpty { return item.reportsEach ? found : [found[0]] }
    }
    return []
  }
}

/// When a check reports a variable, and what it says then.
private struct Case: Sendable {
  let variables: [String]
  let reportsEach: Bool
  let when: [SettingCondition]
  let unless: [SettingCondition]
  let severity: Severity
  let title: String
  let proves: String
  /// The variables whose lines are the evidence.
  let shown: [String]
  let values: [String: String]
  /// The new values by variable; nil removes the variable.
  let changes: [(variable: String, value: String?)]

  init(_ row: YAMLNode) throws(TableError) {
    try row.allowKeys(
      "variable", "each", "when", "unless", "severity", "title", "proves", "show", "values", "set")
    variables = try row.requiredList("variable")
    reportsEach = try row["each"]?.parsed { Bool($0) } ?? false
    when = try row.list("when").map(SettingCondition.init)
    unless = try row.list("unless").map(SettingCondition.init)
    severity = try row["severity"]?.parsed { Severity(rawValue: $0) } ?? .warning
    (title, proves) = (try row.required("title"), try row.required("proves"))
    shown = row["show"]?.texts ?? ["{variable}"]
    values = Dictionary(try row.pairs("values").map { ($0, $1.text ?? "") }) { $1 }
    changes = try row.pairs("set").map { ($0, $1.isNull ? nil : $1.text) }
  }

  func fits(_ setting: WeaviateSetting?, _ node: WeaviateNode, _ cluster: WeaviateCluster) -> Bool {
    when.allSatisfy { $0.holds(setting, node, cluster) }
      && !unless.contains { $0.holds(setting, node, cluster) }
  }

  func finding(
    of rule: CheckRule, _ variable: String, _ node: WeaviateNode, _ cluster: WeaviateCluster
  ) -> Finding {
    let value = node.setting(variable)?.text ?? ""
    // The value comes last, so that braces in it stay as they are.
    let names = [
      ("{variable}", variable), ("{release}", node.version?.description ?? ""),
      ("{nodes}", "\(cluster.nodes.count)"), ("{number}", "\(Int(value) ?? 0)"), ("{value}", value),
    ]
    func filled(_ text: String) -> String { names.reduce(text) { $0.replacing($1.0, with: $1.1) } }
    return rule.finding(
      severity, node.service, filled(title), proves: filled(proves),
      at: shown.map { node.setting(filled($0))?.evidence },
      values: values.mapValues { [filled($0)] },
      fixes: changes.map { node.change(filled($0.variable), to: $0.value) })
  }
}
