import Basics
import BuiltInPatterns

/// E-mail addresses in any script, also where their letters are escaped: `jörg@bücher.de`.
///
/// Node names, package versions, `git@github.com` and `logo@2x.png` are none.
enum EmailAddresses {
  /// A letter, digit or mark beyond ASCII, and the end of its spelling.
  private struct Letter {
    let end: Int
    /// Whether its script has no blanks between words, so that it may belong to the sentence.
    var isUnspaced = false
  }

  private static let otherEndings = Set(BuiltInPatterns.words("addresses/other-endings"))
  private static let programUsers = Set(BuiltInPatterns.words("addresses/program-users"))
  /// The bytes of each side of the `@`; an escaped letter takes up to twelve.
  private static let maxSide = 384

  /// The address around an `@`.
  static func span(in bytes: [UInt8], around sign: Int) -> SecretSpan? {
    let labels = bytes[(sign + 1)..<domainEnd(in: bytes, from: sign + 1)]
      .split(separator: UInt8(ascii: "."))
    guard labels.count >= 2, let first = labels.first, let last = labels.last,
      first.contains(where: { byte in byte.isLetter || byte >= 0x80 }),
      let end = endOfTopLevel(last, in: bytes),
      !otherEndings.contains(bytes[last.startIndex..<end].lowercased)
    else { return nil }
    let start = mailboxStart(in: bytes, before: sign)
    guard start < sign, !bytes.has("//", at: start - 2), !bytes.has("/:", at: start - 2),
      !programUsers.contains(String(decoding: bytes[start..<sign], as: UTF8.self))
    else { return nil }
    return SecretSpan(range: start..<end, kind: .email)
  }

  private static func domainEnd(in bytes: [UInt8], from start: Int) -> Int {
    var end = start
    while end - start < maxSide {
      if bytes.at(end).isAlphanumeric || bytes.at(end).isOne(of: ".-") {
        end += 1
      } else if let letter = letter(in: bytes, at: end) {
        // In `a@b.cn登录失败`, the sentence goes on.
        if letter.isUnspaced, bytes[end - 1].isLetter,
          bytes[start..<end].dropFirst().contains(0x2e),
          bytes[start..<end].allSatisfy({ byte in byte.isNameByte })
        {
          break
        }
        end = letter.end
      } else {
        break
      }
    }
    return end
  }

  /// The end of the last label, if that can be a top-level domain: `de`, `рф`, `xn--p1ai`.
  private static func endOfTopLevel(_ label: ArraySlice<UInt8>, in bytes: [UInt8]) -> Int? {
    if bytes.has("xn--", at: label.startIndex) || letter(in: bytes, at: label.startIndex) != nil {
      return label.endIndex
    }
    let end = bytes.run(from: label.startIndex, limit: label.count, while: \.isLetter)
    let isWhole = end == label.endIndex || letter(in: bytes, at: end) != nil
    return isWhole && end - label.startIndex >= 2 ? end : nil
  }

  /// Escapes can only be read forwards, so this begins where none can be open.
  private static func mailboxStart(in bytes: [UInt8], before sign: Int) -> Int {
    var index = bytes.run(before: sign, limit: maxSide) { byte in
      byte.isTokenByte || byte.isOne(of: ".+%\\") || byte >= 0x80
    }
    var (start, plainStart): (Int?, Int?) = (nil, nil)
    while index < sign {
      if let letter = letter(in: bytes, at: index) {
        start = start ?? index
        index = letter.end
        plainStart = letter.isUnspaced ? index : nil
      } else if let other = scalar(in: bytes, at: index) {
        (start, plainStart, index) = (nil, nil, other.end)
      } else {
        if bytes[index].isBackslash { (start, plainStart) = (nil, nil) }
        if bytes[index].isAlphanumeric { start = start ?? index }
        index += 1
      }
    }
    // In `无法发送给jane@b.cn`, the sentence ends where the name begins.
    if let plainStart, bytes.at(plainStart).isAlphanumeric, sign - plainStart >= 3 {
      return plainStart
    }
    return start ?? sign
  }

  private static func letter(in bytes: [UInt8], at index: Int) -> Letter? {
    guard let (value, end) = scalar(in: bytes, at: index) else { return nil }
    // Half of a pair of surrogates, or a byte of another encoding.
    guard let scalar = Unicode.Scalar(value), value != replacement else { return Letter(end: end) }
    let properties = scalar.properties
    guard properties.isXIDContinue || properties.isJoinControl else { return nil }
    let isKana = (0x3040...0x30ff).contains(value)
    let isThai = (0x0e00...0x0eff).contains(value)
    return Letter(end: end, isUnspaced: properties.isIdeographic || isKana || isThai)
  }

  private static let replacement: UInt32 = 0xfffd

  /// The character beyond ASCII at an index: in UTF-8, as `\u00f6`, or byte by byte as `\xc3` or `%C3`.
  private static func scalar(in bytes: [UInt8], at index: Int) -> (value: UInt32, end: Int)? {
    let mark = bytes.run(from: index, limit: 4, while: \.isBackslash)
    if mark > index, bytes.at(mark) == UInt8(ascii: "u") {
      let value = hexNumber(in: bytes, at: mark + 1, digits: 4)
      return value.flatMap { value in value < 0x80 ? nil : (value, mark + 5) }
    }
    guard let (lead, next) = highByte(in: bytes, at: index) else { return nil }
    let length = (~lead).leadingZeroBitCount
    guard (2...4).contains(length) else { return (replacement, next) }
    var (value, end) = (UInt32(lead & (0x7f >> length)), next)
    for _ in 1..<length {
      guard let (byte, after) = highByte(in: bytes, at: end), byte < 0xc0 else {
        return (replacement, next)
      }
      (value, end) = (value << 6 | UInt32(byte & 0x3f), after)
    }
    return (value, end)
  }

  private static func highByte(in bytes: [UInt8], at index: Int) -> (byte: UInt8, end: Int)? {
    if bytes.at(index) >= 0x80 { return (bytes[index], index + 1) }
    let mark = bytes.run(from: index, limit: 4, while: \.isBackslash)
    guard bytes.at(mark) == (mark > index ? UInt8(ascii: "x") : UInt8(ascii: "%")),
      let value = hexNumber(in: bytes, at: mark + 1, digits: 2), value >= 0x80
    else { return nil }
    return (UInt8(truncatingIfNeeded: value), mark + 3)
  }

  private static func hexNumber(in bytes: [UInt8], at start: Int, digits: Int) -> UInt32? {
    let end = bytes.run(from: start, limit: digits, while: \.isHexDigit)
    return end - start == digits ? UInt32(bytes[start..<end].lowercased, radix: 16) : nil
  }
}
