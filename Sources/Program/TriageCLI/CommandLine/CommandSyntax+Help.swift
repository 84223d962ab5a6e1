import BuiltInPatterns
import YAML

/// The prose about a command, from `Patterns/tables/help.yaml`.
extension CommandSyntax {
  private static let rows = Dictionary(grouping: BuiltInPatterns.table("help")) { row in
    row["command"]?.text
  }

  var row: YAMLNode? { Self.rows[title]?.first }

  /// What it does, in half a line.
  var summary: String { row?["summary"]?.text ?? "" }

  /// Paragraphs of its help, wrapped when printed.
  var discussion: [String] { row?["discussion"]?.texts ?? [] }

  /// The names of the options that `-h` shows; without any, it shows the first ones.
  var mainOptions: [String] { row?["main-options"]?.texts ?? [] }

  /// Command lines as a user would type them.
  var examples: [String] { row?["examples"]?.texts ?? [] }

  /// What each exit status means.
  var statuses: [(status: String, meaning: String)] {
    (row?["statuses"]?.entries ?? []).map { ($0.key.text ?? "", $0.value.text ?? "") }
  }
}
