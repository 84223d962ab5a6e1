import BuiltInPatterns
import Basics

/// Finds the sentence in which a program's error says what to do.
enum LoggedAdvice {
  private static let openings = BuiltInPatterns.words("advice/openings")
  /// The starts of words of advice that repairs nothing, or that may cost data or protection.
  private static let unwanted = BuiltInPatterns.words("advice/unwanted")

  static func sentence(in error: String) -> String? {
    let starts = [". ", ", ", "; ", " - ", ": ", "! "].flatMap { error.ranges(of: $0) }
      .map(\.upperBound).sorted()
    let start = starts.first { openings.contains(where: error[$0...].lowercased().hasPrefix) }
    guard let rest = start.map({ error[$0...] }) else { return nil }
    let end = [". ", "): ", "\" "].compactMap { rest.firstRange(of: $0)?.upperBound }.min()
    let sentence = rest[..<(end ?? rest.endIndex)].trimming { ".: ".contains($0) }
    let words = sentence.lowercased().split { !$0.isLetter }
    let isWhole = !sentence.contains("…") && sentence.count { $0 == "\"" }.isMultiple(of: 2)
    let isWanted = !words.contains { word in unwanted.contains { word.hasPrefix($0) } }
    return isWhole && isWanted && words.count > 3 ? String(sentence) : nil
  }
}
