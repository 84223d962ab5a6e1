import Diagnosis
import Findings

/// Text helpers that fit titles and explanations into other sentences.
package enum Prose {
  /// Returns a title as the continuation of a sentence: `the password for PostgreSQL is wrong`.
  package static func continuing(_ title: String) -> String { title.continuingSentence }

  /// Prepends the names that a title lacks.
  package static func naming(_ names: [String], in title: String) -> String {
    let missing = names.filter { !title.contains($0) }
    guard !missing.isEmpty else { return title }
    return "\(Phrase.list(missing, max: 3)): \(continuing(title))"
  }

  /// Splits a text after each word that ends with a full stop.
  package static func sentences(_ text: String) -> [String] {
    var sentences: [[Substring]] = [[]]
    for word in text.split(whereSeparator: \.isWhitespace) {
      sentences[sentences.count - 1].append(word)
      if word.hasSuffix("."), word != "e.g." { sentences.append([]) }
    }
    return sentences.filter { !$0.isEmpty }.map { $0.joined(separator: " ") }
  }

  /// Returns the first sentence, and the next ones while all fit into `limit` characters.
  package static func sentences(_ text: String, fitting limit: Int) -> String {
    let all = sentences(text)
    var kept = all.first ?? ""
    for sentence in all.dropFirst() {
      guard kept.count + 1 + sentence.count <= limit else { break }
      kept += " " + sentence
    }
    return kept
  }

  /// A sentence without the part before its colon, if a headline has the same.
  package static func withoutLeadIn(_ sentence: String, of headline: String) -> String {
    guard let colon = sentence.firstRange(of: ": ") else { return sentence }
    let isRepeated = headline.contains(sentence[..<colon.upperBound])
    guard isRepeated else { return sentence }
    let rest = sentence[colon.upperBound...]
    return (rest.hasPrefix("exit status ") ? "It ended with " : "") + rest
  }

  /// The words of some titles that are long enough to carry meaning.
  package static func words(_ titles: [String]) -> [String] {
    let text: String = titles.joined(separator: " ")
    let words: [Substring] = text.split { character in !character.isLetter && character != "_" }
    return words.filter { word in word.count > 4 }.map(String.init)
  }

  /// Whether a sentence adds hardly a word to a title; true for an empty one.
  package static func repeats(_ sentence: String, _ title: String) -> Bool {
    let all = words([sentence.lowercased()])
    return all.count { !title.lowercased().contains($0) } * 4 <= all.count
  }
}
