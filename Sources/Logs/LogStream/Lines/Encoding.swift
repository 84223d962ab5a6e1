extension ByteText {
  /// The bytes as little-endian UTF-16; a zero completes an odd byte at the end.
  package var utf16Units: [UInt16] {
    stride(from: 0, to: count, by: 2).map { UInt16(byte($0)) | UInt16(byte($0 + 1)) << 8 }
  }

  package var isASCII: Bool { withBytes { $0.reduce(0, |) < 0x80 } }

  /// Whether it is ASCII without a terminal's escape character, as nearly all lines are.
  var isPlainASCII: Bool {
    let other = firstIndex {
      ($0.vector() .>= ByteVector(repeating: 0x80)) .| $0.matches(0x1B)
    } passes: {
      byte($0) >= 0x80 || byte($0) == 0x1B
    }
    return other == nil
  }

  var isUTF8: Bool { withBytes { String(validating: $0, as: UTF8.self) != nil } }
}
