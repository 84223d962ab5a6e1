import Basics

/// The values of a parsed document, each with the keys and the neighbours that may mark it as a secret.
///
/// The rules know a setting by its notation, such as `"password":"…"` or `"--token","…"`. So the
/// values are also spelt out in passages, which are only read; a secret is always a part of one value.
package struct KeyedValues {
  private struct Value {
    let bytes: [UInt8]
    let isNumber: Bool
    /// Whether its key path makes it a secret, as `Jwt.Key` does.
    let isSecret: Bool
    /// Its spelling in its passage, without the quotes.
    let range: Range<Int>

    var hasEscapes: Bool { range.count != bytes.count }
  }

  /// Neighbouring keys and values, and the indices of those values.
  private typealias Passage = (text: [UInt8], values: Range<Int>)

  private var values: [Value] = []
  private var passages: [Passage] = []
  private var text: [UInt8] = []

  package init() {}

  /// The bytes of each value, in the order in which they were added.
  var all: [[UInt8]] { values.map(\.bytes) }

  /// Adds what may mark a later value and is never replaced: a key, a bracket or a line break.
  package mutating func add(context: some Sequence<UInt8>) { text += context }

  package mutating func add(number bytes: [UInt8]) {
    let range = text.count..<(text.count + bytes.count)
    values.append(Value(bytes: bytes, isNumber: true, isSecret: false, range: range))
    text += bytes
  }

  /// Adds a key that is data, such as an address; it still names its value.
  package mutating func add(key bytes: [UInt8]) { addString(bytes, isSecret: false) }

  package mutating func add(string bytes: [UInt8], isSecret: Bool) {
    addString(bytes, isSecret: isSecret)
    // A text may be cut off where a secret would begin, and says nothing about the next value.
    let isText =
      bytes.last?.isOne(of: ":=[{( ") == true
      || bytes.contains { byte in byte.isQuote || Self.escapeLetter(of: byte) != nil }
    guard isText else { return }
    passages.append(openPassage)
    text = []
  }

  private var openPassage: Passage {
    (text, (passages.last?.values.upperBound ?? 0)..<values.count)
  }

  private mutating func addString(_ bytes: [UInt8], isSecret: Bool) {
    text.append(UInt8(ascii: "\""))
    let start = text.count
    for byte in bytes {
      let letter = Self.escapeLetter(of: byte)
      if letter != nil { text.append(UInt8(ascii: "\\")) }
      text.append(letter ?? byte)
    }
    values.append(
      Value(bytes: bytes, isNumber: false, isSecret: isSecret, range: start..<text.count))
    text.append(UInt8(ascii: "\""))
  }

  private static func escapeLetter(of byte: UInt8) -> UInt8? {
    switch byte {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"): byte
    case 0x0a: UInt8(ascii: "n")
    case 0x0d: UInt8(ascii: "r")
    case 0x09: UInt8(ascii: "t")
    default: nil
    }
  }

  /// The secrets that `scan` finds in each value, in their order.
  func matches(scan: ([UInt8]) -> [Redactor.Match]) -> [[Redactor.Match]] {
    var inContext = [[Redactor.Match]](repeating: [], count: values.count)
    for passage in passages + [openPassage] where !passage.values.isEmpty {
      let own = Array(values[passage.values])
      let scalars = ScalarRanges(own.map(\.range), secrets: own.filter(\.isSecret).map(\.range))
      for match in scalars.matches(in: passage.text, scan: scan) {
        let first = own.insertionIndex { value in value.range.upperBound <= match.range.lowerBound }
        for index in own.indices[first...] {
          guard own[index].range.lowerBound < match.range.upperBound else { break }
          inContext[passage.values.lowerBound + index].append(match)
        }
      }
    }
    return zip(values, inContext).map { value, found in
      // Behind escapes, a text may hold a document or a log of its own.
      Redactor.merged(
        Self.parts(of: value, at: found) + (value.hasEscapes ? scan(value.bytes) : []))
    }
  }

  /// The parts of a value that some matches in its passage cover; a number is hidden only as a whole.
  private static func parts(of value: Value, at matches: [Redactor.Match]) -> [Redactor.Match] {
    guard !matches.isEmpty else { return [] }
    var ends: [Int] = []
    for byte in value.bytes {
      ends.append((ends.last ?? value.range.lowerBound) + (escapeLetter(of: byte) == nil ? 1 : 2))
    }
    return matches.compactMap { match -> Redactor.Match? in
      let first = ends.insertionIndex { end in end <= match.range.lowerBound }
      let last = ends.insertionIndex { end in end < match.range.upperBound }
      let part = first..<min(last + 1, value.bytes.count)
      guard !part.isEmpty, !value.isNumber || part == value.bytes.indices else { return nil }
      // Any other match is the encoded or shortened form of a known secret, which names it.
      let isWritten = match.secret.count == match.range.count && part.count < match.range.count
      return (part, isWritten ? value.bytes[part] : match.secret, match.kind)
    }
  }
}
