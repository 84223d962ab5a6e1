/// A 64-bit hash of a shape's text, stable across machines and runs.
///
/// The hash is unkeyed: crafted texts can collide, and are then counted together.
package struct ShapeID: Hashable, Comparable, Sendable {
  private let hash: UInt64

  /// The id of a shape's text; linear, eight bytes at a time.
  init(of text: [UInt8]) {
    var mixed: UInt64 = 0x9E37_79B9_7F4A_7C15 ^ UInt64(text.count)
    text.withUnsafeBytes { text in
      var at = 0
      while at + 8 <= text.count {
        mixed = Self.mix(mixed ^ text.loadUnaligned(fromByteOffset: at, as: UInt64.self).bigEndian)
        at += 8
      }
      guard at < text.count else { return }
      mixed = Self.mix(mixed ^ text[at...].reduce(0) { $0 << 8 | UInt64($1) })
    }
    hash = Self.mix(mixed)
  }

  /// A bijection of 64-bit words that spreads each bit over all.
  static func mix(_ word: UInt64) -> UInt64 {
    var mixed = word &* 0xBF58_476D_1CE4_E5B9
    mixed = (mixed ^ (mixed >> 29)) &* 0x94D0_49BB_1331_11EB
    return mixed ^ (mixed >> 32)
  }

  package static func < (left: ShapeID, right: ShapeID) -> Bool {
    left.hash < right.hash
  }
}
