/// Edit distance between names, for spelling suggestions.
package enum Spelling {
  /// Longer names are truncated; no host name is that long.
  private static let maxNameLength = 64
  private static let maxCandidates = 256

  /// The number of letters to insert, delete, replace or swap with a neighbour.
  ///
  /// - Complexity: O(n·m) in the lengths, which are at most 64.
  package static func distance(_ one: String, _ other: String) -> Int {
    let a = Array(one.utf8.prefix(maxNameLength))
    let b = Array(other.utf8.prefix(maxNameLength))
    var beforeLast: [Int] = []
    var last = Array(0...b.count)
    for (i, letter) in a.enumerated() {
      var row = [i + 1]
      for (j, against) in b.enumerated() {
        var best = min(last[j + 1] + 1, row[j] + 1, last[j] + (letter == against ? 0 : 1))
        if i > 0, j > 0, letter == b[j - 1], a[i - 1] == against {
          best = min(best, beforeLast[j - 1] + 1)
        }
        row.append(best)
      }
      (beforeLast, last) = (last, row)
    }
    return last[b.count]
  }

  /// Returns `; did you mean …?` for a word within two edits of a known one, else nothing.
  package static func hint(_ word: String, among known: [String]) -> String {
    let near = known.map { ($0, distance($0, word)) }.min { $0.1 < $1.1 }
    // Short words are near to everything.
    guard let near, near.1 <= min(2, max(1, near.0.count / 3)) else { return "" }
    return "; did you mean `\(near.0)`?"
  }

  /// Whether a name is another with two letters swapped, or one inside a word doubled or dropped.
  ///
  /// Any other difference may tell two things apart: `db` and `db2`, `tenant_a` and `tenant_b`.
  package static func isTypingError(_ wrong: String, for right: String) -> Bool {
    let (typed, meant) = (Array(wrong), Array(right))
    let first = zip(typed, meant).prefix { $0 == $1 }.count
    func isLetter(_ index: Int) -> Bool { meant.indices.contains(index) && meant[index].isLetter }
    func isInsideWord(_ index: Int) -> Bool { (index - 1...index + 1).allSatisfy(isLetter) }
    func isTyped(_ mistake: (inout [Character]) -> Void) -> Bool {
      var letters = meant
      mistake(&letters)
      return letters == typed
    }
    // Next to an equal letter, the mistake shows one place later than it was made.
    let places: ClosedRange<Int> = (first - 1)...(first + 1)
    for index in places where wrong != right && isInsideWord(index) {
      if isTyped({ letters in letters.remove(at: index) }) { return true }
      if isTyped({ letters in letters.insert(meant[index], at: index) }) { return true }
      if isTyped({ letters in letters.swapAt(index - 1, index) }) { return true }
      if isTyped({ letters in letters.swapAt(index, index + 1) }) { return true }
    }
    return false
  }

  /// The candidate nearest to a misspelt name; nil when none is near or two are equally near.
  ///
  /// A third of the letters may differ, three at most: `allkey-lru` gives `allkeys-lru`.
  package static func nearest(_ name: String, in candidates: [String]) -> String? {
    let limit = max(1, min(3, name.utf8.count / 3))
    let length = min(name.utf8.count, maxNameLength)
    // The distance is at least the difference in length, which is cheaper to know.
    let possible = candidates.prefix(maxCandidates).filter { candidate in
      candidate != name && abs(min(candidate.utf8.count, maxNameLength) - length) <= limit
    }
    let ranked =
      possible
      .map { (distance: distance(name.lowercased(), $0.lowercased()), name: $0) }
      .sorted { ($0.distance, $0.name) < ($1.distance, $1.name) }
    guard let best = ranked.first, best.distance <= limit else { return nil }
    if ranked.count > 1, ranked[1].distance == best.distance { return nil }
    return best.name
  }
}
