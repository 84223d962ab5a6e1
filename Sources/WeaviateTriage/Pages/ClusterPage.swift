import Diagnosis
import Rendering
package import Weaviate

/// A cluster survey as text for a terminal.
package struct ClusterPage {
  private let tables: ClusterTables
  private let width: Int

  package init(_ survey: ClusterSurvey, width: Int) {
    tables = ClusterTables(survey: survey)
    self.width = width
  }

  package var text: String {
    var lines = Wrapping.lines(tables.survey.headline, width: width)
    lines += table("NODES", tables.nodes)
    if !tables.members.rows.isEmpty { lines += table("MEMBERS", tables.members) }
    if !tables.collections.rows.isEmpty { lines += table("COLLECTIONS", tables.collections) }
    lines += list("", tables.collectionIssues)
    lines += list("ISSUES", tables.issues)
    lines += list("REPLICAS ON THE MOVE", tables.operations)
    lines += list("NOTES", tables.notes)
    lines += list("NOT OBSERVABLE", tables.unobservedInShort)
    return lines.joined(separator: "\n") + "\n"
  }

  private func table(_ title: String, _ table: Effect.Table) -> [String] {
    let layout = TerminalTable(table: table, width: width).lines()
    return ["", title] + layout.header + layout.rows
  }

  private func list(_ title: String, _ items: [String]) -> [String] {
    guard !items.isEmpty else { return [] }
    return (title.isEmpty ? [] : ["", title])
      + items.flatMap { Wrapping.listItem($0, indent: 2, width: width) }
  }
}

extension Wrapping {
  /// The lines of one item of a list with dashes.
  static func listItem(_ text: String, indent: Int, width: Int) -> [String] {
    lines(text, width: width - indent - 2).enumerated().map { index, line in
      String(repeating: " ", count: indent) + (index == 0 ? "- " : "  ") + line
    }
  }
}
