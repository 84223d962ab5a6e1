import Findings
import YAML

extension RuleReader {
  private static let statementKeys = [
    "kind", "name", "needs-network", "stale", "ecosystem", "wrong", "right",
  ]

  /// Reads `states`, which is a kind, or a mapping with a kind.
  mutating func statement(_ node: YAMLNode) -> RuleStatement? {
    checkKeys(node, Self.statementKeys, of: "states")
    guard let kind = choice(node["kind"] ?? node, "states", of: FileErrorKind.allCases) else {
      return nil
    }
    var statement = RuleStatement(kind: kind, name: node["name"]?.text)
    statement.ecosystem = node["ecosystem"]?.text
    if let value = node["needs-network"] { statement.needsNetwork = flag(value, "needs-network") }
    if let value = node["stale"] { statement.isStale = flag(value, "stale") }
    if let wrong = node["wrong"]?.text, let right = node["right"]?.text {
      statement.replacement = (wrong, right)
    }
    return statement
  }
}
