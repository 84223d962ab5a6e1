import Basics

/// A bounded table of kinds, such as routes.
///
/// A full table keeps the lowest keys, and a key begins with the rank of its kind. Whether a kind
/// is kept therefore depends neither on when it came nor on how the log was split, and the count of
/// a kept kind is exact.
struct KindTable<Value: Equatable & Sendable & Codable>: Equatable, Sendable, Codable {
  /// Ascending.
  private(set) var keys: [UInt64] = []
  private(set) var values: [Value] = []

  /// More than a working program has; a log of free text has any number.
  static var capacity: Int { 160 }

  /// The key of a kind; the lower rank is kept first.
  static func key(rank: Int, hash: UInt64) -> UInt64 {
    // The top bits of a multiplicative hash depend on all of its input.
    UInt64(min(rank, 31)) << 48 | (hash &* 0x9E37_79B9_7F4A_7C15) >> 16
  }

  /// Changes the value of a key, unless the table is full of lower ones.
  @inline(__always)
  mutating func update(_ key: UInt64, new: () -> Value, _ change: (inout Value) -> Void) {
    let low = keys.insertionIndex { $0 < key }
    if low == keys.count || keys[low] != key {
      guard low < Self.capacity else { return }
      keys.insert(key, at: low)
      values.insert(new(), at: low)
      if keys.count > Self.capacity {
        keys.removeLast()
        values.removeLast()
      }
    }
    change(&values[low])
  }

  /// The lowest key that differs from another only in its rank, if that rank is lower.
  func key(before key: UInt64) -> UInt64? {
    keys.first { other in other < key && (other ^ key) & (1 << 48 - 1) == 0 }
  }

  /// The values of a hash, whatever their ranks.
  func values(hash: UInt64) -> [Value] {
    let wanted = Self.key(rank: 0, hash: hash)
    return keys.indices.filter { keys[$0] & (1 << 48 - 1) == wanted }.map { values[$0] }
  }

  var isPlausible: Bool { keys.count == values.count && keys.count <= Self.capacity }
}
