/// The key of SipHash-2-4; without it, nobody can test a guess against a hash.
package struct HashKey: Sendable {
  package static let byteCount: Int = 16

  private let low: UInt64
  private let high: UInt64

  /// Nil unless there are `byteCount` bytes.
  package init?(_ bytes: [UInt8]) {
    guard bytes.count == Self.byteCount else { return nil }
    low = Self.word(bytes[..<8])
    high = Self.word(bytes[8...])
  }

  /// A random key.
  package init() {
    low = .random(in: .min ... .max)
    high = .random(in: .min ... .max)
  }

  package var bytes: [UInt8] {
    [low, high].flatMap { word in withUnsafeBytes(of: word.littleEndian, Array.init) }
  }

  package func hash(_ text: String) -> UInt64 { hash(ArraySlice(text.utf8)) }

  package func hash(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    var state = State(
      v0: low ^ 0x736f_6d65_7073_6575, v1: high ^ 0x646f_7261_6e64_6f6d,
      v2: low ^ 0x6c79_6765_6e65_7261, v3: high ^ 0x7465_6462_7974_6573)
    var rest = bytes
    while rest.count >= 8 {
      state.add(Self.word(rest.prefix(8)))
      rest = rest.dropFirst(8)
    }
    state.add(Self.word(rest) | UInt64(bytes.count) << 56)
    state.v2 ^= 0xff
    for _ in 0..<4 { state.mix() }
    return state.v0 ^ state.v1 ^ state.v2 ^ state.v3
  }

  /// The little-endian number in up to eight bytes.
  private static func word(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    var word: UInt64 = 0
    withUnsafeMutableBytes(of: &word) { target in
      bytes.withUnsafeBytes { source in target.copyMemory(from: source) }
    }
    return UInt64(littleEndian: word)
  }

  private struct State {
    var v0: UInt64
    var v1: UInt64
    var v2: UInt64
    var v3: UInt64

    mutating func add(_ word: UInt64) {
      v3 ^= word
      mix()
      mix()
      v0 ^= word
    }

    mutating func mix() {
      v0 &+= v1
      v1 = (v1 << 13 | v1 >> 51) ^ v0
      v0 = v0 << 32 | v0 >> 32
      v2 &+= v3
      v3 = (v3 << 16 | v3 >> 48) ^ v2
      v0 &+= v3
      v3 = (v3 << 21 | v3 >> 43) ^ v0
      v2 &+= v1
      v1 = (v1 << 17 | v1 >> 47) ^ v2
      v2 = v2 << 32 | v2 >> 32
    }
  }
}
