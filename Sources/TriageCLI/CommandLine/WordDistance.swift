/// How far two words are apart, for suggestions.
enum WordDistance {
  /// The number of letters to insert, delete, replace or swap with the next one.
  ///
  /// The cost is the product of the lengths, so only the first 40 letters count.
  static func distance(_ one: String, _ other: String) -> Int {
    let (one, other) = (Array(one.prefix(40)), Array(other.prefix(40)))
    var rows = [Array(0...other.count)]
    for (i, letter) in one.enumerated() {
      var row = [i + 1]
      for (j, compared) in other.enumerated() {
        var cost = min(rows[i][j] + (letter == compared ? 0 : 1), row[j] + 1, rows[i][j + 1] + 1)
        if i > 0, j > 0, letter == other[j - 1], one[i - 1] == compared {
          cost = min(cost, rows[i - 1][j - 1] + 1)
        }
        row.append(cost)
      }
      rows.append(row)
    }
    return rows[one.count][other.count]
  }

  /// `; did you mean …?` for a word that is at most two letters from a known one, else nothing.
  static func hint(_ word: String, among known: [String]) -> String {
    let near = known.map { ($0, distance($0, word)) }.min { $0.1 < $1.1 }
    // Short words are near to everything.
    guard let near, near.1 <= min(2, max(1, near.0.count / 3)) else { return "" }
    return "; did you mean `\(near.0)`?"
  }
}
