import Diagnosis
import Findings

extension Document {
  /// Returns the document for a terminal, ending with a line break; nothing is folded or left out.
  package func text(columns: Int, usesColor: Bool = false) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    for section in answers + sections { page.write(section) }
    page.blank()
    page.prose(footer, indent: 0, style: .faint)
    return page.text
  }
}

extension TerminalPage {
  /// Writes a section below an empty line, unless it has nothing to show.
  mutating func write(_ section: Section) {
    var page = self
    page.blank()
    if section.title.isEmpty {
      page.prose(section.subject.plain, indent: 0)
    } else {
      page.labelled(
        section.title.uppercased(), section.style, section.subject.plain,
        hang: section.title.count + 2, textStyle: section.rank == .folded ? .plain : .strong)
    }
    let headingEnd = page.lineCount
    page.write(section.blocks, indent: 2)
    if page.lineCount > headingEnd || !section.subject.isEmpty { self = page }
  }

  private mutating func write(_ blocks: [Block], indent: Int) {
    var previous: Block?
    for block in blocks {
      switch (previous, block) {
      case (.notice?, .notice): break
      case (.notice?, _), (.table?, .table), (.table?, .paragraph): blank()
      default: break
      }
      previous = block
      switch block {
      case .paragraph(let text):
        prose(
          text.plain, indent: indent, style: text.spans.first?.style == .faint ? .faint : .plain)
      case .notice(let label, let style, let text):
        remark(label.lowercased(), style, text)
      case .list(let kind, let items):
        write(items, as: kind, indent: indent)
      case .table(let names, let rows):
        guard !rows.isEmpty else { continue }
        let table = Effect.Table(columns: names, rows: rows.map { $0.map(\.plain) })
        let laidOut = TerminalTable(table: table, width: columns).lines()
        for text in laidOut.header { line(text, .faint) }
        for text in laidOut.rows { line(text) }
      case .command(let text):
        verbatim(text, indent: indent + 2) { _ in .note }
      case .diff(let patch):
        verbatim(patch, indent: indent, style: TextStyle.ofDiff)
      case .quote(let text, let evidence):
        quote(text, around: evidence.around, indent: indent - 2)
      case .details(_, let blocks):
        write(blocks, indent: indent)
      case .figure(let figure):
        for row in figure.lines(width: columns - indent) {
          line(row.spans.map { (text: $0.text, style: $0.style) }, indent: indent)
        }
      }
    }
  }

  private mutating func write(
    _ items: [Item], as kind: Block.ListKind, indent: Int
  ) {
    let digits = String(items.count).count
    let inner = indent + (kind == .steps ? digits + 2 : kind == .places ? 0 : 2)
    for (index, item) in items.enumerated() {
      let (text, label) = (item.text.plain, item.label ?? ("", .plain))
      switch kind {
      case .steps:
        let number = String(index + 1)
        labelled(number, .strong, text, indent: indent + digits - number.count, hang: inner)
      case .cards:
        if index > 0 { blank() }
        labelled(
          label.word.uppercased(), label.style, text, indent: indent, hang: inner,
          textStyle: .strong)
      case .places:
        prose(text, indent: indent, style: .note)
      case .bullets, .entries:
        let start = label.word.isEmpty ? "" : label.word + ": "
        entry(start + text, at: item.references.map(\.plain), indent: indent)
      }
      write(item.blocks, indent: inner)
    }
  }
}
