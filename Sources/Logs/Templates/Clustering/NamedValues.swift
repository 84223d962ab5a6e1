/// Merges patterns at positions where the preceding tokens or the word form suggest a name or
/// value.
extension ShapeClustering {
  /// The number of distinct words that makes a position after a cue a variable.
  static let minWordsAfterCue = 4

  /// Merges patterns that differ only in names: `session opened for user root` and `… user news`.
  ///
  /// The words there must be many, or vary in other messages after the same two words, or one of
  /// them must be a variable already.
  mutating func uniteNamedValues() {
    let vocabulary = wordsAfterCues()
    let groups = Dictionary(grouping: patterns.indices) { skeleton(of: patterns[$0].tokens) }
    for (skeleton, members) in groups where members.count > 1 {
      for index in skeleton.indices where skeleton[index] < 0 {
        if isVariable(index, of: members, vocabulary: vocabulary) {
          for member in members { patterns[member].tokens[index] = table.variable }
        }
      }
    }
    normalize()
  }

  /// The two tokens before a position.
  private struct Context: Hashable {
    let outer: Int32
    let inner: Int32

    init?(_ index: Int, in tokens: [Int32]) {
      guard index > 1 else { return nil }
      outer = tokens[index - 2]
      inner = tokens[index - 1]
    }
  }

  /// The words seen after two tokens that are a cue for a name, in any message.
  private func wordsAfterCues() -> [Context: Set<Int32>] {
    var words: [Context: Set<Int32>] = [:]
    for pattern in patterns {
      let tokens = pattern.tokens
      let first = firstWord(of: tokens)
      for (index, token) in tokens.enumerated() where index > first {
        guard isPlainWord(token), followsCue(index, in: tokens),
          let context = Context(index, in: tokens)
        else { continue }
        words[context, default: []].insert(token)
      }
    }
    return words
  }

  private func isPlainWord(_ token: Int32) -> Bool {
    classes(token).contains(.word) && !classes(token).contains(.state)
  }

  /// The tokens, with -1 for each name or variable.
  private func skeleton(of tokens: [Int32]) -> [Int32] {
    let first = firstWord(of: tokens)
    return tokens.enumerated().map { index, token in
      if token == table.variable { return -1 }
      guard index > first, isPlainWord(token), !classes(token).contains(.capitals) else {
        return token
      }
      let isName = classes(token).contains(.identifier) || followsCue(index, in: tokens)
      return isName ? -1 : token
    }
  }

  private func isVariable(
    _ index: Int, of members: [Int], vocabulary: [Context: Set<Int32>]
  ) -> Bool {
    let values = Set(members.map { patterns[$0].tokens[index] })
    if values.count < 2 { return false }
    if values.contains(table.variable) { return true }
    let variesElsewhere = members.allSatisfy { member in
      guard let context = Context(index, in: patterns[member].tokens) else { return false }
      return vocabulary[context, default: []].count >= Self.minWordsAfterCue
    }
    if variesElsewhere { return true }
    var minValues = Self.minWordsAfterCue + 1
    if values.allSatisfy({ classes($0).contains(.identifier) }) { minValues -= 1 }
    if followsCue(index, in: patterns[members[0]].tokens) { minValues -= 1 }
    return values.count >= minValues
  }
}
