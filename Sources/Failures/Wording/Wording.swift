/// Words that a program writes, with places for what varies: `open {path}: permission denied`.
///
/// Upper and lower case are the same. A place takes any text within the line; `{{` and `}}` are
/// braces. What stands in the place `{cause}` decides more than the words around it. A place whose
/// name is in capitals, `{VARIABLE}`, takes only such names. A dot after the last place is the end
/// of the sentence, so `for: {host}.` takes all of `10.0.0.5`.
struct Wording {
  /// A wording in a line.
  struct Match {
    var range: Range<Int>
    /// What stood in the named places, in their order.
    var values: [(name: String, text: String)]
  }

  /// The literal parts in lower case, in their order; none is empty.
  let parts: [[UInt8]]
  /// The names of the places before each part and behind the last; nil where there is none, empty
  /// for one without a name.
  let places: [String?]
  /// How many letters and digits its literal parts have: the more, the surer is a match.
  let weight: Int

  /// Whether the words only lead up to the reason.
  var leavesReason: Bool { places.contains("cause") }

  /// The longest text that one place takes.
  private static let maxValueLength = 400

  private static let open = UInt8(ascii: "{")
  private static let close = UInt8(ascii: "}")
  fileprivate static let dot = UInt8(ascii: ".")

  /// Nil for a template without a literal, or with braces that do not fit.
  init?(_ template: String) {
    var parts: [[UInt8]] = []
    var places: [String?] = [nil]
    var literal: [UInt8] = []
    let bytes = template.utf8.map(\.folded)
    var at = 0
    while at < bytes.count {
      let start = at
      while at < bytes.count, bytes[at] != Self.open, bytes[at] != Self.close { at += 1 }
      if start < at { literal += bytes[start..<at] }
      guard at < bytes.count else { break }
      if at + 1 < bytes.count, bytes[at + 1] == bytes[at] {
        literal.append(bytes[at])
        at += 2
        continue
      }
      guard bytes[at] == Self.open, let close = bytes[at...].firstIndex(of: Self.close) else {
        return nil
      }
      if !literal.isEmpty {
        parts.append(literal)
        places.append(nil)
        literal = []
      }
      // As written: capitals mean something in a name.
      let name = template.utf8.dropFirst(at + 1).prefix(close - at - 1)
      places[places.count - 1] = String(decoding: name, as: UTF8.self)
      at = close + 1
    }
    if !literal.isEmpty {
      parts.append(literal)
      places.append(nil)
    }
    weight = parts.reduce(0) { $0 + $1.count { $0.isLetter || $0.isDigit } }
    guard weight > 0 else { return nil }
    self.parts = parts
    self.places = places
  }

  private static func fits(_ text: String, _ name: String) -> Bool {
    guard name.allSatisfy({ $0.isUppercase || $0 == "_" }) else { return true }
    return text.contains(where: \.isUppercase)
      && text.allSatisfy { $0.isUppercase || $0.isNumber || "_$".contains($0) }
  }

  /// Where it stands in a line; nil where it does not.
  func match(in text: FoldedText) -> Match? {
    var start: Int?
    var at = 0
    var values: [(name: String, text: String)] = []
    for (number, part) in parts.enumerated() {
      let isFullStop = part == [Self.dot] && number == parts.count - 1 && places[parts.count] == nil
      let found = isFullStop ? text.fullStop(from: at) : text.firstIndex(of: part, from: at)
      guard let place = found else { return nil }
      if start != nil, place - at > Self.maxValueLength { return nil }
      if let name = places[number], !name.isEmpty {
        let range = number == 0 ? text.word(before: place) : at..<place
        values.append((name, text.text(range)))
      }
      start = start ?? place
      at = place + part.count
    }
    if let name = places[parts.count], !name.isEmpty {
      values.append((name, text.text(text.word(from: at))))
    }
    guard values.allSatisfy({ Self.fits($0.text, $0.name) }) else { return nil }
    return Match(range: (start ?? 0)..<at, values: values)
  }
}

extension FoldedText {
  /// The index of the dot that ends the sentence, skipping those in hosts, versions and paths.
  ///
  /// Falls back to the last dot where the line was cut off before the end of the sentence.
  fileprivate func fullStop(from start: Int) -> Int? {
    let dots = folded.indices.dropFirst(start).filter { folded[$0] == Wording.dot }
    return dots.first { index in
      guard index + 1 < folded.count else { return true }
      let next = folded[index + 1]
      return !next.isLetter && !next.isDigit && !"_-/.".utf8.contains(next)
    } ?? dots.last
  }

  /// The word that ends before a place.
  fileprivate func word(before end: Int) -> Range<Int> {
    var last = end
    while last > 0, !isWord(original[last - 1]) { last -= 1 }
    var first = last
    while first > 0, isWord(original[first - 1]) { first -= 1 }
    return first..<last
  }

  /// The word that begins at or behind a place.
  fileprivate func word(from start: Int) -> Range<Int> {
    var first = start
    while first < original.count, !isWord(original[first]) { first += 1 }
    var last = first
    while last < original.count, isWord(original[last]) { last += 1 }
    return first..<last
  }

  private func isWord(_ byte: UInt8) -> Bool {
    !byte.isBlank && !"\"'`,;()[]{}<>".utf8.contains(byte)
  }
}
