import Basics

/// A text of an error that may stand in the sources: a name, or the fixed words of a message.
struct SearchedWord {
  let text: String
  /// How strongly the error points at it.
  let weight: Double
  /// Whether it is unusual enough that a single line with it is the place of the error.
  var isTelling: Bool = false

  private static let maxCount = 32

  /// The words of some messages, the strongest first.
  ///
  /// Only the first message is known to be the error itself.
  static func all(in messages: [String]) -> [SearchedWord] {
    var words: [SearchedWord] = []
    for (index, message) in messages.enumerated() {
      let found =
        phrases(in: message) + pins(in: message) + Term.all(in: message).flatMap(spellings)
      words +=
        index == 0
        ? found : found.map { word in word.fromOuterMessage }
    }
    let ranked = words.sorted { one, other in one.weight > other.weight }.distinct(by: \.text)
    return Array(ranked.filter(\.isSpecific).prefix(maxCount))
  }

  /// An inner exception often says only `Connection refused`, and an outer one the address.
  private var fromOuterMessage: SearchedWord {
    let isAddress = text.split(separator: ":").dropFirst().last?.allSatisfy(\.isNumber) == true
    return isAddress ? self : SearchedWord(text: text, weight: weight / 2)
  }

  private var isSpecific: Bool {
    text.utf8.count(where: \.isLetter) > 2 && !Wording.common.contains(text.lowercased())
  }

  /// Each run of plain words and its first four, since a value may follow them.
  private static func phrases(in message: String) -> [SearchedWord] {
    let clauses = message.prefix(600).split(whereSeparator: ":\"'`=[](),.!".contains)
    let runs = clauses.flatMap { clause in
      clause.split(separator: " ").split { word in
        !word.allSatisfy(\.isLetter) || ["ERROR", "FATAL", "CRITICAL", "WARNING"].contains(word)
      }
    }
    let long = runs.filter { run in run.count >= 3 }.prefix(3)
    return long.flatMap { run in [run, run.prefix(4)] }.map { words in
      let own = words.count { word in word.count > 2 && !Wording.common.contains(word.lowercased())
      }
      return SearchedWord(
        text: words.joined(separator: " "), weight: own > 0 ? 4 : 2, isTelling: own > 1)
    }
  }

  /// The packages with a version, as a manifest pins them: `flask==3.0`.
  private static func pins(in message: String) -> [SearchedWord] {
    message.split(whereSeparator: " ,()'".contains).filter { word in word.contains("==") }.map {
      word in
      SearchedWord(text: String(word), weight: 4, isTelling: true)
    }
  }

  /// A name, its last part, and the forms that it has as a variable and as a field.
  private static func spellings(of term: Term) -> [SearchedWord] {
    guard term.weight > 0, term.text.first?.isNumber != true else { return [] }
    let name = term.text.lastPathPart ?? term.text
    // The ending of a file says nothing.
    let last = name.split(separator: ".").last { part in part.count > 4 }.map(String.init) ?? name
    if ["Error", "Exception"].contains(where: last.hasSuffix) {
      return [SearchedWord(text: last, weight: 0.5)]
    }
    let weight = Double(term.weight)
    let isTelling = term.text.count >= 6 && (term.isCompound || term.isQuoted)
    let parts = last.split(separator: "_")
    let field = parts.prefix(1).joined() + parts.dropFirst().map(capitalized).joined()
    let host = String(term.text.prefix { character in character != ":" })
    let others = [name, last, host] + (parts.count > 1 ? [field, last.uppercased()] : [])
    return [SearchedWord(text: term.text, weight: weight, isTelling: isTelling)]
      + others.map { text in SearchedWord(text: text, weight: weight * 0.7) }
  }

  static func capitalized(_ word: Substring) -> String {
    word.prefix(1).uppercased() + word.dropFirst()
  }
}
