import Basics
import Essentials

/// Base64 in both alphabets of RFC 4648, and without padding, on top of Foundation's coder.
enum Base64 {
  /// The decoded bytes, also of a text that is cut; nil where it is no base64.
  static func decode(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    let digits = text.prefix { $0 != UInt8(ascii: "=") }.map(standardDigit)
    // Foundation takes whole groups only. `A` is six zero bits, which are dropped again.
    let filler = repeatElement(UInt8(ascii: "A"), count: (4 - digits.count % 4) % 4)
    return Data(base64Encoded: Data(digits + filler)).map { Array($0.prefix(digits.count * 3 / 4)) }
  }

  /// Whether the first groups decode to ASCII, as those of hardly any path or id do.
  static func beginsWithASCII(_ text: ArraySlice<UInt8>) -> Bool {
    // The top bits of three bytes lie in the first three digits of their group.
    (0..<min(text.count, 12)).allSatisfy { offset in
      value(of: text[text.startIndex + offset]) & (0x20 >> (offset % 4 * 2)) == 0
    }
  }

  /// The characters that stand for `secret` wherever it begins inside a longer encoded text.
  ///
  /// A text begins at one of three phases of a group; the characters at both ends that also depend
  /// on its neighbours are left out.
  static func cores(of secret: [UInt8]) -> [[UInt8]] {
    (0..<3).map { phase in
      let shifted = Array(repeating: UInt8(0), count: phase) + secret
      let whole = Data(shifted).base64EncodedString().utf8
      let lead = (phase * 8 + 5) / 6
      return Array(whole.prefix(shifted.count * 8 / 6).dropFirst(lead))
    }
  }

  /// The same characters in the alphabet for URLs.
  static func urlSafe(_ text: [UInt8]) -> [UInt8] {
    text.map { digit in
      digit.isOne(of: "+") ? UInt8(ascii: "-") : digit.isOne(of: "/") ? UInt8(ascii: "_") : digit
    }
  }

  private static func value(of digit: UInt8) -> UInt8 {
    if digit.isUpper { return digit - UInt8(ascii: "A") }
    if digit.isLower { return digit - UInt8(ascii: "a") + 26 }
    return digit.isDigit ? digit - UInt8(ascii: "0") + 52 : digit.isOne(of: "+-") ? 62 : 63
  }

  private static func standardDigit(_ byte: UInt8) -> UInt8 {
    switch byte {
    case UInt8(ascii: "-"): UInt8(ascii: "+")
    case UInt8(ascii: "_"): UInt8(ascii: "/")
    default: byte
    }
  }
}
