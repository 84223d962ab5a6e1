/// Merges patterns that differ only in the number of their variables and marks.
extension ShapeClustering {
  /// The minimum number of equal words for merging.
  private static let minWords = 2
  /// The minimum total length of those words.
  private static let minBytes = 4

  /// Merges patterns with the same words in order: `peers left [a1]` and `peers left [a1] [b2]`.
  ///
  /// Units of numbers do not count. The pattern with the most variables gives the text.
  mutating func uniteSameWords() {
    var groups: [[Int32]: [Int]] = [:]
    for (index, pattern) in patterns.enumerated() {
      let words = words(of: pattern.tokens)
      let bytes = words.reduce(0) { $0 + table.bytes(of: $1).count }
      guard words.count >= Self.minWords, bytes >= Self.minBytes else { continue }
      groups[words, default: []].append(index)
    }
    var united = Set<Int>()
    for members in groups.values where members.count > 1 {
      let kept = members.max { variables(in: $0) < variables(in: $1) } ?? members[0]
      for member in members where member != kept {
        patterns[kept].members += patterns[member].members
        united.insert(member)
      }
    }
    patterns = patterns.enumerated().filter { !united.contains($0.offset) }.map(\.element)
    normalize()
  }

  /// The words in order, without the units of numbers.
  private func words(of tokens: [Int32]) -> [Int32] {
    tokens.indices.filter { index in
      let word = classes(tokens[index])
      let isUnit = word.contains(.unit) && index > 0 && tokens[index - 1] == table.variable
      return word.contains(.word) && !isUnit
    }.map { tokens[$0] }
  }

  private func variables(in pattern: Int) -> Int {
    patterns[pattern].tokens.count { $0 == table.variable }
  }
}
