/// Shards without objects in a collection whose other shards have some.
///
/// Ids are spread evenly by their hash, so the other shards tell how much the empty ones should hold.
package struct ShardLoss: Equatable, Sendable {
  package let collection: String
  private let empty: Int
  private let total: Int
  /// The objects in the other shards.
  private let objects: Int

  /// Nil unless some shards are empty and others are not.
  package init?(collection: String, empty: Int, total: Int, objects: Int) {
    guard empty > 0, empty < total, objects > 0 else { return nil }
    (self.collection, self.empty, self.total) = (collection, empty, min(total, 1 << 20))
    self.objects = min(objects, 1 << 40)
    guard empty < self.total else { return nil }
  }

  /// A bound on the probability that no object would have fallen into any so many shards.
  private var chance: Double {
    let miss = Double(total - empty) / Double(total)
    let choices: Double = (0..<min(empty, total - empty)).reduce(1.0) {
      $0 * Double(total - $1) / Double($1 + 1)
    }
    return (0..<min(objects, 100_000)).reduce(choices) { chance, _ in chance * miss }
  }

  package var isCertain: Bool { chance < 0.001 }

  package var sentence: String {
    "\(collection) has lost \(empty) of its \(total) shards: "
      + "they hold no object on any node, and the others hold \(objects)"
  }
}
