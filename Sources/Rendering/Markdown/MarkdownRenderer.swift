package import ReportModel

/// Writes a report for a ticket: GitHub-flavoured Markdown of a bounded size.
///
/// Over the budget, sections shrink in the order of `MarkdownSection.Part`. The verdict with its
/// cause, the danger and the diff always stay. Input text is escaped, so it cannot link, mention or
/// format.
package struct MarkdownRenderer: Sendable {
  /// The maximum size of the text, in bytes of UTF-8.
  private let budget: Int

  /// Below GitHub's 65,536 characters with room for what people write around it.
  package static let defaultBudget = 58_000
  /// The minimum size for a verdict, a cause and a small diff.
  private static let minBudget = 2_000

  package init(budget: Int = defaultBudget) { self.budget = max(Self.minBudget, budget) }

  /// Returns the document, ending with a line break.
  package func render(_ report: TriageReport) -> String {
    let document = MarkdownDocument(report: report, budget: budget)
    return MarkdownBudget(bytes: budget).fit(document.sections)
  }
}
