import LogStream

/// Reorders a log that was copied from a viewer which shows the newest entry first.
struct ReversedLines: LineRewriter {
  /// Each entry is a line with a time and the lines without one below it.
  private var entries: [[(text: [UInt8], number: Int)]] = []
  private var size = 0

  /// A longer text is reordered in pieces of this size, which bounds the memory.
  private static let maxBytes = 8 << 20

  /// Whether the times fall repeatedly and never rise; a clock that is set back falls once.
  static func isNeeded(for lines: [ByteText]) -> Bool {
    let times = lines.compactMap(time)
    let steps = zip(times, times.dropFirst())
    return steps.allSatisfy { $0 >= $1 } && steps.count { $0 > $1 } >= 2
  }

  private static func time(of line: ByteText) -> Int64? {
    InstantParser.dateTime(line, at: 0)?.nanoseconds ?? TextHeader.parse(line).time
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    if size > Self.maxBytes { finish(to: output) }
    if entries.isEmpty || Self.time(of: line) != nil { entries.append([]) }
    entries[entries.count - 1].append((line.array, number))
    // An empty line takes memory, too.
    size += line.count + 64
  }

  mutating func finish(to output: RewrittenLines) {
    for (text, number) in entries.reversed().joined() {
      text.withUnsafeBytes { output.add(ByteText($0), from: number) }
    }
    (entries, size) = ([], 0)
  }
}
