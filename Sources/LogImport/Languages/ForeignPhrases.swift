import LogStream

/// What systems and servers print in German, French and Japanese, with the English that all knowledge
/// of failures is written in.
///
/// The same fault is so found in any of these languages. Only messages that decide something are there.
struct ForeignPhrases: Sendable {
  /// One message: literal parts with free text between them.
  struct Phrase {
    var foreign: [[UInt8]] = []
    /// The parts of the English text; a number is that of a free text of the foreign one.
    var english: [Part] = []
  }

  enum Part {
    case literal([UInt8])
    case free(Int)
  }

  private var phrases: [Phrase] = []
  /// The phrases that begin with the same two bytes are one chain: its first one by these bytes, then
  /// the next one of each; -1 ends it.
  private var first = [Int16](repeating: -1, count: 1 << 16)
  private var next: [Int16] = []
  /// The first four bytes of each.
  private var fronts: [UInt32] = []

  /// For lines as they are printed, and for lines within a string of JSON.
  static let plain = ForeignPhrases(isEscaped: false)
  static let escaped = ForeignPhrases(isEscaped: true)

  private static let maxGapLength = 300

  private init(isEscaped: Bool) {
    for language in [Self.german, Self.french, Self.japanese] {
      // A bar ends each message, since some end with blanks.
      let texts = Array(language.utf8).split(separator: UInt8(ascii: "\n"))
      for at in stride(from: 0, to: texts.count - 1, by: 2) {
        phrases.append(
          Phrase(english: texts[at].dropLast(), foreign: texts[at + 1].dropLast(), isEscaped))
      }
    }
    // Of two that begin alike the longer one says more: it comes first in its chain.
    phrases.sort { $0.foreign[0].count < $1.foreign[0].count }
    for (number, phrase) in phrases.enumerated() {
      let key = Int(phrase.foreign[0][0]) << 8 | Int(phrase.foreign[0][1])
      next.append(first[key])
      first[key] = Int16(number)
      fronts.append(phrase.foreign[0].withUnsafeBytes { Self.front(ByteText($0), at: 0) })
    }
  }

  /// The next phrase at or after an offset, and where it ends and its free texts stand.
  func find(
    _ line: ByteText, from start: Int
  ) -> (phrase: Phrase, range: Range<Int>, free: [Range<Int>])? {
    var at = start
    while at + 1 < line.count {
      var number = Int(first[Int(line.byte(at)) << 8 | Int(line.byte(at + 1))])
      while number >= 0 {
        if fronts[number] == Self.front(line, at: at),
          let found = match(phrases[number], line, at: at)
        {
          return (phrases[number], at..<found.end, found.free)
        }
        number = Int(next[number])
      }
      at += 1
    }
    return nil
  }

  @inline(__always)
  private static func front(_ text: ByteText, at: Int) -> UInt32 {
    (0..<4).reduce(0) { $0 << 8 | UInt32(text.byte(at + $1)) }
  }

  private func match(
    _ phrase: Phrase, _ line: ByteText, at start: Int
  ) -> (end: Int, free: [Range<Int>])? {
    var free: [Range<Int>] = []
    var at = start
    for (number, literal) in phrase.foreign.enumerated() {
      let found = literal.withUnsafeBytes { bytes -> Int? in
        if number == 0 { return line.holds(ByteText(bytes), at: at) ? at : nil }
        let last = min(line.count, at + Self.maxGapLength)
        return (at..<max(at, last)).first { line.holds(ByteText(bytes), at: $0) }
      }
      guard let found else { return nil }
      if number > 0 { free.append(at..<found) }
      at = found + literal.count
    }
    return (at, free)
  }
}

extension ForeignPhrases.Phrase {
  /// Reads `{1}` as a free text; the English message has the numbers of the foreign one.
  fileprivate init(english: ArraySlice<UInt8>, foreign: ArraySlice<UInt8>, _ isEscaped: Bool) {
    let (parts, order) = Self.parts(foreign, isEscaped)
    self.foreign = parts
    let (literals, numbers) = Self.parts(english, isEscaped)
    for (literal, number) in zip(literals, numbers + [0]) {
      self.english.append(.literal(literal))
      if let place = order.firstIndex(of: number) { self.english.append(.free(place)) }
    }
  }

  /// The literal parts of a message, and the numbers between them.
  private static func parts(
    _ message: ArraySlice<UInt8>, _ isEscaped: Bool
  ) -> (literals: [[UInt8]], numbers: [UInt8]) {
    var literals: [[UInt8]] = [[]]
    var numbers: [UInt8] = []
    var at = message.startIndex
    while at < message.endIndex {
      let byte = message[at]
      if byte == UInt8(ascii: "{") {
        numbers.append(message[at + 1])
        literals.append([])
        at += 3
        continue
      }
      if isEscaped, byte == UInt8(ascii: "\"") { literals[literals.count - 1].append(0x5C) }
      literals[literals.count - 1].append(byte)
      at += 1
    }
    return (literals, numbers)
  }
}
