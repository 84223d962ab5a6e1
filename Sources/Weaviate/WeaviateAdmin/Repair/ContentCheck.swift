import Basics
import Weaviate

/// What `verify` has seen in the properties and vectors of objects.
struct ContentCheck {
  /// Whether it compares only some objects; that can find damage, but proves no copy dispensable.
  var isSample: Bool = true
  var hasInactiveTenants: Bool = false
  /// By partition.
  var tallies: [String: (collection: CollectionSchema, tally: ContentTally)] = [:]
  /// By collection, so that its tenants share one request.
  var inquiries: [String: ReplicaInquiry] = [:]

  var compared: Int { tallies.values.map(\.tally.same).reduce(0, +) }
  /// What the compared objects are called in a message.
  var noun: String { isSample ? "sampled object" : "object" }

  var hasSeenAll: Bool {
    !isSample && !hasInactiveTenants && !tallies.values.contains(where: \.tally.isUntested)
  }

  /// Whether nothing suggests that old files have content that the nodes lack.
  var allowsRemoval: Bool { hasSeenAll && vectorRemarks.isEmpty }

  /// A phrase for each collection with vectors in which objects have none on any replica.
  ///
  /// That is no fault, since a client may write such objects; but a lost vector looks the same.
  var vectorRemarks: [String] {
    let groups = Dictionary(grouping: tallies.values, by: \.collection.name)
    let phrases: [String] = groups.compactMap { name, group in
      let size: Int = group.map(\.tally.same).reduce(0, +)
      let bare: Int = group.map(\.tally.withoutVector).reduce(0, +)
      let hasNamedVectors: Bool = group.contains { !$0.collection.vectorNames.isEmpty }
      guard bare > 0, bare < size || hasNamedVectors else { return nil }
      return "\(name) has no vector for \(bare) of \(size.counting(noun)) (if they "
        + "had one, keep any old data, and import them again)"
    }
    return Array(phrases.sorted().prefix(10))
  }
}
