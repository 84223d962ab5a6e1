package import Diagnosis
import Findings
import ReportModel

/// Lays out a small table within a given width.
package struct TerminalTable {
  let table: Effect.Table
  /// The cells that the table may take.
  let width: Int
  private static let gap = 2

  package init(table: Effect.Table, width: Int) {
    self.table = table
    self.width = width
  }

  /// The header line and the rows; empty where the table has no column.
  package func lines() -> (header: [String], rows: [String]) {
    let count = table.columns.count
    guard count > 0, let widths = columnWidths() else { return stacked() }
    return (
      layout(table.columns, widths),
      table.rows.flatMap { layout($0.padded(to: count), widths) }
    )
  }

  /// Column widths that fit, shrinking the widest first; nil if even narrow ones do not fit.
  private func columnWidths() -> [Int]? {
    let count = table.columns.count
    var widths = table.columns.map { DisplayWidth.of(SanitizedText.line($0)) }
    for row in table.rows {
      for (index, cell) in row.padded(to: count).enumerated() {
        widths[index] = max(widths[index], DisplayWidth.of(SanitizedText.line(cell)))
      }
    }
    let room = width - Self.gap * (count - 1)
    guard room >= count * 6 else { return nil }
    let rows: [[String]] = [table.columns] + table.rows
    var words = [Int](repeating: 1, count: count)
    for row in rows {
      for (index, cell) in row.padded(to: count).enumerated() {
        for word in cell.split(separator: " ") {
          words[index] = max(words[index], DisplayWidth.of(SanitizedText.line(String(word))))
        }
      }
    }
    widths = widths.map { min($0, room) }
    for _ in 0..<max(0, widths.reduce(0, +) - room) {
      // Lists wrap before a name is broken.
      let wrapping = widths.indices.filter { widths[$0] > words[$0] }
      let shrinkable =
        wrapping.isEmpty || words.reduce(0, +) > room ? Array(widths.indices) : wrapping
      if let widest = shrinkable.max(by: { widths[$0] < widths[$1] }) { widths[widest] -= 1 }
    }
    return widths.map { max(1, $0) }
  }

  private func layout(_ cells: [String], _ widths: [Int]) -> [String] {
    let wrapped = zip(cells, widths).map { Wrapping.lines($0, width: $1) }
    let height = wrapped.map(\.count).max() ?? 0
    return (0..<height).map { row in
      var line = ""
      for (index, lines) in wrapped.enumerated() {
        let cell = row < lines.count ? lines[row] : ""
        line += cell
        if index < wrapped.count - 1 {
          line += blanks(widths[index] - DisplayWidth.of(cell) + Self.gap)
        }
      }
      while line.last == " " { line.removeLast() }
      return line
    }
  }

  /// One `column: cell` line each, for tables with more columns than the width can hold.
  private func stacked() -> (header: [String], rows: [String]) {
    let rows = table.rows.flatMap { row in
      zip(table.columns, row).flatMap { Wrapping.lines("\($0): \($1)", width: width) }
    }
    return ([], rows)
  }
}
