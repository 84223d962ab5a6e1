#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// Base64 of RFC 4648, both alphabets, with or without padding.
package enum Base64 {
  /// The decoded bytes; nil where the text is no base64.
  static func decode(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    var result: [UInt8] = []
    result.reserveCapacity(text.count * 3 / 4)
    var bits: UInt32 = 0
    var count = 0
    for byte in text {
      if byte == UInt8(ascii: "=") { break }
      guard let value = value(byte) else { return nil }
      bits = bits << 6 | value
      count += 6
      if count >= 8 {
        count -= 8
        result.append(UInt8(truncatingIfNeeded: bits >> UInt32(count)))
      }
    }
    return result
  }

  /// The characters that stand for `secret` wherever it begins inside a longer encoded text.
  ///
  /// A text begins at one of three phases of a group; the characters at both ends that also depend
  /// on its neighbours are left out.
  package static func cores(of secret: [UInt8]) -> [[UInt8]] {
    (0..<3).map { phase in
      let shifted = Array(repeating: UInt8(0), count: phase) + secret
      let whole = Data(shifted).base64EncodedString().utf8
      let lead = (phase * 8 + 5) / 6
      return Array(whole.prefix(shifted.count * 8 / 6).dropFirst(lead))
    }
  }

  /// The same characters in the alphabet for URLs.
  package static func urlSafe(_ text: [UInt8]) -> [UInt8] {
    text.map {
      $0 == UInt8(ascii: "+") ? UInt8(ascii: "-") : $0 == UInt8(ascii: "/") ? UInt8(ascii: "_") : $0
    }
  }

  private static func value(_ byte: UInt8) -> UInt32? {
    switch byte {
    case 0x41...0x5a: UInt32(byte - 0x41)
    case 0x61...0x7a: UInt32(byte - 0x61) + 26
    case 0x30...0x39: UInt32(byte - 0x30) + 52
    case UInt8(ascii: "+"), UInt8(ascii: "-"): 62
    case UInt8(ascii: "/"), UInt8(ascii: "_"): 63
    default: nil
    }
  }
}
