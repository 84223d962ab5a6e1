/// Merges patterns that differ in one position.
extension ShapeClustering {
  /// The number of distinct words that makes a position after the first word a variable.
  private static let minWords = 6
  /// The number of distinct first words that makes their position a variable.
  private static let minFirstWords = 30

  /// Patterns that differ only in the token at one index.
  private struct Gap {
    let index: Int
    let members: [Int]
  }

  /// Turns positions with enough distinct words into variables, largest group first.
  ///
  /// `lost peer localhost again today` joins `lost peer <*> again today`, while `machine paused now`
  /// and `machine resumed now` stay apart. Each pattern changes at most once.
  mutating func uniteSinglePositions() {
    var used = Set<Int>()
    for gap in gaps() {
      let free = gap.members.filter { !used.contains($0) }
      guard free.count > 1, isVariable(gap.index, of: free) else { continue }
      for member in free {
        patterns[member].tokens[gap.index] = table.variable
        used.insert(member)
      }
    }
    normalize()
  }

  /// Gaps that two or more patterns share, the most shared first.
  private func gaps() -> [Gap] {
    let sums = patterns.map { pattern in
      pattern.tokens.enumerated().reduce(ShapeID.mix(UInt64(pattern.tokens.count))) { sum, token in
        sum &+ Self.part(token.offset, token.element)
      }
    }
    let maxLength = patterns.reduce(0) { max($0, $1.tokens.count) }
    var gaps: [Gap] = []
    for index in 0..<maxLength {
      var shared: [UInt64: [Int]] = [:]
      for (member, pattern) in patterns.enumerated() where index < pattern.tokens.count {
        let token = pattern.tokens[index]
        guard !classes(token).isDisjoint(with: [.word, .variable]) else { continue }
        shared[sums[member] &- Self.part(index, token), default: []].append(member)
      }
      for members in shared.values where members.count > 1 {
        gaps.append(Gap(index: index, members: members))
      }
    }
    return gaps.sorted { left, right in
      if left.members.count != right.members.count {
        return left.members.count > right.members.count
      }
      if left.index != right.index { return left.index < right.index }
      return left.members.lexicographicallyPrecedes(right.members)
    }
  }

  /// The contribution of a token at an index to the hash of its pattern.
  private static func part(_ index: Int, _ token: Int32) -> UInt64 {
    ShapeID.mix(UInt64(index) << 32 &+ UInt64(UInt32(bitPattern: token)) &+ 1)
  }

  private func isVariable(_ index: Int, of members: [Int]) -> Bool {
    let tokens = patterns[members[0]].tokens
    let values = members.map { classes(patterns[$0].tokens[index]) }
    let words = tokens.indices.count { $0 != index && classes(tokens[$0]).contains(.word) }
    if words < 1 || values.allSatisfy({ $0.contains(.state) }) { return false }
    if words > 1, values.contains(where: { $0.contains(.variable) }) { return true }
    let isFirst = index <= firstWord(of: tokens)
    var minValues = isFirst ? Self.minFirstWords : Self.minWords
    if followsCue(index, in: tokens) { minValues = Self.minWordsAfterCue }
    if !isFirst, values.allSatisfy({ $0.contains(.identifier) }) {
      minValues = max(2, minValues / 2)
    }
    if values.allSatisfy({ $0.contains(.capitals) }) { minValues *= 2 }
    return members.count >= minValues
  }
}
