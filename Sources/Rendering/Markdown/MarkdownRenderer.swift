package import ReportModel

/// Writes a report for a ticket: GitHub-flavoured Markdown of a bounded size.
///
/// Over the budget, sections shrink in the order of `MarkdownSection.Part`. The verdict with its
/// cause, the danger and the diff always stay. Input text is escaped, so it cannot link, mention or
/// format.
package struct MarkdownRenderer: Sendable {
  /// The most bytes of UTF-8 that the text may have.
  package var budget: Int
  /// Whether long lists fold into `<details>`, which GitHub and GitLab understand and Jira does not.
  package var folds: Bool

  /// Below GitHub's 65,536 characters with room for what people write around it.
  package static let defaultBudget = 58_000
  /// The minimum size for a verdict, a cause and a small diff.
  static let minBudget = 2_000

  package init(budget: Int = defaultBudget, folds: Bool = true) {
    self.budget = budget
    self.folds = folds
  }

  /// Returns the document, ending with a line break.
  package func render(_ report: TriageReport) -> String {
    let budget = max(Self.minBudget, budget)
    let document = MarkdownDocument(report: report, budget: budget, folds: folds)
    return MarkdownBudget(bytes: budget).fit(document.sections)
  }
}
