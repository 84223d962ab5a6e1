import Basics
import LogStream

/// The width at which a terminal or mail program wrapped a log's lines.
struct HardWrap: Sendable, Equatable {
  /// The maximum line length in characters.
  var width: Int
  /// Whether lines were broken at the very edge, as terminals do, and not between words.
  var isAtEdge: Bool

  private static let usualWidth = 80
  private static let widths = [72, 76, 78, usualWidth, 100, 120, 132, 160]

  /// Detects wrapping; nil for unwrapped lines.
  init?(of lines: [ByteText]) {
    let longest = lines.map(\.characters).max() ?? 0
    guard (40...400).contains(longest), lines.contains(where: { LogStart.matches($0) }) else {
      return nil
    }
    let isFull = lines.count { $0.characters == longest } >= 3
    let likely = isFull ? [longest] : Self.widths.filter { $0 >= longest }
    guard let wrapping = likely.compactMap({ HardWrap($0, of: lines) }).first else { return nil }
    self = wrapping
  }

  /// Nil unless wrapping at this width explains most lines that start no record.
  ///
  /// At 80, `"orders"` is the rest of `… FATAL:  password authentication failed for user`.
  private init?(_ width: Int, of lines: [ByteText]) {
    var (broken, others, atEdge) = (0, 0, 0)
    var hasLowercaseRest = false
    var ends: Set<[UInt8]> = []
    for (before, line) in zip(lines, lines.dropFirst()) where !LogStart.matches(line) {
      let length = before.characters
      guard UnwrappedLines.isBroken(after: length, line, width) else {
        others += 1
        continue
      }
      broken += 1
      if length == width { atEdge += 1 }
      if ends.count < 3 { ends.insert(line.array) }
      hasLowercaseRest =
        hasLowercaseRest || !line.byte(0).isUpper && TraceRules.opening(line) == .none
    }
    // A few lines may be as long as that by chance, and so may one that is printed again and again.
    guard broken > others, hasLowercaseRest, ends.count >= 3 || width == Self.usualWidth else {
      return nil
    }
    self.width = width
    isAtEdge = atEdge == broken
  }
}
