import Basics

/// The searches that pass over every byte of a text; they take sixteen in one step.
extension [UInt8] {
  private typealias Vector = SIMD16<UInt8>
  private typealias Mask = SIMDMask<SIMD16<Int8>>

  /// The first index from `start` on that has one of some bytes, or else the count.
  @inline(__always)
  func next(oneOf marks: StaticString, from start: Int) -> Int {
    next(from: start, to: count) {
      Self.mask(of: marks, in: $0)
    } orSingle: {
      $0.isOne(of: marks)
    }
  }

  /// The end of the run of letters, digits and `marks` that begins at `start`, at most `limit` long.
  @inline(__always)
  func endOfWord(from start: Int, with marks: StaticString, limit: Int? = nil) -> Int {
    next(from: start, to: Swift.min(count, start + (limit ?? count))) { vector in
      let isDigit = (vector &- Vector(repeating: 0x30)) .< Vector(repeating: 10)
      let lowered = vector | Vector(repeating: 0x20)
      let isLetter = (lowered &- Vector(repeating: 0x61)) .< Vector(repeating: 26)
      return .!(isDigit .| isLetter .| Self.mask(of: marks, in: vector))
    } orSingle: { byte in
      !byte.isAlphanumeric && !byte.isOne(of: marks)
    }
  }

  @inline(__always)
  private static func mask(of marks: StaticString, in vector: Vector) -> Mask {
    var mask = Mask(repeating: false)
    for index in 0..<marks.utf8CodeUnitCount {
      mask = mask .| (vector .== Vector(repeating: marks.utf8Start[index]))
    }
    return mask
  }

  @inline(__always)
  private func next(
    from start: Int, to end: Int, where stops: (Vector) -> Mask, orSingle stopsAt: (UInt8) -> Bool
  ) -> Int {
    var index = start
    while index >= 0, index < end, index <= count - Vector.scalarCount {
      let vector = withUnsafeBytes { $0.loadUnaligned(fromByteOffset: index, as: Vector.self) }
      let (low, high) = unsafeBitCast(stops(vector), to: (UInt64, UInt64).self)
      if low | high != 0 {
        let bit =
          low != 0
          ? low.littleEndian.trailingZeroBitCount : 64 + high.littleEndian.trailingZeroBitCount
        return Swift.min(end, index + bit / 8)
      }
      index += Vector.scalarCount
    }
    while index < end, !stopsAt(self[index]) { index += 1 }
    return Swift.min(end, index)
  }
}
