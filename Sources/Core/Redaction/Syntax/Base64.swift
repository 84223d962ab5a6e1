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
    text.replacing("+".utf8, with: "-".utf8).replacing("/".utf8, with: "_".utf8)
  }

  private static func standardDigit(_ byte: UInt8) -> UInt8 {
    switch byte {
    case UInt8(ascii: "-"): UInt8(ascii: "+")
    case UInt8(ascii: "_"): UInt8(ascii: "/")
    default: byte
    }
  }
}
