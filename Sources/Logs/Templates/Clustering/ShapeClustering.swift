/// Clusters the shapes that one log statement wrote; a pure function of their texts.
///
/// Three steps repeat until nothing changes, at most `maxRounds` times. They merge shapes that
/// differ only in names (`uniteNamedValues`), that differ in one position (`uniteSinglePositions`),
/// and that have the same words in the same order (`uniteSameWords`). Patterns are sorted by their
/// tokens, so the order of the shapes does not matter.
struct ShapeClustering {
  /// A sequence of tokens and the shapes that it covers.
  struct Pattern {
    var tokens: [Int32]
    /// Indices into the list of shapes, ascending after `normalize`.
    var members: [Int]
    /// The index of the shape whose spacing the template uses.
    var representative: Int
  }

  private static let maxRounds = 8

  let table: TokenTable
  var patterns: [Pattern]

  /// The groups of shapes with the text of each; members are indices into `texts`.
  ///
  /// Cost: shapes × tokens in each of at most eight rounds.
  static func groups(of texts: [[UInt8]]) -> [(text: String, members: [Int])] {
    let table = TokenTable(texts)
    let patterns = texts.enumerated().map { index, text in
      Pattern(tokens: table.numbers(of: TokenRow(text)), members: [index], representative: index)
    }
    var clustering = ShapeClustering(table: table, patterns: patterns)
    clustering.run()
    return clustering.patterns.map {
      (clustering.text(of: $0, like: texts[$0.representative]), $0.members)
    }
  }

  private mutating func run() {
    normalize()
    for _ in 0..<Self.maxRounds {
      let before = patterns.count
      uniteNamedValues()
      uniteSinglePositions()
      uniteSameWords()
      if patterns.count == before { return }
    }
  }

  /// Sorts the patterns by their tokens and unites equal ones.
  mutating func normalize() {
    let sorted = patterns.sorted { left, right in
      if left.tokens != right.tokens { return left.tokens.lexicographicallyPrecedes(right.tokens) }
      return left.representative < right.representative
    }
    patterns.removeAll(keepingCapacity: true)
    for pattern in sorted {
      if let last = patterns.indices.last, patterns[last].tokens == pattern.tokens {
        patterns[last].members += pattern.members
      } else {
        patterns.append(pattern)
      }
    }
    for index in patterns.indices { patterns[index].members.sort() }
  }

  private func text(of pattern: Pattern, like representative: [UInt8]) -> String {
    let isSpaced = TokenRow(representative).isSpaced
    var bytes: [UInt8] = []
    for (index, token) in pattern.tokens.enumerated() {
      if index > 0, index < isSpaced.count, isSpaced[index] { bytes.append(UInt8(ascii: " ")) }
      bytes += table.bytes(of: token)
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

// MARK: Token classes

extension ShapeClustering {
  func classes(_ token: Int32) -> WordClass { table.classes(of: token) }

  /// The index of the first word, which names the statement and is the last to vary.
  func firstWord(of tokens: [Int32]) -> Int {
    tokens.firstIndex { classes($0).contains(.word) } ?? tokens.count
  }

  /// Whether a token follows a cue for a name or value: `=`, an enclosing quote, `from`,
  /// `for user`.
  func followsCue(_ index: Int, in tokens: [Int32]) -> Bool {
    guard index > 0 else { return false }
    let before = classes(tokens[index - 1])
    if before.contains(.equals) { return true }
    if before.contains(.quote) {
      return index + 1 < tokens.count && tokens[index + 1] == tokens[index - 1]
    }
    if before.contains(.infinitive), index + 1 < tokens.count {
      if classes(tokens[index + 1]).contains(.word) { return false }
    }
    if before.contains(.naming) { return true }
    return index > 1 && before.contains(.word) && classes(tokens[index - 2]).contains(.naming)
  }
}
