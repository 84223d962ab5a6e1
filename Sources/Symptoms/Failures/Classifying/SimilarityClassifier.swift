import Basics
import Findings
import Platform

/// Guesses the class of an unknown message from its nearest known ones.
///
/// Messages are compared by the cosine of their word stems and pairs of stems; rare ones weigh
/// more.
struct SimilarityClassifier: Sendable {
  /// A class, with the most similar known message of it.
  struct Guess {
    var failureClass: FailureClass
    var example: String
  }

  private struct Example {
    var failureClass: FailureClass
    var text: String
    /// Distinct and sorted.
    var terms: [Term]
  }

  /// The hash of a word or a pair of words, which is faster to compare than text.
  private struct Term: Hashable, Comparable {
    var hash: UInt64
    var isPair: Bool

    static func < (left: Term, right: Term) -> Bool { left.hash < right.hash }

    func hash(into hasher: inout Hasher) { hasher.combine(hash) }
  }

  private var examples: [Example] = []
  /// The number of examples that contain each term.
  private var frequency: [Term: Int] = [:]

  /// The number of nearest examples that vote.
  private static let neighbours = 7
  private static let pairWeight = 0.7

  init(_ texts: [(text: String, failureClass: FailureClass)]) {
    examples = texts.map {
      Example(failureClass: $0.failureClass, text: $0.text, terms: Self.terms(of: $0.text))
    }
    for example in examples { for term in example.terms { frequency[term, default: 0] += 1 } }
  }

  /// Below this, a line shares little more than a common word with any example:
  /// `error: the widget frobnicated badly`.
  private static let minSimilarity = 0.25

  /// The weight of similarity relative to the letters of matched hints.
  private static let similarityWeight = 6.0

  /// The class with the highest sum of votes and `known` weights; nil if no example is similar.
  func guess(
    _ line: String, adding known: [(failureClass: FailureClass, weight: Double)] = []
  ) -> Guess? {
    var similarity: [Int: Double] = [:]
    let own = Dictionary(uniqueKeysWithValues: weights(of: Self.terms(of: line)))
    for (number, example) in examples.enumerated()
    where example.terms.contains(where: { own[$0] != nil }) {
      similarity[number] = weights(of: example.terms).reduce(0) { $0 + $1.1 * (own[$1.0] ?? 0) }
    }
    guard let highest = similarity.values.max(), highest >= Self.minSimilarity || !known.isEmpty
    else { return nil }
    let nearest = similarity.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
      .prefix(Self.neighbours)
    var sums: [FailureClass: Double] = [:]
    for (example, value) in nearest {
      sums[examples[example].failureClass, default: 0] += value * value * Self.similarityWeight
    }
    for (failureClass, weight) in known { sums[failureClass, default: 0] += weight }
    guard let best = sums.max(by: { ($0.value, $1.key.rawValue) < ($1.value, $0.key.rawValue) }),
      let example = nearest.first(where: { examples[$0.key].failureClass == best.key })
    else { return nil }
    return Guess(failureClass: best.key, example: examples[example.key].text)
  }

  /// The weight of each known term, normalised to a unit vector.
  private func weights(of terms: [Term]) -> [(Term, Double)] {
    let known = terms.compactMap { term in
      frequency[term].map { count in
        let rarity = logarithm(Double(examples.count) / Double(count))
        return (term, rarity * (term.isPair ? Self.pairWeight : 1))
      }
    }
    let length = known.reduce(0) { $0 + $1.1 * $1.1 }.squareRoot()
    return length > 0 ? known.map { ($0.0, $0.1 / length) } : []
  }

  /// Stems of words of three letters or more, and pairs of neighbours; `UnknownHost` is two words.
  private static func terms(of text: String) -> [Term] {
    var words: [UInt64] = []
    var word: [UInt8] = []
    var isPlaceholder = false
    func end() {
      if word.count > 2, !levels.contains(word) { words.append(hash(ofStemOf: word)) }
      word.removeAll(keepingCapacity: true)
    }
    var last: UInt8 = 0
    for byte in text.utf8.prefix(1000) {
      if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "}") {
        end()
        isPlaceholder = byte == UInt8(ascii: "{")
      } else if isPlaceholder || !byte.isLetter {
        end()
      } else {
        // A capital after a lower-case letter begins a word.
        if byte < 0x60, last >= 0x60, last.isLetter { end() }
        word.append(byte.folded)
      }
      last = byte
    }
    end()
    let pairs = zip(words, words.dropFirst()).map {
      Term(hash: ($0 ^ $1 &* 0x9E37_79B9_7F4A_7C15) &* 0x0000_0100_0000_01B3, isPair: true)
    }
    return Set(words.map { Term(hash: $0, isPair: false) } + pairs).sorted()
  }

  /// Level words, which precede failures of every class.
  private static let levels = ["error", "fatal", "warning", "warn", "info"].map { Array($0.utf8) }

  private static let endings = ["ing", "ed", "es", "s"].map { Array($0.utf8) }

  private static func hash(ofStemOf word: [UInt8]) -> UInt64 {
    let ending = word.count > 4 ? endings.first { word.suffix($0.count).elementsEqual($0) } : nil
    return FNV.hash(word.dropLast(ending?.count ?? 0))
  }
}
