public import Platform

/// Bytes of the input, borrowed for the duration of one call.
///
/// Every access is bounds-checked, but the lifetime is not: nothing may keep a `ByteText` after the
/// call that passed it. `string` makes a copy.
@usableFromInline
package struct ByteText {
  /// The first byte; a buffer pointer would cost a nil check and a subtraction at each access.
  @usableFromInline let start: UnsafeRawPointer
  @usableFromInline package let count: Int

  /// Borrows a buffer; the caller keeps it alive while the text is used.
  @inlinable
  package init(_ bytes: UnsafeRawBufferPointer) {
    self.init(bytes.baseAddress ?? UnsafeRawPointer(("" as StaticString).utf8Start), bytes.count)
  }

  @inlinable
  init(_ start: UnsafeRawPointer, _ count: Int) { (self.start, self.count) = (start, count) }

  @inlinable package var isEmpty: Bool { count == 0 }

  /// The byte at a 0-based offset; traps outside the bounds, in release builds too.
  @inlinable
  package subscript(offset: Int) -> UInt8 {
    precondition(UInt(bitPattern: offset) < UInt(bitPattern: count))
    return start.load(fromByteOffset: offset, as: UInt8.self)
  }

  /// A part of the text; the range is clamped to the bounds.
  @inlinable @inline(__always)
  package subscript(range: Range<Int>) -> ByteText {
    let end = min(max(0, range.upperBound), count)
    let first = min(max(0, range.lowerBound), end)
    return ByteText(start + first, end &- first)
  }

  /// The range of a slice of this text; nil for any other text.
  @inlinable
  package func range(of part: ByteText) -> Range<Int>? {
    let offset = part.start - start
    guard offset >= 0, offset <= count - part.count else { return nil }
    return offset..<(offset + part.count)
  }

  /// Calls `body` with the bytes, for code that needs whole words at a time.
  @inlinable
  package func withBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
    body(UnsafeRawBufferPointer(start: start, count: count))
  }

  /// A copy of the bytes.
  package var array: [UInt8] { withBytes { Array($0) } }

  /// A copy as text; bytes that are not UTF-8 become U+FFFD.
  package var string: String { withBytes { String(decoding: $0, as: UTF8.self) } }

  /// A copy of at most `limit` bytes as text.
  package func string(limit: Int) -> String { self[0..<limit].string }
}

extension ByteText {
  /// The byte at a 0-based offset, or 0 outside the bounds, so that parsers can look ahead freely.
  @inlinable @inline(__always)
  package func byte(_ offset: Int) -> UInt8 {
    UInt(bitPattern: offset) < UInt(bitPattern: count)
      ? start.load(fromByteOffset: offset, as: UInt8.self) : 0
  }

  /// Eight bytes from an offset, the first lowest; nil where there are fewer.
  @inlinable @inline(__always)
  package func word(_ offset: Int) -> UInt64? {
    guard offset >= 0, count &- offset >= 8 else { return nil }
    return UInt64(littleEndian: start.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
  }

  /// The first offset at or after `first` that holds `byte`.
  @inlinable
  package func firstIndex(of byte: UInt8, from first: Int = 0) -> Int? {
    guard first >= 0, first < count else { return nil }
    return findByte(byte, from: start + first, count: count &- first).map { $0 - start }
  }

  /// The last offset that holds `byte`.
  package func lastIndex(of byte: UInt8) -> Int? {
    (0..<count).last { self[$0] == byte }
  }

  /// Whether the text holds `prefix` (ASCII) at an offset.
  @inlinable @inline(__always)
  package func hasPrefix(_ prefix: StaticString, at offset: Int = 0) -> Bool {
    let length = prefix.utf8CodeUnitCount
    guard offset >= 0, count &- offset >= length else { return false }
    // Comparing the first byte avoids most calls.
    if length > 0, byte(offset) != prefix.utf8Start.pointee { return false }
    return bytesEqual(start + offset, prefix.utf8Start, count: length)
  }

  /// The first offset of `needle` (ASCII, not empty) at or after `start`.
  @inlinable
  package func firstIndex(of needle: StaticString, from start: Int = 0) -> Int? {
    firstIndex(of: ByteText(needle.utf8Start, needle.utf8CodeUnitCount), from: start)
  }

  @inlinable
  package func contains(_ needle: StaticString) -> Bool {
    firstIndex(of: needle) != nil
  }

  package func hasSuffix(_ suffix: StaticString) -> Bool {
    hasPrefix(suffix, at: count - suffix.utf8CodeUnitCount)
  }

  /// Whether another text occurs at an offset.
  @inlinable
  package func holds(_ other: ByteText, at offset: Int) -> Bool {
    offset >= 0 && count &- offset >= other.count
      && bytesEqual(start + offset, other.start, count: other.count)
  }

  /// Below zero if the text comes before another one in byte order, zero if they are equal.
  package func compare(to other: ByteText) -> Int {
    let order = compareBytes(start, other.start, count: min(count, other.count))
    return order == 0 ? count - other.count : order
  }

  /// Whether both texts hold the same bytes.
  @inlinable
  package func equals(_ other: ByteText) -> Bool {
    count == other.count && holds(other, at: 0)
  }

  /// Whether the text is `other` (ASCII) and nothing more.
  @inlinable @inline(__always)
  package func equals(_ other: StaticString) -> Bool {
    count == other.utf8CodeUnitCount && hasPrefix(other)
  }

  /// The text after its first `length` bytes.
  @inlinable
  package func dropping(_ length: Int) -> ByteText {
    self[min(max(0, length), count)..<count]
  }

  /// The text without its last byte, if that is `last`.
  @inline(__always)
  func dropping(last: Unicode.Scalar) -> ByteText {
    count > 0 && byte(count &- 1) == UInt8(ascii: last) ? ByteText(start, count &- 1) : self
  }

  /// The first offset at or after `start` that is neither a blank nor a tab.
  package func skippingBlanks(from start: Int) -> Int {
    end(from: start) { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
  }

  /// The first offset at or after `start` whose byte does not pass a test.
  @inlinable @inline(__always)
  package func end(from start: Int, while passes: (UInt8) -> Bool) -> Int {
    var at = start
    while at < count, passes(byte(at)) { at += 1 }
    return at
  }

  /// The text before the first occurrence of an ASCII character, or all of it.
  @inlinable package func prefix(before mark: Unicode.Scalar) -> ByteText {
    self[0..<(firstIndex(of: UInt8(ascii: mark)) ?? count)]
  }

  @inlinable package func count(of mark: Unicode.Scalar) -> Int {
    (0..<count).count { byte($0) == UInt8(ascii: mark) }
  }

  @inlinable package var firstLine: ByteText { prefix(before: "\n") }

  /// The line of a record that has its message: the first, or the one below .NET's `info: Name[1]`.
  package var mainLine: ByteText {
    let first = firstLine
    guard first.count < count, hasPrefix(": ", at: 4), first.hasSuffix("]") else { return first }
    return dropping(first.count + 1).firstLine
  }
}

extension String {
  /// Lends the bytes of the text.
  package func withByteText<Result>(_ body: (ByteText) -> Result) -> Result {
    var text = self
    return text.withUTF8 { body(ByteText(UnsafeRawBufferPointer($0))) }
  }
}

extension [UInt8] {
  package func withByteText<Result>(_ body: (ByteText) -> Result) -> Result {
    withUnsafeBytes { body(ByteText($0)) }
  }
}
