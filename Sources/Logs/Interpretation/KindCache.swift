import LogStream

/// Remembers the kinds of recent messages, since most come again with only other digits.
struct KindCache: Sendable {
  private var slots: [(key: UInt64, kind: UInt64)] = Array(repeating: (0, 0), count: 256)

  /// The same value as `LineKind.of`.
  mutating func kind(of message: ByteText) -> UInt64 {
    let key = message[0..<LineKind.maxBytesRead].hashIgnoringDigits
    let slot = Int(key >> 56)
    if slots[slot].key != key { slots[slot] = (key, LineKind.of(message)) }
    return slots[slot].kind
  }
}

extension ByteText {
  /// A hash, never 0, for which all digits are equal; it takes eight bytes in one step.
  fileprivate var hashIgnoringDigits: UInt64 {
    let ones: UInt64 = 0x0101_0101_0101_0101
    var hash = UInt64(count) &* 0xD6E8_FEB8_6659_FD93
    func add(_ word: UInt64) {
      // The sums carry into the top bit of each byte from `0` on, and after `9`.
      let low = word & (ones * 0x7F)
      let digits = (low &+ ones * 0x50) & ~(low &+ ones * 0x46) & ~word & (ones * 0x80)
      let zeroed = word & ~((digits >> 7) &* 0x0F)
      let product = (hash ^ zeroed).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
      hash = product.high ^ product.low
    }
    var offset = 0
    while let word = word(offset) {
      add(word)
      offset &+= 8
    }
    add(word(count - 8) ?? (0..<count).reduce(0) { word, index in word << 8 | UInt64(byte(index)) })
    return hash | 1
  }
}
