import Basics
package import LogStream

/// Finds all of many literals in one pass over bytes, at a speed that hardly depends on their number.
///
/// Each literal is represented by a window of it, 8 bytes or, for shorter literals, as many as the
/// shortest has. A filter says for every possible run of a few bytes (a gram) where in a window it
/// may stand; since a window of *w* bytes holds grams of *q* bytes at *w − q + 1* offsets in a row,
/// only one in that many offsets of the text is looked up. What passes the filter is compared
/// window by window, then byte by byte.
package final class LiteralScanner: Sendable {
  /// One occurrence of a literal.
  package struct Hit: Hashable, Sendable {
    /// The index of the literal in the list that the scanner was made of.
    package var literal: Int
    /// The 0-based offset of its first byte.
    package var offset: Int

    package init(literal: Int, offset: Int) {
      self.literal = literal
      self.offset = offset
    }
  }

  /// Short literals would force a small stride on all, so they are a group of their own.
  private let long: LiteralGroup?
  private let short: LiteralGroup?
  private let isFolding: Bool

  /// Compiles literals; empty ones are never found.
  ///
  /// - Parameters:
  ///   - literals: What is looked for.
  ///   - isFolding: Whether ASCII letters match in any case, and `-`, `_` and a blank each other.
  /// - Complexity: Linear in the total length of the literals.
  package init(_ literals: [[UInt8]], isFolding: Bool = false) {
    let indexed = literals.enumerated().filter { !$0.element.isEmpty }.map { index, bytes in
      LiteralGroup.Literal(index: index, bytes: isFolding ? bytes.map { $0.folded } : bytes)
    }
    // Literals are pieces of logs too: what many of them share is common.
    var frequency = GramFrequency.ordinary
    for literal in indexed { literal.bytes.withUnsafeBytes { frequency.add($0) } }
    long = LiteralGroup(indexed.filter { $0.bytes.count >= 8 }, frequency: frequency)
    short = LiteralGroup(indexed.filter { $0.bytes.count < 8 }, frequency: frequency)
    self.isFolding = isFolding
  }

  deinit {
    long?.deallocate()
    short?.deallocate()
  }

  /// Calls `found` for every occurrence of every literal, overlapping ones too, in no set order.
  package func scan(_ text: UnsafeRawBufferPointer, found: (Hit) -> Void) {
    _ = contains(in: ByteText(text)) {
      found($0)
      return false
    }
  }

  /// Whether a text has a hit that is wanted; the search ends there.
  package func contains(in text: ByteText, where isWanted: (Hit) -> Bool = { _ in true }) -> Bool {
    Self.withCopy(of: text, isFolding: isFolding) { padded in
      long?.contains(in: padded, where: isWanted) == true
        || short?.contains(in: padded, where: isWanted) == true
    }
  }

  /// Lends a copy of a text that `LiteralGroup.padding` zeros follow.
  @inline(__always)
  private static func withCopy<Result>(
    of text: ByteText, isFolding: Bool, _ body: (UnsafeRawBufferPointer) -> Result
  ) -> Result {
    let count = text.count
    return withUnsafeTemporaryAllocation(byteCount: count + LiteralGroup.padding, alignment: 16) {
      copy in
      text.withBytes { isFolding ? fold($0, into: copy) : copy.copyMemory(from: $0) }
      for offset in stride(from: 0, to: LiteralGroup.padding, by: 16) {
        copy.storeBytes(of: ByteVector(), toByteOffset: count &+ offset, as: ByteVector.self)
      }
      return body(UnsafeRawBufferPointer(start: copy.baseAddress, count: count))
    }
  }

  @inline(__always)
  private static func fold(_ text: UnsafeRawBufferPointer, into copy: UnsafeMutableRawBufferPointer)
  {
    guard text.count >= 16, let source = text.baseAddress else {
      for offset in text.indices { copy[offset] = text[offset].folded }
      return
    }
    var next = 0
    while next < text.count {
      let offset = min(next, text.count &- 16)
      let bytes = source.vector(at: offset)
      let isCapital = (bytes &- ByteVector(repeating: 0x41)) .< ByteVector(repeating: 26)
      let isJoint = source.matches(0x2D, at: offset) .| source.matches(0x5F, at: offset)
      let blank = ByteVector(repeating: 0x20)
      let folded = bytes.replacing(with: bytes | blank, where: isCapital)
        .replacing(with: blank, where: isJoint)
      copy.storeBytes(of: folded, toByteOffset: offset, as: ByteVector.self)
      next &+= 16
    }
  }
}
