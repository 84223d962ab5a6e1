package import Findings
package import ReportModel

/// Writes a report for a ticket: GitHub-flavoured Markdown of a bounded size.
///
/// Input text is escaped, so it cannot link, mention or format.
package struct MarkdownRenderer: Sendable {
  /// The maximum size of the text, in bytes of UTF-8.
  private let budget: Int
  private let isVerbose: Bool

  /// Below GitHub's 65,536 characters with room for what people write around it.
  package static let defaultBudget = 58_000
  /// The minimum size for a verdict, a cause and a danger.
  private static let minBudget = 2_000
  /// A ticket with a table of incidents is shortened to so many lines, except for its steps.
  private static let maxLines = 150

  package init(budget: Int = defaultBudget, isVerbose: Bool = false) {
    (self.budget, self.isVerbose) = (max(Self.minBudget, budget), isVerbose)
  }

  /// Returns the document, ending with a line break.
  package func render(_ report: TriageReport, _ briefing: Briefing? = nil) -> String {
    var page = ReportPage(report, isWhole: isVerbose)
    page.listsAllFindings = false
    page.isTicket = true
    var document = page.document
    if isVerbose || !page.isReview { document.add(briefing) }
    var text = document.markdown(budget: budget)
    guard page.isReview, !isVerbose else { return text }
    for room in ReportPage.Room.narrower
    where text.utf8.count(where: { $0 == 0x0A }) > Self.maxLines {
      page.room = room
      text = page.document.markdown(budget: budget)
    }
    return text
  }
}

extension Document {
  private static let maxMarkdownAnswers = 8

  /// Returns the document as Markdown, shortened from its end until it fits into `budget` bytes.
  ///
  /// The first answer and the first essential section keep their heading and danger. Steps go
  /// together with their diff, and before their danger is cut.
  package func markdown(budget: Int) -> String {
    let answers = answers.prefix(Self.maxMarkdownAnswers)
    let all: [Section] = Array(answers) + sections + [Section("", Block.paragraphs(footer))]
    func text(_ index: Int, _ writer: MarkdownWriter?) -> String {
      writer?.text(all[index], isAnswer: index < answers.count) ?? ""
    }
    let later = all.indices.dropFirst(answers.count)
    let essential = later.filter { all[$0].rank == .essential }
    var kept = Array(answers.indices)
    kept.insert(contentsOf: essential, at: min(1, kept.count))
    let shorter = [MarkdownWriter(maxEntries: 60), MarkdownWriter(maxEntries: 6, isTerse: true)]
    var cuts: [(index: Int, writer: MarkdownWriter?)] = []
    for index in later.reversed() where !essential.contains(index) {
      cuts += shorter.map { (index, $0) } + [(index, nil)]
    }
    for index in kept.reversed() {
      let last = [MarkdownWriter(maxEntries: 6, omitsDiffs: true), MarkdownWriter(isOutline: true)]
      cuts += (shorter + last).map { (index, $0) }
    }
    cuts += kept.reversed().map { ($0, MarkdownWriter(isOutline: true, maxWidth: 400)) }
    cuts += kept.reversed().filter { $0 != 0 && $0 != essential.first }.map { ($0, nil) }

    var texts = all.indices.map { text($0, MarkdownWriter()) }
    var whole: String { texts.filter { !$0.isEmpty }.joined(separator: "\n") }
    for cut in cuts {
      guard whole.utf8.count > budget else { break }
      texts[cut.index] = text(cut.index, cut.writer)
    }
    return whole
  }
}
