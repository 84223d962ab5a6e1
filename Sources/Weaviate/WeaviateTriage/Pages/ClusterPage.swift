import Diagnosis
import Rendering
import ReportModel
package import Weaviate

/// A cluster survey as text for a terminal, and as Markdown.
package struct ClusterPage {
  private let tables: ClusterTables

  package init(_ survey: ClusterSurvey) {
    tables = ClusterTables(survey: survey)
  }

  package func text(width: Int) -> String { document(titled: "").text(columns: width) }

  package var markdown: String { document(titled: "Weaviate cluster").markdown(budget: .max) }

  private func document(titled title: String) -> Document {
    func table(_ table: Effect.Table) -> Block { .grid(table.columns, table.rows) }
    return Document(
      answers: [Section(title, subject: Inline(tables.survey.headline), [])],
      sections: [
        Section("Nodes", [table(tables.nodes)]),
        Section("Members", [table(tables.members)]),
        Section("Collections", [table(tables.collections), .bullets(tables.collectionIssues)]),
        Section("Issues", [.bullets(tables.issues)]),
        Section("Replicas being moved", [.bullets(tables.operations)]),
        Section("Notes", [.bullets(tables.notes)]),
        Section("Not observable", [.bullets(tables.unobservedInShort)]),
      ])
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
