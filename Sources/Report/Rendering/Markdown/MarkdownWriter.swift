import Findings
import ReportModel

/// Writes a section as Markdown; each text ends with a line break unless it is empty.
struct MarkdownWriter {
  /// The maximum of rows in a table and of items in a list; steps are all listed.
  var maxEntries = Int.max
  /// Whether the items of lists lose their blocks; steps and places keep them.
  var isTerse = false
  /// Whether only the heading and one notice, a danger if any, are written.
  var isOutline = false
  /// The cells to which a notice is cut; a heading gets a quarter of them.
  var maxWidth = Int.max
  var omitsDiffs = false

  /// Code blocks do not wrap, and a ticket shows about this many cells.
  private static let codeWidth = 84

  func text(_ section: Section, isAnswer: Bool) -> String {
    let body = text(isOutline ? Self.outline(of: section.blocks) : section.blocks)
    guard !body.isEmpty || !section.subject.isEmpty else { return "" }
    let title = Inline([Inline(section.title), section.subject], separator: ": ")
    if section.rank == .folded { return folded(title.plain, body) }
    let heading = (isAnswer ? "## " : "### ") + line(title, width: min(600, maxWidth / 4)) + "\n"
    return [title.isEmpty ? "" : heading, body].filter { !$0.isEmpty }.joined(separator: "\n")
  }

  private static func outline(of blocks: [Block]) -> [Block] {
    let dangers = blocks.filter { if case .notice(_, .bad, _) = $0 { true } else { false } }
    return Array(
      (dangers + blocks.filter { if case .notice = $0 { true } else { false } }).prefix(1))
  }

  private func text(_ blocks: [Block]) -> String {
    blocks.map { text($0) }.filter { !$0.isEmpty }.joined(separator: "\n")
  }

  private func text(_ block: Block) -> String {
    switch block {
    case .paragraph(let text):
      return text.isEmpty ? "" : line(text) + "\n"
    case .notice(let label, _, let text):
      return "> **\(label):** \(MarkdownText.inline(Wrapping.cut(text, width: maxWidth)))\n"
    case .list(let kind, let items):
      let shown = items.prefix(kind == .steps ? .max : maxEntries)
      let texts = shown.enumerated().map { text($1, number: $0 + 1, kind) }
      return texts.joined(separator: kind == .places || kind == .cards ? "\n" : "")
        + more(items.count - shown.count)
    case .table(let columns, let rows):
      guard !columns.isEmpty, !rows.isEmpty else { return "" }
      let head = [columns.map { line(Inline($0)) }, columns.map { _ in "---" }]
      let cells = rows.prefix(maxEntries).map { $0.map { line($0, width: isTerse ? 80 : .max) } }
      return (head + cells).map {
        "| " + $0.padded(to: columns.count).map(MarkdownText.cell).joined(separator: " | ") + " |\n"
      }.joined() + more(rows.count - cells.count)
    case .command(let text):
      return MarkdownText.fence(text, language: "sh")
    case .diff(let patch):
      return omitsDiffs
        ? "_The diff is in the JSON or HTML report._\n"
        : fence(SanitizedText.block(patch), language: "diff")
    case .quote(let text, let evidence):
      return fence(
        evidence.around == nil
          ? Wrapping.lines(text, width: Self.codeWidth)
          : QuotedLines.block(evidence, text).map { Wrapping.cut($0.plain, width: 300) })
    case .details(let summary, let blocks):
      return folded(summary, text(blocks))
    case .figure(let figure):
      let lines = figure.lines(width: Self.codeWidth)
      return fence(lines.prefix(maxEntries).map(\.plain)) + more(lines.count - maxEntries)
    }
  }

  private func text(_ item: Item, number: Int, _ kind: Block.ListKind) -> String {
    let label = Inline(item.label.map { $0.word + ":" } ?? "", .strong)
    let parts = [[label, item.text], item.references].map { Inline($0, separator: " ") }
    let head = line(Inline(parts, separator: " · ")) + "\n"
    if kind == .places { return head + text(item.blocks) }
    let marker = kind == .steps ? "\(number). " : "- "
    let body = isTerse && kind != .steps ? "" : text(item.blocks)
    // Without an empty line, a paragraph would continue the item's text.
    let isAttached = body.isEmpty || body.hasPrefix("```") || body.hasPrefix("- ")
    let lines = ((isAttached ? "" : "\n") + body)
      .split(separator: "\n", omittingEmptySubsequences: false)
    return marker + head
      + lines.map { $0.isEmpty ? "" : blanks(marker.count) + $0 }.joined(separator: "\n")
  }

  /// One line, whose spans are each cut to a width.
  private func line(_ text: Inline, width: Int = .max) -> String {
    text.spans.enumerated().map { index, span in
      let words = Wrapping.cut(span.text, width: width)
      guard span.kind == .prose else { return MarkdownText.code(words) }
      if span.style == .strong { return "**\(MarkdownText.inline(words))**" }
      return index == 0 ? MarkdownText.prose(words) : MarkdownText.inline(words)
    }.joined()
  }

  private func fence(_ lines: [String], language: String = "text") -> String {
    lines.isEmpty ? "" : MarkdownText.fence(lines.joined(separator: "\n"), language: language)
  }

  private func folded(_ summary: String, _ body: String) -> String {
    let summary = MarkdownText.html(Wrapping.cut(summary, width: 600))
    return "<details>\n<summary>\(summary)</summary>\n\n\(body)\n</details>\n"
  }

  private func more(_ count: Int) -> String { count > 0 ? "\n_… \(count) more_\n" : "" }
}
