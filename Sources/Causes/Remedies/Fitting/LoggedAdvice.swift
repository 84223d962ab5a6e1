import BuiltInPatterns
import Basics

/// Finds the sentence in which a program's error says what to do.
package enum LoggedAdvice {
  private static let openings = BuiltInPatterns.words("advice/openings")
  private static let allOpenings = openings + BuiltInPatterns.words("advice/weaker-openings")
  private static let linkOpenings = BuiltInPatterns.words("advice/link-openings")
  /// The starts of words with which advice begins that repairs nothing.
  private static let empty = BuiltInPatterns.words("advice/empty")
  /// The starts of words of advice that may cost data or protection.
  private static let unwanted = BuiltInPatterns.words("advice/unwanted")

  static func sentence(in error: String) -> String? { sentence(in: error, after: openings) }

  /// The instruction in a line beside an error, which may also begin with it.
  package static func instruction(in line: String) -> String? {
    sentence(
      in: ": " + line.drop { character in !character.isLetter }.replacing(":  ", with: ": "),
      after: allOpenings)
  }

  /// The page that a line offers as help; an address with a login or a query may hold a secret.
  package static func link(in line: String) -> String? {
    guard let start = line.firstRange(of: "https://")?.lowerBound else { return nil }
    let before = line[..<start].suffix(40).lowercased()
    let link = line[start...].prefix { !" \t\"'`)>,".contains($0) }.trimming { $0 == "." }
    let isPlain = link.allSatisfy { character in character.isAlphanumeric(or: ":/._-#") }
    return isPlain && linkOpenings.contains(where: before.contains) ? String(link) : nil
  }

  private static func sentence(in error: String, after openings: [String]) -> String? {
    let starts = [". ", ", ", "; ", " - ", ": ", "! "].flatMap { error.ranges(of: $0) }
      .map(\.upperBound).sorted()
    let start = starts.first { openings.contains(where: error[$0...].lowercased().hasPrefix) }
    guard let rest = start.map({ error[$0...] }) else { return nil }
    let end = [". ", "): ", "\" "].compactMap { rest.firstRange(of: $0)?.upperBound }.min()
    let sentence = rest[..<(end ?? rest.endIndex)].trimming { ".: ".contains($0) }
    let words = sentence.lowercased().split { !$0.isLetter }
    let isWhole = !sentence.contains("…") && sentence.count { $0 == "\"" }.isMultiple(of: 2)
    let isWanted =
      !words.contains { word in unwanted.contains { word.hasPrefix($0) } }
      && !words.prefix(7).contains { word in empty.contains { word.hasPrefix($0) } }
    return isWhole && isWanted && words.count > 3 ? String(sentence) : nil
  }
}
