import LogStream

/// Searches for single literals; for many at once there is `LiteralScanner`.
package enum ByteSearch {
  /// The first offset of a literal that lies wholly in `from..<to`; an empty one is at `from`.
  package static func first(
    _ literal: [UInt8], in text: UnsafeRawBufferPointer, from: Int, to: Int
  ) -> Int? {
    literal.withUnsafeBytes {
      ByteText(text)[0..<max(0, to)].firstIndex(of: ByteText($0), from: from)
    }
  }

  /// Eight bytes from `offset`, zeros for those beyond the end.
  @inline(__always)
  package static func word(_ text: UnsafeRawBufferPointer, _ offset: Int) -> UInt64 {
    if offset + 8 <= text.count {
      return UInt64(
        littleEndian: text.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }
    if text.count >= 8 {
      let last = text.loadUnaligned(fromByteOffset: text.count - 8, as: UInt64.self)
      return UInt64(littleEndian: last) >> (8 * (offset + 8 - text.count))
    }
    var word: UInt64 = 0
    var shift: UInt64 = 0
    for byte in text[min(offset, text.count)...] {
      word |= UInt64(byte) << shift
      shift += 8
    }
    return word
  }
}
