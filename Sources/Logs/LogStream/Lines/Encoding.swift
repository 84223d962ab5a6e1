extension ByteText {
  /// The bytes as little-endian UTF-16; a zero completes an odd byte at the end.
  package var utf16Units: [UInt16] {
    stride(from: 0, to: count, by: 2).map { UInt16(byte($0)) | UInt16(byte($0 + 1)) << 8 }
  }

  package var isASCII: Bool { withBytes { $0.reduce(0, |) < 0x80 } }

  /// Whether it is ASCII without a control character but tabs, as nearly all lines are.
  var isPlainASCII: Bool {
    let other = firstIndex {
      // As signed numbers, the bytes beyond ASCII are below the blank too.
      ($0.loadUnaligned(as: SIMD16<Int8>.self) .< SIMD16<Int8>(repeating: 0x20))
        .& .!$0.matches(0x09)
    } passes: {
      Int8(truncatingIfNeeded: byte($0)) < 0x20 && byte($0) != 0x09
    }
    return other == nil
  }

  var isUTF8: Bool { withBytes { String(validating: $0, as: UTF8.self) != nil } }
}
