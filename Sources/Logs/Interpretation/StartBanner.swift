import Basics
import BuiltInPatterns

/// The line with which a program announces its own start: `Starting shop version 1`.
package enum StartBanner {
  private static let stems: [String] = BuiltInPatterns.words("banner/stems")
  private static let otherWork: Set<String> = Set(BuiltInPatterns.words("banner/other-work"))

  /// Whether a word of the text announces a start; a name such as `started_at` announces nothing.
  package static func isIn(_ text: String) -> Bool {
    let words = self.words(in: text)
    return words.contains { word in stems.contains(where: word.hasPrefix) && !word.contains("_") }
      && !isAboutOtherWork(text)
  }

  /// Whether what starts is a request, a statement or a checkpoint.
  package static func isAboutOtherWork(_ text: String) -> Bool {
    !otherWork.isDisjoint(with: words(in: text))
  }

  private static func words(in text: String) -> [String] {
    text.lowercased().split { character in !character.isLetter && character != "_" }.map(
      String.init)
  }
}
