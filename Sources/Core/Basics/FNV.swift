/// The 64-bit FNV-1a hash, which unlike `Hasher` is the same in every run.
///
/// Its values are stored in files, so it must not change.
@usableFromInline
package enum FNV {
  /// The hash of no bytes.
  @inlinable package static var offsetBasis: UInt64 { 0xcbf2_9ce4_8422_2325 }

  /// Adds one value to a hash.
  @inlinable package static func combine(_ hash: UInt64, _ value: UInt64) -> UInt64 {
    (hash ^ value) &* 0x100_0000_01b3
  }

  @inlinable package static func hash(_ bytes: some Sequence<UInt8>) -> UInt64 {
    bytes.reduce(offsetBasis) { combine($0, UInt64($1)) }
  }
}
