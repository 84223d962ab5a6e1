/// The first three bytes of some words, in any case: one lookup rules out most other words.
///
/// Only five bits of each byte count, so a hit still has to be compared.
struct TrigramSet: Sendable {
  private var bits = [UInt64](repeating: 0, count: 1 << 9)

  /// Takes words of at least two bytes; one of two may be followed by anything.
  init(startsOf words: [[UInt8]]) {
    for word in words {
      for third in word.count > 2 ? word[2]...word[2] : 0...31 {
        let index = Self.index(word[0], word[1], third)
        bits[index >> 6] |= 1 &<< UInt64(index)
      }
    }
  }

  @inline(__always)
  func mayBegin(at index: Int, of bytes: [UInt8]) -> Bool {
    contains(bytes.at(index), bytes.at(index + 1), bytes.at(index + 2))
  }

  func mayOccur(in text: some Sequence<UInt8>) -> Bool {
    var (first, second): (UInt8, UInt8) = (0, 0)
    for byte in text {
      if contains(first, second, byte) { return true }
      (first, second) = (second, byte)
    }
    return contains(first, second, 0)
  }

  private func contains(_ first: UInt8, _ second: UInt8, _ third: UInt8) -> Bool {
    let index = Self.index(first, second, third)
    return bits[index >> 6] &>> UInt64(index) & 1 == 1
  }

  private static func index(_ first: UInt8, _ second: UInt8, _ third: UInt8) -> Int {
    Int(first & 31) << 10 | Int(second & 31) << 5 | Int(third & 31)
  }
}
