/// The last items of a sequence, in bounded memory.
///
/// Two halves give the same as the whole.
struct RecentItems<Item: Codable & Equatable & Sendable>: Codable, Equatable, Sendable {
  private var stored: [Item] = []

  /// Enough for a minute of a busy log's errors, and small enough for a thousand containers.
  static var capacity: Int { 128 }

  init() {}

  /// Oldest first.
  var items: [Item] { Array(stored.suffix(Self.capacity)) }

  mutating func append(_ item: Item) {
    // Dropping half at a time keeps an append at constant cost.
    if stored.count == 2 * Self.capacity { stored.removeFirst(Self.capacity) }
    stored.append(item)
  }

  mutating func removeAll() { stored.removeAll(keepingCapacity: true) }

  static func == (left: Self, right: Self) -> Bool { left.items == right.items }

  init(from decoder: any Decoder) throws {
    stored = Array(try [Item](from: decoder).suffix(Self.capacity))
  }

  func encode(to encoder: any Encoder) throws { try items.encode(to: encoder) }
}
