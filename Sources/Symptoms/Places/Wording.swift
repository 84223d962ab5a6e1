/// The English with which programs of any kind say that a word is wrong or missing.
enum Wording {
  private static let rejecting = set(
    """
    unknown unrecognized unrecognised invalid unsupported illegal bad unexpected malformed \
    incorrect wrong obsolete unused duplicate parse convert
    """)
  private static let rejectingAfterNot = set(
    "a an allowed valid supported recognized recognised understood terminated")
  private static let lacking = set(
    """
    missing required undefined unset empty keyerror nonexistent non-existent no must find \
    unconfigured undeclared resolve open load
    """)
  private static let lackingAfterNot = set(
    "found exist set defined declared specified provided configured registered bound")
  /// What a client sends or a run meets: `invalid password for "anna"` is not about `anna`.
  private static let ofRuntime = set(
    "password credentials login request response gateway status eof error exception longer")

  /// The words after which a message says where, and no longer what.
  static let places: Set<String> = set("in at on for from of to")

  /// The fields that say who logs or who asked.
  static let circumstances: Set<String> = set(
    "client server host referrer upstream caller logger component module source ts time")

  /// The words that name nothing unless they are quoted.
  static let common: Set<String> = set(
    """
    the and but not was are has have had does doesn been this that with while when such any \
    can cannot could will should may you your did mean one use using used please see try \
    err fatal warn warning info alert emerg failed failure unable ignored ignoring msg level \
    config configuration conf config-key file files directory folder path line column section \
    option options directive keyword key field parameter param variable setting settings \
    property attribute argument arguments flag command value values name named type node entry \
    environment env number string syntax format token element item block module class \
    server service host port user database address connection protocol scheme data default \
    true false null none yes off http https tcp udp yaml yml json toml xml expected matching \
    parsing reading loading starting near
    """
  ).union([rejecting, rejectingAfterNot, lacking, lackingAfterNot, ofRuntime, places].joined())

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

  private static let accepting = set("valid possible allowed expected available supported")

  private static func set(_ words: String) -> Set<String> {
    Set(words.split(separator: " ").map(String.init))
  }
}
