import Basics
import Matching

/// A non-cryptographic hash of pattern files that identifies a library.
///
/// Part files store it, so it must not change.
struct ContentHash {
  private var state: UInt64 = 0xcbf2_9ce4_8422_2325

  /// The hash of a file's id and text.
  init(_ file: PatternFile) {
    add(Array(file.id.utf8))
    add(file.bytes)
  }

  /// The hash of several, in their order.
  init(_ parts: [ContentHash]) {
    for part in parts { add(part.state) }
  }

  /// 16 hexadecimal digits.
  var digits: String { state.zeroPadded(to: 16, radix: 16) }

  private mutating func add(_ word: UInt64) {
    state = (state ^ word) &* 0x9e37_79b9_7f4a_7c15
    // A product carries upwards only.
    state ^= state >> 32
  }

  private mutating func add(_ bytes: [UInt8]) {
    add(UInt64(bytes.count))
    bytes.withUnsafeBytes { bytes in
      for index in stride(from: 0, to: bytes.count, by: 8) { add(ByteSearch.word(bytes, index)) }
    }
  }
}
