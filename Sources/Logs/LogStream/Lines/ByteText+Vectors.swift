/// Sixteen bytes that are compared at once.
@usableFromInline package typealias ByteVector = SIMD16<UInt8>
/// The result of such a comparison, for each of the bytes.
@usableFromInline package typealias ByteMask = SIMDMask<SIMD16<Int8>>

extension ByteText {
  /// The first offset at or after `start` that passes a test, looking at sixteen offsets at a time.
  ///
  /// - Parameters:
  ///   - start: The first offset that is tried.
  ///   - reach: How many bytes must follow an offset; `mayPass` reads no further.
  ///   - mayPass: Given the address of an offset, returns which of the next sixteen may pass.
  ///   - passes: The whole test of one offset.
  /// - Returns: The offset, or nil if none passes.
  @inlinable @inline(__always)
  package func firstIndex(
    from start: Int = 0, reach: Int = 0, mayPass: (UnsafeRawPointer) -> ByteMask,
    passes: (Int) -> Bool
  ) -> Int? {
    let end = count &- reach
    guard start >= 0, start < end else { return nil }
    guard end >= 16 else {
      for offset in start..<end where passes(offset) { return offset }
      return nil
    }
    var next = start
    while next < end {
      // The last step overlaps the one before it.
      let first = min(next, end &- 16)
      let mask = mayPass(self.start + first)
      if mask.isAnySet {
        var bits = mask.bits &>> UInt64(truncatingIfNeeded: next &- first)
        while bits != 0 {
          let offset = next &+ bits.trailingZeroBitCount
          if passes(offset) { return offset }
          bits &= bits &- 1
        }
      }
      next = first &+ 16
    }
    return nil
  }

  /// The first offset at or after `start` where another text occurs; an empty one is at `start`.
  @inlinable @inline(__always)
  package func firstIndex(of needle: ByteText, from start: Int = 0) -> Int? {
    guard !needle.isEmpty else { return start <= count ? start : nil }
    let reach = needle.count - 1
    let (first, last) = (needle[0], needle[reach])
    return firstIndex(from: start, reach: reach) {
      $0.matches(first) .& $0.matches(last, at: reach)
    } passes: {
      byte($0) == first && holds(needle, at: $0)
    }
  }
}

extension UnsafeRawPointer {
  /// The sixteen bytes from an offset.
  @inlinable @inline(__always)
  package func vector(at offset: Int = 0) -> ByteVector {
    loadUnaligned(fromByteOffset: offset, as: ByteVector.self)
  }

  /// Which of the sixteen bytes from an offset have a value.
  @inlinable @inline(__always)
  package func matches(_ byte: UInt8, at offset: Int = 0) -> ByteMask {
    vector(at: offset) .== ByteVector(repeating: byte)
  }
}

extension SIMDMask<SIMD16<Int8>> {
  @inlinable @inline(__always)
  package var isAnySet: Bool {
    let (low, high) = unsafeBitCast(self, to: (UInt64, UInt64).self)
    return low | high != 0
  }

  /// The index of the first byte that is set, or 16.
  @inlinable @inline(__always)
  package var firstSet: Int {
    let (low, high) = unsafeBitCast(self, to: (UInt64, UInt64).self)
    return low != 0
      ? low.littleEndian.trailingZeroBitCount &>> 3
      : 8 &+ high.littleEndian.trailingZeroBitCount &>> 3
  }

  /// One bit for each byte, the first lowest.
  @inlinable @inline(__always)
  package var bits: UInt64 {
    let (low, high) = unsafeBitCast(self, to: (UInt64, UInt64).self)
    // The product gathers the lowest bit of each byte in its top byte.
    let (ones, gather): (UInt64, UInt64) = (0x0101_0101_0101_0101, 0x0102_0408_1020_4080)
    return ((low.littleEndian & ones) &* gather) &>> 56
      | (((high.littleEndian & ones) &* gather) &>> 56) &<< 8
  }
}
