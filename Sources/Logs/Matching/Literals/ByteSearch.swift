/// Reads the words that searches and hashes compare.
package enum ByteSearch {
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
