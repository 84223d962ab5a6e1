import LogStream

/// Removes the middle column of a log viewer's table: `TIME | stdout | TEXT`.
struct StreamColumn: LineRewriter {
  private static let columns: Set<String> = [" | stdout |", " | stderr |", "\tstdout", "\tstderr"]

  static func isNeeded(for lines: [ByteText]) -> Bool {
    lines.count { column(in: $0) != nil } * 2 > lines.count
  }

  private static func column(in line: ByteText) -> Range<Int>? {
    guard let start = InstantParser.dateTime(line, at: 0)?.end else { return nil }
    return columns.map { start..<(start + $0.utf8.count) }.first {
      columns.contains(line[$0].string) && $0.upperBound <= line.count
    }
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    guard let column = Self.column(in: line) else { return output.add(line, from: number) }
    output.bytes.append(line[0..<column.lowerBound])
    output.bytes.append(UInt8(ascii: " "))
    output.add(line.dropping(min(column.upperBound + 1, line.count)), from: number)
  }
}
