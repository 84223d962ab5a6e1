import Basics
import BuiltInPatterns

/// The known ways in which a program announces its own start; `Patterns/tables/words.yaml` has the words.
package enum StartBanner {
  private static let verbs: Set<String> = Set(BuiltInPatterns.words("banner/verbs"))
  private static let programs: Set<String> = Set(BuiltInPatterns.words("banner/programs"))
  private static let headings: Set<String> = Set(BuiltInPatterns.words("banner/headings"))
  /// How many words from its verb each may stand: `Starting the new web server`, `Starting shop 1.4`.
  private static let reach: (program: Int, version: Int) = (4, 2)

  /// Whether a text is `Starting the server`, `Starting shop`, `shop version 1.4` or a script's heading.
  package static func isIn(_ text: String) -> Bool {
    let words = text.lowercased().split { character in !character.isAlphanumeric(or: "._/") }
      .map { word in word.split(separator: ".").joined(separator: ".") }
    let names = words.filter { word in word.first?.isLetter == true }
    if names.count <= 2, names.contains(where: verbs.contains) { return true }
    return words.indices.contains { index in
      if words[index] == "version" { return words.dropFirst(index + 1).first?.isNumbered == true }
      guard verbs.contains(words[index]) else { return headings.contains(words[index]) }
      return words.near(index, reach.program).contains(where: programs.contains)
        || words.near(index, reach.version).contains(where: \.isVersion)
    }
  }
}

extension [String] {
  fileprivate func near(_ index: Int, _ distance: Int) -> ArraySlice<String> {
    prefix(index + distance + 1).dropFirst(Swift.max(0, index - distance))
  }
}

extension String {
  fileprivate var isNumbered: Bool { trimmingPrefix("v").first?.isNumber == true }

  /// An address has four numbers.
  fileprivate var isVersion: Bool {
    isNumbered && (1...2).contains(count { character in character == "." })
  }
}
