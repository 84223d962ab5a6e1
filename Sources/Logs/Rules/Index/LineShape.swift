import Basics
import LogStream

/// A text apart from its values: all digits are equal, and so are all ids of one length.
///
/// Texts of one shape have the same length, and every other byte at the same offset.
struct LineShape {
  /// Never 0.
  private(set) var hash: UInt64 = 0
  private(set) var hasIDs: Bool = false

  /// The length of a short container id, and of the last group of a UUID.
  private static let minIDLength = 12

  /// An id that has one of the `namedIDs` counts like any other word.
  init(of text: ByteText, namedIDs: [[UInt8]]) {
    var start = 0
    while let id = Self.nextID(in: text, from: start, namedIDs: namedIDs) {
      add(text[start..<id.lowerBound])
      add(UInt64(id.count), UInt64(text.byte(id.upperBound - Self.minIDLength - 1) == 0x2D ? 1 : 0))
      (start, hasIDs) = (id.upperBound, true)
    }
    add(text.dropping(start))
    hash |= 1
  }

  /// Lends the text that stands for all of its shape, with a zero for each digit and in each id.
  static func withZeros(
    in text: ByteText, namedIDs: [[UInt8]], _ body: (UnsafeRawBufferPointer) -> Void
  ) {
    withUnsafeTemporaryAllocation(byteCount: text.count, alignment: 1) { copy in
      guard let target = copy.baseAddress else { return }
      text.withBytes { bytes in
        guard bytes.count >= 16, let source = bytes.baseAddress else {
          return copy.copyBytes(from: bytes.lazy.map(\.zeroIfDigit))
        }
        for next in stride(from: 0, to: bytes.count, by: 16) {
          let offset = min(next, bytes.count &- 16)
          let zeroed = source.vector(at: offset).withZerosForDigits
          target.storeBytes(of: zeroed, toByteOffset: offset, as: ByteVector.self)
        }
      }
      var start = 0
      while let id = nextID(in: text, from: start, namedIDs: namedIDs) {
        for offset in id where text[offset] != 0x2D { copy[offset] = 0x30 }
        start = id.upperBound
      }
      body(UnsafeRawBufferPointer(start: target, count: text.count))
    }
  }

  /// The words of a literal that may be a part of an id, such as `3f2a9c`.
  static func namedIDs(in literal: [UInt8]) -> [[UInt8]] {
    guard literal.contains(where: \.isDigit) else { return [] }
    let words = literal.split { byte in !byte.isAlphanumeric }.filter { word in
      word.count >= 4 && word.allSatisfy(\.isHexDigit) && word.contains(where: \.isDigit)
        && word.contains(where: \.isLetter)
    }
    return words.map { word in word.map(\.folded) }
  }

  /// The next UUID, or word of at least twelve hexadecimal digits that are not all letters.
  @inline(__always)
  private static func nextID(in text: ByteText, from start: Int, namedIDs: [[UInt8]]) -> Range<Int>?
  {
    var found: Range<Int>?
    _ = text.firstIndex(from: start, reach: minIDLength - 1) { bytes in
      // Each of the first four groups of a UUID has a dash at one of these offsets.
      bytes.vector().isHexDigit .& bytes.vector(at: 4).isHexDigit
        .& bytes.vector(at: 8).isHexDigit .& bytes.vector(at: 11).isHexDigit
    } passes: { offset in
      guard !text.byte(offset &- 1).isAlphanumeric else { return false }
      found = id(withLastWordAt: offset, in: text, from: start, namedIDs: namedIDs)
      return found != nil
    }
    return found
  }

  private static func id(
    withLastWordAt word: Int, in text: ByteText, from start: Int, namedIDs: [[UInt8]]
  ) -> Range<Int>? {
    let afterWord = text.firstIndex(from: word) { bytes in
      .!bytes.vector().isHexDigit
    } passes: { offset in
      !text.byte(offset).isHexDigit || text.byte(offset).isUpper
    }
    let end = afterWord ?? text.count
    guard end - word >= minIDLength, !text.byte(end).isAlphanumeric,
      text.end(from: word, while: \.isLetter) < end
    else { return nil }
    let first = word - 24
    let isUUID =
      end - word == minIDLength && first >= start && !text.byte(first - 1).isAlphanumeric
      && isFrontOfUUID(text[first..<word])
    let id = (isUUID ? first : word)..<end
    let isNamed = namedIDs.contains { part in
      part.withByteText { part in text[id].firstIndex(of: part) != nil }
    }
    return isNamed ? nil : id
  }

  /// Whether 24 bytes are the first four groups of a UUID, each with its dash.
  private static func isFrontOfUUID(_ text: ByteText) -> Bool {
    let dashes: UInt64 = 1 << 8 | 1 << 13 | 1 << 18 | 1 << 23
    return text.withBytes { bytes in
      guard bytes.count == 24, let start = bytes.baseAddress else { return false }
      let digits = start.vector().isHexDigit.bits | start.vector(at: 8).isHexDigit.bits << 8
      return start.matches(0x2D, at: 8).bits << 8 == dashes && digits | dashes == 1 << 24 - 1
    }
  }

  @inline(__always)
  private mutating func add(_ text: ByteText) {
    hash &+= UInt64(text.count)
    text.withBytes { bytes in
      guard bytes.count >= 16, let source = bytes.baseAddress else {
        var vector = ByteVector()
        for offset in bytes.indices { vector[offset] = bytes[offset] }
        return add(vector)
      }
      for next in stride(from: 0, to: bytes.count, by: 16) {
        add(source.vector(at: min(next, bytes.count &- 16)))
      }
    }
  }

  @inline(__always)
  private mutating func add(_ bytes: ByteVector) {
    let (low, high) = unsafeBitCast(bytes.withZerosForDigits, to: (UInt64, UInt64).self)
    add(low, high)
  }

  @inline(__always)
  private mutating func add(_ low: UInt64, _ high: UInt64) {
    let product = (low ^ hash ^ 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(
      by: high ^ 0xD6E8_FEB8_8659_FD93)
    hash = (product.high ^ product.low) &+ hash
  }
}

extension UInt8 {
  /// The byte as it counts in a shape.
  var zeroIfDigit: UInt8 { isDigit ? 0x30 : self }
}

extension ByteVector {
  @inline(__always)
  private var isDigit: ByteMask {
    (self &- ByteVector(repeating: 0x30)) .< ByteVector(repeating: 10)
  }

  /// Ids are written with small letters.
  @inline(__always)
  fileprivate var isHexDigit: ByteMask {
    isDigit .| ((self &- ByteVector(repeating: 0x61)) .< ByteVector(repeating: 6))
  }

  @inline(__always)
  fileprivate var withZerosForDigits: ByteVector {
    replacing(with: ByteVector(repeating: 0x30), where: isDigit)
  }
}
