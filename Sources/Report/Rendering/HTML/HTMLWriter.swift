/// Writes blocks as HTML; long lists and tables are truncated, with a count of the rest.
enum HTMLWriter {
  /// The field that filters the findings; the script shows it.
  private static let searchField = """
    <div class="searching" role="search" hidden="hidden"><label for="search">Search</label> \
    <input id="search" type="search" autocomplete="off"/> \
    <span id="found" role="status"></span></div>

    """

  private static let maxRows = 400
  private static let maxDiffLines = 5000
  /// The bytes of a list after which its further items lose their blocks.
  private static let maxListBytes = 1_200_000

  /// The number of items that are written, and that links can therefore lead to.
  static func maxItems(of kind: Block.ListKind) -> Int {
    switch kind {
    case .steps: .max
    case .bullets: maxRows
    case .cards: 50
    case .entries: 600
    case .places: 9
    }
  }

  static func html(_ blocks: [Block]) -> String { blocks.map { html($0) }.joined() }

  static func html(_ text: Inline) -> String {
    text.spans.map { span in
      var html = span.kind == .prose ? HTMLText.prose(span.text) : HTMLText.code(span.text)
      if let link = span.link { html = "<a href=\"#\(link)\">\(html)</a>" }
      return styled(html, span.style)
    }.joined()
  }

  private static func styled(_ html: String, _ style: TextStyle) -> String {
    switch style {
    case .plain: html
    case .strong: "<strong>\(html)</strong>"
    case .faint, .added, .removed: "<span class=\"\(style.rawValue)\">\(html)</span>"
    case .bad, .caution, .good, .note: "<strong class=\"word \(style.rawValue)\">\(html)</strong>"
    }
  }

  private static func html(_ block: Block) -> String {
    switch block {
    case .paragraph(let text):
      return text.isEmpty ? "" : "<p>\(html(text))</p>\n"
    case .notice(let label, let style, let text):
      let words = html(Inline(label + ":", style)) + " " + HTMLText.prose(text)
      return "<p class=\"card \(style.rawValue)\" role=\"note\">\(words)</p>\n"
    case .list(let kind, let items):
      return items.isEmpty ? "" : list(items, kind)
    case .table(let columns, let rows):
      guard !columns.isEmpty, !rows.isEmpty else { return "" }
      let labels = columns.map { HTMLText.escaped($0) }
      let head = labels.map { "<th scope=\"col\">\($0)</th>" }.joined()
      let body = rows.prefix(maxRows).map { row in
        let cells = zip(labels, row.map { html($0) }.padded(to: columns.count))
        return "<tr>" + cells.map { "<td data-label=\"\($0)\">\($1)</td>" }.joined() + "</tr>\n"
      }
      return "<div class=\"scroll\"><table><thead><tr>\(head)</tr></thead><tbody>\n"
        + "\(body.joined())</tbody></table></div>\(HTMLText.more(rows.count - maxRows))\n"
    case .command(let text):
      return "<pre><code>\(HTMLText.block(text).joined(separator: "\n"))</code></pre>\n"
    case .diff(let patch):
      let all = HTMLText.block(patch)
      let lines = all.prefix(maxDiffLines).map {
        "<span class=\"\(TextStyle.ofDiff($0).rawValue)\">\($0.isEmpty ? " " : $0)</span>"
      }
      return "<pre class=\"diff\" aria-label=\"Diff\" tabindex=\"0\">\(lines.joined())</pre>\n"
        + HTMLText.more(all.count - maxDiffLines, "lines")
    case .quote(let text, let evidence):
      return "<pre class=\"line\">\(verbatim(QuotedLines.block(evidence, text)))</pre>\n"
    case .details(let summary, let blocks):
      return "<details><summary>\(HTMLText.escaped(summary))</summary>\n\(html(blocks))</details>\n"
    case .figure(let figure):
      if let drawing = figure.drawing { return drawing }
      let lines = figure.lines(width: 80)
      return lines.isEmpty ? "" : "<pre>\(verbatim(lines))</pre>\n"
    }
  }

  /// Lines of the input, in which a backtick is only a character.
  private static func verbatim(_ lines: [Inline]) -> String {
    lines.map { $0.spans.map { styled(HTMLText.escaped($0.text), $0.style) }.joined() }
      .joined(separator: "\n")
  }

  private static func list(_ items: [Item], _ kind: Block.ListKind) -> String {
    var text = ""
    for item in items.prefix(maxItems(of: kind)) {
      let (word, style) = item.label ?? ("", .plain)
      let label = Inline(kind == .cards ? word.uppercased() : word, style)
      let head = html(Inline([label, item.text] + item.references, separator: " "))
      let body = text.utf8.count < maxListBytes ? html(item.blocks) : ""
      let id = item.anchor.map { " id=\"\($0)\"" } ?? ""
      switch kind {
      case .bullets, .steps: text += "<li>\(head)\n\(body)</li>\n"
      case .cards:
        text += "<article class=\"card \(style.rawValue)\"><h3>\(head)</h3>\n\(body)</article>\n"
      case .places: text += "<div class=\"place\"\(id)><p>\(head)</p>\(body)</div>\n"
      case .entries:
        text += "<article class=\"finding\"\(id)><details><summary>\(head)</summary>\n"
        text += "\(body)</details></article>\n"
      }
    }
    let more = HTMLText.more(items.count - maxItems(of: kind))
    return switch kind {
    case .bullets: "<ul>\n\(text)</ul>\n" + more
    case .steps: "<ol class=\"steps\">\n\(text)</ol>\n"
    case .cards, .places: text + more
    case .entries: searchField + text + more
    }
  }
}
