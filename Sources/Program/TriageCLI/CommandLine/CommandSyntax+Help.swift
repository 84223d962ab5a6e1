import BuiltInPatterns
import YAML

/// The prose about a command, from `Patterns/tables/help.yaml`.
extension CommandSyntax {
  private static let rows = BuiltInPatterns.table("help")

  private var row: YAMLNode? { Self.rows.first { $0["command"]?.text == title } }

  /// What it does, in half a line.
  var summary: String { row?["summary"]?.text ?? "" }

  /// Paragraphs of its help, wrapped when printed.
  var discussion: [String] { row?["discussion"]?.texts ?? [] }

  /// Command lines as a user would type them.
  var examples: [String] { row?["examples"]?.texts ?? [] }

  /// What each exit status means.
  var statuses: [(status: String, meaning: String)] {
    (row?["statuses"]?.entries ?? []).map { ($0.key.text ?? "", $0.value.text ?? "") }
  }

  /// All options, each with its summary.
  var describedOptions: [OptionSyntax] {
    let summaries = row?["options"]
    return allOptions.map { option in
      var described = option
      described.summary = summaries?[option.name]?.text ?? option.summary
      return described
    }
  }
}
