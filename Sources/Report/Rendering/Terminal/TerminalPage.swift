import Findings
import ReportModel

/// Builds terminal output, wrapped to the width except for commands and diffs.
struct TerminalPage {
  let columns: Int
  let usesColor: Bool
  private var lines: [String] = []
  /// The cell at which the last labelled text ends.
  private var labelledEnd = 0
  /// The line count after the last tag that is on its own line.
  private var loneTagEnd = 0

  /// Creates a page of a width in cells; less than 40 is taken as 40.
  init(columns: Int, usesColor: Bool) {
    self.columns = max(40, columns)
    self.usesColor = usesColor
  }

  /// The page as one text that ends with a line break.
  var text: String {
    lines.dropLast(lines.last == "" ? 1 : 0).joined(separator: "\n") + "\n"
  }

  var lineCount: Int { lines.count }

  /// Leaves one empty line, never two; a tag on a line of its own separates as well.
  mutating func blank() {
    if lines.last?.isEmpty == false, lines.count != loneTagEnd { lines.append("") }
  }

  /// Writes a label and prose beside it; the following lines start at `hang`.
  mutating func labelled(
    _ label: String, _ style: TextStyle, _ text: String, indent: Int = 0, hang: Int = 2,
    textStyle: TextStyle = .plain, gap: Int = 2
  ) {
    let label = SanitizedText.line(label)
    let used = indent + DisplayWidth.of(label) + gap
    let wrapped = Wrapping.lines(text, width: columns - hang, first: columns - used)
    let start = blanks(indent) + paint(label, style)
    let first = wrapped.first ?? ""
    lines.append(first.isEmpty ? start : start + blanks(gap) + paint(first, textStyle))
    lines += wrapped.dropFirst().map { blanks(hang) + paint($0, textStyle) }
    labelledEnd = (wrapped.count > 1 ? hang : used) + DisplayWidth.of(wrapped.last ?? "")
  }

  /// Writes a tag at the right edge, after ``labelled``: on its last line, or below if that is full.
  mutating func tag(_ text: String) {
    let text = SanitizedText.line(text)
    // In a very wide window the edge is too far from the text.
    let edge = min(columns, max(80, labelledEnd + 2 + DisplayWidth.of(text)))
    let gap = edge - labelledEnd - DisplayWidth.of(text)
    guard gap >= 2, !lines.isEmpty else {
      flushRight([text], indent: 2)
      loneTagEnd = lines.count
      return
    }
    lines[lines.count - 1] += blanks(gap) + paint(text, .faint)
  }

  /// Writes `file:line`, as a terminal hyperlink (OSC 8) if there is a URL and colour is on.
  mutating func location(_ text: String, link: String?) {
    for part in Wrapping.lines(text, width: columns - 2) {
      let painted = paint(part, .note)
      let linked = link.map {
        "\u{1b}]8;;\(SanitizedText.line($0))\u{1b}\\\(painted)\u{1b}]8;;\u{1b}\\"
      }
      lines.append("  " + (usesColor ? linked ?? painted : painted))
    }
  }

  /// Writes prose, one paragraph per block of text between empty lines.
  mutating func prose(
    _ text: String, indent: Int = 2, hang: Int? = nil, style: TextStyle = .plain
  ) {
    for paragraph in Self.paragraphs(text) {
      let hang = hang ?? indent
      let wrapped = Wrapping.lines(paragraph, width: columns - hang, first: columns - indent)
      for (index, line) in wrapped.enumerated() where !line.isEmpty {
        lines.append(blanks(index == 0 ? indent : hang) + paint(line, style))
      }
    }
  }

  /// Writes an item of a list with right-aligned locations: on its last line, or below if that is full.
  mutating func entry(_ text: String, at locations: [String], indent: Int) {
    let start = blanks(indent) + "- "
    let inner = DisplayWidth.of(start)
    var wrapped = Wrapping.lines(text, width: columns - inner)
    let last = wrapped.removeLast()
    for (index, line) in wrapped.enumerated() {
      lines.append((index == 0 ? start : blanks(inner)) + line)
    }
    let lead = wrapped.isEmpty ? start : blanks(inner)
    let location = SanitizedText.line(locations.joined(separator: "  "))
    let used = inner + DisplayWidth.of(last)
    let gap = columns - used - DisplayWidth.of(location)
    guard gap < 2 || location.isEmpty else {
      lines.append(lead + last + blanks(gap) + paint(location, .faint))
      return
    }
    lines.append(lead + last)
    flushRight(locations, indent: inner + 2)
  }

  /// Writes text that must stay as it is (a command, a diff), however wide.
  mutating func verbatim(
    _ text: String, indent: Int, style: (String) -> TextStyle = { _ in .plain }
  ) {
    for line in SanitizedText.block(text) {
      lines.append(line.isEmpty ? "" : blanks(indent) + paint(line, style(line)))
    }
  }

  /// Writes one line that is already laid out and known to fit.
  mutating func line(_ text: String, _ style: TextStyle = .plain, indent: Int = 0) {
    lines.append(blanks(indent) + paint(Wrapping.cut(text, width: columns - indent), style))
  }

  /// Writes one line of separately styled parts, which is known to fit.
  mutating func line(_ parts: [(text: String, style: TextStyle)], indent: Int) {
    lines.append(blanks(indent) + parts.map { paint($0.text, $0.style) }.joined())
  }

  private mutating func flushRight(_ locations: [String], indent: Int) {
    var line = ""
    func rightAligned(_ line: String) -> [String] {
      Wrapping.lines(line, width: columns - indent).map {
        blanks(max(0, columns - DisplayWidth.of($0))) + paint($0, .faint)
      }
    }
    for location in locations.map(SanitizedText.line) {
      let joined = line.isEmpty ? location : line + "  " + location
      if line.isEmpty || DisplayWidth.of(joined) <= columns - indent {
        line = joined
      } else {
        lines += rightAligned(line)
        line = location
      }
    }
    if DisplayWidth.of(line) <= columns - indent, !line.isEmpty {
      lines.append(blanks(columns - DisplayWidth.of(line)) + paint(line, .faint))
    } else if !line.isEmpty {
      lines += rightAligned(line)
    }
  }

  private func paint(_ text: String, _ style: TextStyle) -> String {
    style.paint(text, usesColor: usesColor)
  }

  /// The parts of a text between empty lines, each on one line.
  static func paragraphs(_ text: String) -> [String] {
    var paragraphs = [""]
    for line in text.split(
      omittingEmptySubsequences: false, whereSeparator: SanitizedText.isLineEnd)
    {
      if line.allSatisfy(\.isWhitespace) {
        if paragraphs.last?.isEmpty == false { paragraphs.append("") }
      } else {
        paragraphs[paragraphs.count - 1] += line + " "
      }
    }
    return paragraphs.compactMap { $0.isEmpty ? nil : String($0.dropLast()) }
  }
}

/// A string of `count` spaces.
func blanks(_ count: Int) -> String {
  String(repeating: " ", count: max(0, count))
}

extension [String] {
  /// The cells of a row, cut or filled with empty ones to a number of columns.
  func padded(to columns: Int) -> [String] {
    prefix(columns) + Array(repeating: "", count: Swift.max(0, columns - count))
  }
}
