import Diagnosis
import ReportModel
package import Weaviate

/// A cluster survey as Markdown.
package struct ClusterMarkdown {
  private let tables: ClusterTables

  package init(_ survey: ClusterSurvey) {
    tables = ClusterTables(survey: survey)
  }

  package var text: String {
    var parts = ["**Weaviate cluster: \(Self.cell(tables.survey.headline))**"]
    parts.append(Self.table(tables.nodes))
    parts += [tables.members, tables.collections].filter { !$0.rows.isEmpty }.map(Self.table)
    for (title, items) in [
      ("Collections", tables.collectionIssues),
      ("Issues", tables.issues), ("Replicas on the move", tables.operations),
      ("Notes", tables.notes), ("Not observable", tables.unobservedInShort),
    ] where !items.isEmpty {
      parts.append(
        "\(title):\n\n" + items.map { "- \(Self.cell($0))" }.joined(separator: "\n"))
    }
    return parts.joined(separator: "\n\n") + "\n"
  }

  private static func table(_ table: Effect.Table) -> String {
    func row(_ cells: [String]) -> String { "| " + cells.joined(separator: " | ") + " |" }
    let rule = table.columns.map { _ in "---" }
    return ([row(table.columns), row(rule)] + table.rows.map { row($0.map(cell)) })
      .joined(separator: "\n")
  }

  /// Escapes untrusted text so that none of it is markup.
  private static func cell(_ text: String) -> String {
    var result = ""
    for character in SanitizedText.line(text) {
      if #"\`*_{}[]<>#|~@&"#.contains(character) { result.append("\\") }
      result.append(character)
    }
    return result
  }
}
