/// The last items of a sequence, in bounded memory.
///
/// Two halves give the same as the whole.
@usableFromInline
package struct RecentItems<Item: Codable & Equatable & Sendable>: Codable, Equatable, Sendable {
  @usableFromInline var stored: [Item] = []

  /// Enough for a minute of a busy log's errors, and small enough for a thousand containers.
  @inlinable package static var capacity: Int { 128 }

  package init() {}

  /// Oldest first.
  package var items: [Item] { Array(stored.suffix(Self.capacity)) }

  @inlinable package mutating func append(_ item: Item) {
    // Dropping half at a time keeps an append at constant cost.
    if stored.count == 2 * Self.capacity { stored.removeFirst(Self.capacity) }
    stored.append(item)
  }

  mutating func removeAll() { stored.removeAll(keepingCapacity: true) }

  @usableFromInline package static func == (left: Self, right: Self) -> Bool {
    left.items == right.items
  }

  @usableFromInline package init(from decoder: any Decoder) throws {
    stored = Array(try [Item](from: decoder).suffix(Self.capacity))
  }

  @usableFromInline package func encode(to encoder: any Encoder) throws {
    try items.encode(to: encoder)
  }
}
