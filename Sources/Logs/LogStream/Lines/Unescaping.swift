import Basics

/// Resolves backslash escapes of JSON and of Go's quoted strings.
package enum Unescaping {
  /// Appends `text` to `store` with its escapes resolved; never more bytes than `text` has.
  ///
  /// A broken escape stays as it is written; a lone surrogate becomes U+FFFD.
  package static func append(_ text: ByteText, to store: ByteStore) {
    store.fill(minimum: text.count + ByteVector.scalarCount) { free in
      var (at, count) = (0, 0)
      while at < text.count {
        let block = text.start + at
        // Sixteen bytes at once where no more than quotes are escaped, as in JSON within JSON.
        if at &+ 32 <= text.count, count &+ 32 <= free.count,
          !(block.matches(backslash) .& .!block.matches(UInt8(ascii: "\""), at: 1)).isAnySet
        {
          count = copyWithoutBackslashes(block, to: free, at: count)
          at &+= 16
          continue
        }
        var output = Output(free: free, count: count)
        let end = min(at + 16, text.count)
        while at < end {
          if text[at] == backslash {
            at += 1 + escape(text, at: at + 1, to: &output)
          } else {
            output.append(text[at])
            at += 1
          }
        }
        count = output.count
      }
      return count
    }
  }

  private static let backslash = UInt8(ascii: "\\")

  /// Copies sixteen bytes but for the backslashes, and returns where the copy ends.
  ///
  /// Each run between two backslashes is copied as a whole vector, which the next one overwrites in
  /// part. So 32 bytes must be readable and writable.
  @inline(__always)
  private static func copyWithoutBackslashes(
    _ block: UnsafeRawPointer, to free: UnsafeMutableRawBufferPointer, at start: Int
  ) -> Int {
    var stops = block.matches(backslash).bits | 1 << 16
    var (from, end) = (0, start)
    while stops != 0 {
      let stop = stops.trailingZeroBitCount
      free.storeBytes(of: block.vector(at: from), toByteOffset: end, as: ByteVector.self)
      end &+= stop &- from
      from = stop &+ 1
      stops &= stops &- 1
    }
    return end
  }

  /// Writes into free space; what does not fit is dropped, though an escape never grows.
  private struct Output {
    let free: UnsafeMutableRawBufferPointer
    var count = 0

    @inline(__always)
    mutating func append(_ byte: UInt8) {
      guard count < free.count else { return }
      free[count] = byte
      count += 1
    }

    /// Writes a code point as UTF-8; a surrogate becomes U+FFFD.
    mutating func append(scalar: UInt32) {
      UTF8.encode(Unicode.Scalar(scalar) ?? "\u{FFFD}") { append($0) }
    }
  }

  /// Decodes the escape at `at`, after the backslash, and returns its length.
  private static func escape(_ text: ByteText, at: Int, to output: inout Output) -> Int {
    let byte = text.byte(at)
    switch byte {
    case UInt8(ascii: "n"): output.append(0x0A)
    case UInt8(ascii: "t"): output.append(0x09)
    case UInt8(ascii: "r"): output.append(0x0D)
    case UInt8(ascii: "b"): output.append(0x08)
    case UInt8(ascii: "f"): output.append(0x0C)
    case UInt8(ascii: "a"): output.append(0x07)
    case UInt8(ascii: "v"): output.append(0x0B)
    case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"), UInt8(ascii: "'"):
      output.append(byte)
    case UInt8(ascii: "x"):
      guard let value = hex(text, at + 1, 2) else { return keep(byte, &output) }
      output.append(UInt8(truncatingIfNeeded: value))
      return 3
    case UInt8(ascii: "u"): return unicode(text, at: at, to: &output)
    case 0 where at >= text.count:
      output.append(UInt8(ascii: "\\"))
      return 0
    default: return keep(byte, &output)
    }
    return 1
  }

  private static func keep(_ byte: UInt8, _ output: inout Output) -> Int {
    output.append(UInt8(ascii: "\\"))
    output.append(byte)
    return 1
  }

  private static func unicode(_ text: ByteText, at: Int, to output: inout Output) -> Int {
    guard let first = hex(text, at + 1, 4) else { return keep(UInt8(ascii: "u"), &output) }
    if (0xD800..<0xDC00).contains(first), text.byte(at + 5) == UInt8(ascii: "\\"),
      text.byte(at + 6) == UInt8(ascii: "u"), let second = hex(text, at + 7, 4),
      (0xDC00..<0xE000).contains(second)
    {
      output.append(scalar: 0x10000 + ((first - 0xD800) << 10) + (second - 0xDC00))
      return 11
    }
    output.append(scalar: first)
    return 5
  }

  private static func hex(_ text: ByteText, _ start: Int, _ count: Int) -> UInt32? {
    var value: UInt32 = 0
    for at in start..<(start + count) {
      guard let digit = text.byte(at).hexValue else { return nil }
      value = value << 4 | digit
    }
    return value
  }
}
