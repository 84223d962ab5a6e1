import Findings
import ReportModel

/// Lays an excerpt out with numbers and carets.
extension FileExcerpt {
  /// The width of the longest line number.
  var digits: Int { lines.map { String($0.number).count }.max() ?? 1 }

  /// Returns the numbered lines and their marks, none wider than `width` cells.
  func rows(width: Int) -> [(gutter: String, text: String, isMark: Bool)] {
    let room = max(16, width - digits - 3)
    let indent = lines.map { $0.text.prefix { $0 == " " }.count }.min() ?? 0
    let empty = blanks(digits) + " |"
    return lines.flatMap { line -> [(gutter: String, text: String, isMark: Bool)] in
      let number = hasNumbers ? String(line.number) : ""
      let (text, column, length) = Self.fit(line, indent: indent, room: room)
      let row = (gutter: blanks(digits - number.count) + number + " |", text: text, isMark: false)
      guard line.marked != nil else { return [row] }
      let carets = blanks(column) + String(repeating: "^", count: max(1, length))
      let note = SanitizedText.line(line.note)
      let marks =
        note.isEmpty
        ? [carets]
        : carets.count + 1 + DisplayWidth.of(note) <= room
          ? [carets + " " + note] : [carets] + Wrapping.lines(note, width: room)
      return [row] + marks.map { (gutter: empty, text: $0, isMark: true) }
    }
  }

  /// Shortens a line around its marked part, and returns that part's column and width.
  private static func fit(
    _ line: Line, indent: Int, room: Int
  ) -> (text: String, column: Int, length: Int) {
    let text = SanitizedText.line(String(line.text.dropFirst(indent)))
    let marked = SanitizedText.line(line.marked ?? "")
    guard !marked.isEmpty, let range = text.ranges(of: marked).last else {
      return (Wrapping.cut(text, width: room), 0, 1)
    }
    var head = String(text[..<range.lowerBound])
    if DisplayWidth.of(text) > room, DisplayWidth.of(head) > room / 2 {
      head = String(Wrapping.cut(String(head.reversed()), width: room / 2).reversed())
    }
    let column = DisplayWidth.of(head)
    return (
      Wrapping.cut(head + text[range.lowerBound...], width: room), column,
      min(DisplayWidth.of(marked), room - column)
    )
  }
}
