/// Cuts a log line to the words that say what went wrong.
enum DecidingWords {
  /// Beginnings of words with which programs report a failure.
  private static let failureStems = [
    "fail", "refus", "denied", "cannot", "unable", "invalid", "unknown", "missing", "timed",
    "timeout", "exceed", "fatal", "panic", "unreachable", "incompatible",
    "corrupt", "reject", "unsupported", "unexpected", "required", "wrong", "mismatch",
  ]
  private static let negations: Set<String> = ["no", "not", "too"]

  /// Returns the line without its leading time, or its best part where that is wider than `width`.
  ///
  /// - Parameters:
  ///   - line: A log line; of a JSON record the message and fields are taken.
  ///   - keywords: Names and words that the finding is about.
  ///   - width: The most cells, the `…` at either end included.
  /// - Returns: Inert text with single blanks.
  static func of(_ line: String, keywords: [String], width: Int) -> String {
    let all = InertText.line(LogExcerpt.of(line)).split(separator: " ")
    let message = all.drop(while: isTime)
    let whole = (message.isEmpty ? all[...] : message).joined(separator: " ")
    guard DisplayWidth.of(whole) > width else { return whole }
    let words = whole.split(separator: " ").map(shortened)
    let keywords =
      keywords.filter { $0.count > 1 }.map { $0.lowercased() } + ["error", "exception"]
    let hits = words.map { Self.hits(in: $0.lowercased(), keywords) }
    let widths = words.map { DisplayWidth.of($0) + 1 }
    let scores = words.indices.map { start in
      var used = 1
      let window = words.indices[start...].prefix { index in
        used += widths[index]
        return used <= width || index == start
      }
      return Set(window.flatMap { hits[$0] }).map { failureStems.contains($0) ? 3 : 1 }.reduce(0, +)
    }
    let top = scores.max()
    let best = words.indices.filter { scores[$0] == top }
    guard let first = best.first, first > 0 else {
      return Wrapping.cut(words.joined(separator: " "), width: width)
    }
    let clauseStart = best.first { ":]|".contains(words[$0 - 1].last ?? " ") }
    let start = clauseStart ?? best[best.count / 2]
    return Wrapping.cut("…" + words[start...].joined(separator: " "), width: width)
  }

  /// Leaves out the middle of a very long word, such as a path.
  private static func shortened(_ word: Substring) -> String {
    word.count > 60 ? "\(word.prefix(28))…\(word.suffix(24))" : String(word)
  }

  private static func hits(in word: String, _ keywords: [String]) -> [String] {
    let bare = String(word.drop { !$0.isLetter })
    return failureStems.filter(bare.hasPrefix) + keywords.filter { word.contains($0) }
      + (negations.contains(bare) ? [bare] : [])
  }

  /// Whether a word is a date, a time of day or a time zone, with or without brackets.
  private static func isTime(_ word: Substring) -> Bool {
    if word == "UTC" { return true }
    guard word.allSatisfy({ $0.isNumber || "-/:.,+TZ[]".contains($0) }) else { return false }
    let isOffset = word.first == "+" && word.count >= 5
    return isOffset || word.count { $0 == ":" } >= 2 || word.count { "-/".contains($0) } == 2
  }
}
