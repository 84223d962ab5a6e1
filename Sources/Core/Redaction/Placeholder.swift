import Basics

/// A pseudonym such as `<password-1>` in a text that was redacted before, as a bundle's files are.
///
/// It is no value: it must reach no file and no command, and its number holds for one bundle only.
package struct Placeholder {
  package let range: Range<Int>
  let kind: SecretKind
  let number: Int

  /// The placeholders of a UTF-8 text, in order.
  package static func all(in bytes: [UInt8]) -> [Placeholder] {
    bytes.indices.lazy.filter { bytes[$0] == UInt8(ascii: "<") }.compactMap { start in
      let digits = bytes.run(from: start + 1, limit: 24) { $0.isLower || $0 == UInt8(ascii: "-") }
      let end = bytes.run(from: digits, limit: 15, while: \.isDigit)
      guard bytes.has("-", at: digits - 1), bytes.has(">", at: end),
        let kind = SecretKind(rawValue: bytes[(start + 1)..<(digits - 1)].lowercased),
        let number = Int(String(decoding: bytes[digits..<end], as: UTF8.self))
      else { return nil }
      return Placeholder(range: start..<(end + 1), kind: kind, number: number)
    }
  }

  package static func occurs(in text: String) -> Bool { !all(in: Array(text.utf8)).isEmpty }

  /// Whether a whole text is the name of an IP address.
  package static func isAddress(_ text: some StringProtocol) -> Bool {
    guard text.utf8.first == UInt8(ascii: "<"), let name = all(in: Array(text.utf8)).first else {
      return false
    }
    return name.kind == .address && name.range.count == text.utf8.count
  }

  /// The names of IP addresses in a text, each with its port.
  package static func addresses(in text: String) -> [String] {
    let bytes = Array(text.utf8)
    return all(in: bytes).filter { name in name.kind == .address }.map(\.range).map { range in
      let port = bytes.run(from: range.upperBound + 1, limit: 5, while: \.isDigit)
      let hasPort = bytes.has(":", at: range.upperBound) && port > range.upperBound + 1
      return bytes[range.lowerBound..<(hasPort ? port : range.upperBound)].lowercased
    }
  }

  /// The text with `(hidden)` for each placeholder, and the placeholders that it had.
  package static func masking(_ text: String) -> (text: String, names: [String]) {
    let bytes = Array(text.utf8)
    let ranges = all(in: bytes).map(\.range)
    let masked = bytes.replacing(ranges: ranges.map { ($0, "(hidden)") })
    return (String(decoding: masked, as: UTF8.self), ranges.map { bytes[$0].lowercased })
  }
}
