extension DotEnvFile {
  /// A double-quoted text without its escapes; `\$` becomes `$$` so that it is not interpolated.
  static func unescaped(_ bytes: ArraySlice<UInt8>) -> String {
    var output: [UInt8] = []
    var rest = bytes
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "\\"), let escaped = rest.popFirst() else {
        output.append(byte)
        continue
      }
      if let control = controls[escaped] {
        output.append(control)
      } else if escaped == UInt8(ascii: "$") {
        output += [escaped, escaped]
      } else if escaped == UInt8(ascii: "0"), let character = octal(rest.prefix(3)) {
        output += Array(String(character).utf8)
        rest = rest.dropFirst(3)
      } else {
        output += [byte, escaped]
      }
    }
    return String(decoding: output, as: UTF8.self)
  }

  /// The byte for each escape character.
  private static let controls: [UInt8: UInt8] = [
    UInt8(ascii: "a"): 7, UInt8(ascii: "b"): 8, UInt8(ascii: "t"): 9, UInt8(ascii: "n"): 10,
    UInt8(ascii: "v"): 11, UInt8(ascii: "f"): 12, UInt8(ascii: "r"): 13,
    UInt8(ascii: "\""): UInt8(ascii: "\""), UInt8(ascii: "\\"): UInt8(ascii: "\\"),
  ]

  /// The character of three octal digits, as in `\0101`.
  private static func octal(_ digits: ArraySlice<UInt8>) -> Character? {
    guard digits.count == 3,
      let number = UInt8(String(decoding: digits, as: UTF8.self), radix: 8)
    else { return nil }
    return Character(Unicode.Scalar(number))
  }
}
