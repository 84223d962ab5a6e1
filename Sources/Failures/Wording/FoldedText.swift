/// A line of text beside its lower-case form, in which wordings are looked for.
struct FoldedText {
  /// What stands there, byte for byte as long as `folded`.
  let original: [UInt8]
  let folded: [UInt8]

  /// Only so many bytes of a line are looked at.
  static let maxBytes = 4096

  init(_ text: String) {
    // A message within another one has its quotes escaped.
    let plain = text.utf8.contains(UInt8(ascii: "\\")) ? text.replacing("\\\"", with: "\"") : text
    original = Array(plain.utf8.prefix(Self.maxBytes))
    folded = original.map { $0.folded }
  }

  private static let maxLead = 24

  /// The text of a range, as it was written.
  func text(_ range: Range<Int>) -> String {
    String(decoding: original[range], as: UTF8.self)
  }

  /// Where a lower-case literal stands at or behind a place.
  func firstIndex(of literal: [UInt8], from start: Int) -> Int? {
    guard let first = literal.first else { return start }
    var at = start
    let last = folded.count - literal.count
    while at <= last {
      if folded[at] == first, holds(literal, at: at) { return at }
      at += 1
    }
    return nil
  }

  private func holds(_ literal: [UInt8], at place: Int) -> Bool {
    var offset = 1
    while offset < literal.count {
      if folded[place + offset] != literal[offset] { return false }
      offset += 1
    }
    return true
  }

  /// Whether a place is not in the middle of a word.
  func beginsWord(at place: Int) -> Bool {
    place == 0 || !(folded[place - 1].isLetter && folded[place].isLetter)
  }

  /// Whether a place is the last letter of a word in a name like `PageNotFound`.
  func endsCamelWord(at place: Int) -> Bool {
    guard place + 1 < original.count, !beginsWord(at: place) else { return false }
    let isSmall = { (at: Int) in original[at] == folded[at] }
    return isSmall(place) && folded[place + 1].isLetter && !isSmall(place + 1)
  }

  /// Whether no word follows a place.
  func endsWords(at place: Int) -> Bool { !folded[place...].contains(where: \.isLetter) }

  /// Where the reason begins in a line that names it as one; 0 in any other.
  var startOfReason: Int {
    let marks: [[UInt8]] = [Array("reason: ".utf8), Array("caused by: ".utf8)]
    return marks.compactMap { firstIndex(of: $0, from: 0) }.min() ?? 0
  }

  /// Whether a colon and some words follow a place: `ended with error: no such table`.
  func hasReason(behind place: Int) -> Bool {
    let rest = folded[min(place, folded.count)...]
    let lead = rest.prefix { $0.isBlank || $0.isLetter }
    guard lead.count <= Self.maxLead, rest[lead.endIndex...].first == UInt8(ascii: ":") else {
      return false
    }
    let words = rest[lead.endIndex...].dropFirst().split { $0.isBlank }
    return words.count { $0.count > 2 && $0.allSatisfy { $0.isLetter || $0 == 0x2C } } >= 2
  }

  func contains(_ literal: StaticString) -> Bool {
    literal.withUTF8Buffer { firstIndex(of: Array($0), from: 0) != nil }
  }
}

extension UInt8 {
  /// The lower-case letter of an upper-case one of ASCII, and a blank for what joins words: `not-found`.
  var folded: UInt8 { self &- 65 < 26 ? self | 32 : self == 0x2D || self == 0x5F ? 0x20 : self }
  var isLetter: Bool { (self | 32) &- 97 < 26 }
  var isDigit: Bool { self &- 48 < 10 }
  var isBlank: Bool { self == 0x20 || self == 0x09 }
}
