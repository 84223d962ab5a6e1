import Basics

/// The lines of the errors that an output shows; a value that they have is no news to its reader.
struct ErrorTexts: Sendable {
  private var lines: [[UInt8]] = []
  private var seen: Set<ArraySlice<UInt8>> = []
  /// The first lines that have a word.
  private var byWord: [ArraySlice<UInt8>: [Int]] = [:]

  private static let maxLinesOfWord = 16
  private static let maxLines = 1 << 15

  mutating func add(_ text: [UInt8]) {
    for line in text.split(separator: 0x0a) where lines.count < Self.maxLines {
      guard seen.insert(line).inserted else { continue }
      for word in Set(KnownWords.words(of: line))
      where byWord[word]?.count ?? 0 < Self.maxLinesOfWord {
        byWord[word, default: []].append(lines.count)
      }
      lines.append(Array(line.trimming(while: \.isSpace)))
    }
  }

  /// Whether a line has the value as whole words, at a place that is no mere quote of its file.
  func has(_ value: ArraySlice<UInt8>, isQuote: (_ line: [UInt8], Range<Int>) -> Bool) -> Bool {
    let candidates = KnownWords.words(of: value).map { word in byWord[word] ?? [] }
    return (candidates.min { one, other in one.count < other.count } ?? []).contains { index in
      let line = lines[index]
      return line.ranges(of: value).contains { range in
        line.isWholeWord(range) && !isQuote(line, range)
      }
    }
  }
}
