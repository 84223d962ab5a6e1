import Basics
import LogStream

/// How PowerShell has wrapped standard error; it leaves standard output whole.
///
/// In some languages it wraps between words and keeps the blank at the end of the line, so that only
/// a word longer than the window is cut. In the others it cuts every line at the window's edge.
struct PowerShellWrap {
  private let width: Int
  /// False if the window is only known to be at least that wide.
  private let isExact: Bool
  private var wrapsBetweenWords = false

  /// What fits into the default window of 120 columns.
  private static let defaultWidth = 119

  /// Takes the length of a header's longest line, and whether that header was wrapped.
  init(longestLine: Int, isWrapped: Bool) {
    width = longestLine
    isExact = isWrapped
  }

  static func length(_ line: [UInt8]) -> Int {
    line.withUnsafeBytes { ByteText($0).characters }
  }

  /// Learns the manner of wrapping from two lines in a row.
  mutating func observe(_ line: [UInt8], before next: [UInt8]) {
    if Self.length(line) < width, endsBetweenWords(line, before: next) { wrapsBetweenWords = true }
  }

  /// Whether `next` is the rest of `line`.
  func isContinued(_ line: [UInt8], by next: [UInt8]) -> Bool {
    guard !next.isEmpty, !isExact || max(Self.length(line), Self.length(next)) <= width else {
      return false
    }
    if endsBetweenWords(line, before: next) { return true }
    let edge = isExact ? width : Self.defaultWidth
    // A line may also end at the edge by chance.
    guard Self.length(line) == edge, !next.starts(with: "  ".utf8), !Self.beginsRecord(next) else {
      return false
    }
    // So may the source line that Python quotes above its exception.
    let isException = next.withUnsafeBytes { TraceRules.opening(ByteText($0)) == .exception }
    if isException, "()]^".utf8.contains(line.last ?? 0) { return false }
    let cutWord = line.reversed().prefix { !$0.isBlank }.count + Self.firstWordLength(next)
    return !wrapsBetweenWords || cutWord > edge
  }

  private func endsBetweenWords(_ line: [UInt8], before next: [UInt8]) -> Bool {
    line.last?.isBlank == true && next.first?.isBlank == false
      && Self.length(line) + Self.firstWordLength(next) > width
      && (isExact || !Self.beginsRecord(next))
  }

  /// A word has to fit together with the blank behind it.
  private static func firstWordLength(_ line: [UInt8]) -> Int {
    line.firstIndex(where: \.isBlank).map { $0 + 1 } ?? line.count
  }

  private static func beginsRecord(_ line: [UInt8]) -> Bool {
    line.withUnsafeBytes { LogStart.matches(ByteText($0)) }
  }
}
