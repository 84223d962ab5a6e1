import BuiltInPatterns

/// The English with which programs of any kind say that a word is wrong or missing.
enum Wording {
  static let beforeRequest: Set<String> = set("before-request")
  private static let rejecting = set("rejecting")
  private static let rejectingAfterNot = set("rejecting-after-not")
  private static let lacking = set("lacking")
  private static let lackingAfterNot = set("lacking-after-not")
  /// What a client sends or a run meets: `invalid password for "anna"` is not about `anna`.
  private static let ofRuntime = set("of-runtime")

  /// The words after which a message says where, and no longer what.
  static let places: Set<String> = set("places")

  /// The fields that say who logs or who asked.
  static let circumstances: Set<String> = set("circumstances")

  /// The words that name nothing unless they are quoted.
  static let common: Set<String> = set("common").union(
    [rejecting, rejectingAfterNot, lacking, lackingAfterNot, ofRuntime, places].joined())

  /// What the word at an index says about a neighbour, and whether that may stand before it.
  ///
  /// The words are in lower case, and a quoted one is empty.
  static func blame(_ words: [String], at index: Int) -> (Term.Blame, followsSubject: Bool)? {
    let (word, last, next) = (words[index], words[..<index].last, words[(index + 1)...].first)
    if last == "not" || last == "t" {
      if rejectingAfterNot.contains(word) { return (.rejected, true) }
      if lackingAfterNot.contains(word) { return (.missing, true) }
    }
    guard !ofRuntime.contains(next ?? "") else { return nil }
    let followsSubject = last == "is" || last == "" || next == "such" || word == "must"
    if rejecting.contains(word) || word == "value" && next == ""
      || word == "set" && words[..<index].suffix(2) == ["tried", "to"]
    {
      return (.rejected, followsSubject)
    }
    return lacking.contains(word) ? (.missing, followsSubject) : nil
  }

  /// Whether the words from an index on are those that the program would accept.
  static func offers(_ words: [String], at index: Int) -> Bool {
    switch (words[..<index].last ?? "", words[index]) {
    case ("you", "mean"), ("you", "meant"), ("one", "of"), ("choose", "from"): true
    case (_, "values"), (_, "options"), (_, "choices"), (_, "names"), (_, "are"):
      words[..<index].suffix(2).contains(where: accepting.contains)
    default: false
    }
  }

  private static let accepting = set("accepting")

  private static func set(_ name: String) -> Set<String> {
    Set(BuiltInPatterns.words("blame/" + name))
  }
}
