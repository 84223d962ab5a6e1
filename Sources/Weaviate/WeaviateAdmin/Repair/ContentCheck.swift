import Basics
import Weaviate

/// What `verify` has seen in the properties and vectors of its samples.
struct ContentCheck {
  /// The sample of one partition.
  struct Sample {
    let collection: CollectionSchema
    /// The objects that all replicas have with the same content.
    var same: Int = 0
    /// Those of `same` that have no vector on any replica.
    var withoutVector: Int = 0
    /// The ids of which a replica lacks only vectors.
    var lackingVectors: [String] = []
    var different: [String] = []
    /// Whether objects are listed, and their content could not be compared.
    var isUntested: Bool = false

    var size: Int { same + lackingVectors.count + different.count }

    mutating func add(_ outcome: ReplicaContents.Outcome, of id: String) {
      switch outcome {
      case .same(let content):
        same += 1
        if !content.hasVector { withoutVector += 1 }
      case .lackingVectors: lackingVectors.append(id)
      case .different: different.append(id)
      case .changed: break
      }
    }
  }

  /// By partition.
  var samples: [String: Sample] = [:]
  /// By collection, so that its tenants share one request.
  var placements: [String: ShardPlacement] = [:]

  var compared: Int { samples.values.map(\.same).reduce(0, +) }

  /// Whether no sample gives a reason to think that old files have content that the nodes lack.
  var allowsRemoval: Bool { vectorRemarks.isEmpty && !samples.values.contains(where: \.isUntested) }

  /// A phrase for each collection with vectors in which sampled objects have none on any replica.
  ///
  /// That is no fault, since a client may write such objects; but a lost vector looks the same.
  var vectorRemarks: [String] {
    let groups: [String: [Sample]] = Dictionary(grouping: samples.values, by: \.collection.name)
    let phrases: [String] = groups.compactMap { name, group in
      let size: Int = group.map(\.same).reduce(0, +)
      let bare: Int = group.map(\.withoutVector).reduce(0, +)
      let hasNamedVectors: Bool = group.contains { !$0.collection.vectorNames.isEmpty }
      guard bare > 0, bare < size || hasNamedVectors else { return nil }
      return "\(name) has no vector for \(bare) of \(size.counting("sampled object")) (if they "
        + "had one, keep any old data, and import them again)"
    }
    return Array(phrases.sorted().prefix(10))
  }
}
