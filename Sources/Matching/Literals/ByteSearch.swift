import Platform

/// Searches for single literals; for many at once there is `LiteralScanner`.
package enum ByteSearch {
  /// The first place of a byte at or after `from`.
  package static func first(_ byte: UInt8, in text: UnsafeRawBufferPointer, from: Int) -> Int? {
    guard from < text.count, let base = text.baseAddress else { return nil }
    return findByte(byte, from: base + from, count: text.count - from).map { $0 - base }
  }

  /// The first place of a literal that lies wholly in `from..<to`; an empty one is at `from`.
  ///
  /// - Complexity: O(length × literal) at worst, in practice one `memchr` over the text.
  package static func first(
    _ literal: [UInt8], in text: UnsafeRawBufferPointer, from: Int, to: Int
  ) -> Int? {
    guard let first = literal.first else { return from <= to ? from : nil }
    guard let base = text.baseAddress, from >= 0, to <= text.count else { return nil }
    var place = from
    while place + literal.count <= to {
      if text[place] != first {
        let room = to - place - literal.count + 1
        guard let found = findByte(first, from: base + place, count: room) else { return nil }
        place = found - base
      }
      if text[place + literal.count - 1] == literal.last,
        bytesEqual(base + place, literal, count: literal.count)
      {
        return place
      }
      place += 1
    }
    return nil
  }

  /// Eight bytes from `place`, zeros for those beyond the end.
  @inline(__always)
  package static func word(_ text: UnsafeRawBufferPointer, _ place: Int) -> UInt64 {
    if place + 8 <= text.count {
      return UInt64(
        littleEndian: text.loadUnaligned(fromByteOffset: place, as: UInt64.self))
    }
    if text.count >= 8 {
      let last = text.loadUnaligned(fromByteOffset: text.count - 8, as: UInt64.self)
      return UInt64(littleEndian: last) >> (8 * (place + 8 - text.count))
    }
    var word: UInt64 = 0
    var shift: UInt64 = 0
    for byte in text[min(place, text.count)...] {
      word |= UInt64(byte) << shift
      shift += 8
    }
    return word
  }
}
