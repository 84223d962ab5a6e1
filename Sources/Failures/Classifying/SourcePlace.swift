import Findings

/// Finds where in a program's own code a Python exception was raised.
enum SourcePlace {
  /// A syntax error has no `Traceback` header, and its frame is this many lines above it at most.
  private static let maxLinesAbove = 3

  /// The innermost frame outside libraries, as `/app/shop.py, line 9`.
  static func of(_ line: ClassifiedLine, among records: [CandidateLine]) -> String? {
    guard LineForm(line.messageText[...]).isException, let number = line.evidence.line else {
      return nil
    }
    let near = records.filter { $0.source == line.candidate.source && $0.line <= number }
    return near.lazy.flatMap { record in
      record.messageText.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
        .filter { offset, _ in
          let distance = number - record.lineNumber(at: offset)
          return distance > 0 && (record.line == line.candidate.line || distance <= maxLinesAbove)
        }.compactMap { place(in: $1) }
    }.last
  }

  /// Reads `  File "/app/shop.py", line 9, in index`.
  private static func place(in frame: Substring) -> String? {
    let parts = frame.drop(while: \.isWhitespace).split(separator: "\"", maxSplits: 2)
    guard parts.count == 3, parts[0] == "File ", parts[2].hasPrefix(", line "),
      !parts[1].hasPrefix("<"), !parts[1].contains("/lib/python")
    else { return nil }
    return "\(parts[1]), line \(parts[2].dropFirst(", line ".count).prefix(while: \.isNumber))"
  }
}
