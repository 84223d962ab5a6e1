import JSON

/// The result of testing one vector index through one node.
package struct IndexReading: Equatable, Sendable {
  package var collection: String
  package var tenant: String?
  /// Nil for the vector without a name.
  package var vector: String?
  /// False for a flat or dynamic index, which the server cannot rebuild.
  package var hasRebuild = true
  /// The objects that the index should have.
  package var expected = 0
  /// The objects that a search finds; nil if the index was not tested.
  package var found: Int?
  /// Why the index was not tested, or why a difference proves no gap.
  package var caveat: String?
  /// Whether a queue or a writer explains the difference; it is not saved.
  package var isChanging = false

  /// The server holds all results of the search in memory, so larger indexes are not counted.
  static let maxObjects: Int = 200_000
  static let queueCaveat: String = "objects still wait to be indexed"

  package var missing: Int { found.map { max(0, expected - $0) } ?? 0 }
  package var isGap: Bool { missing > 0 && caveat == nil }
  package var isComplete: Bool { found != nil && missing == 0 }
  var isTooLarge: Bool { found == nil && expected > Self.maxObjects }
  /// Whether the test timed out or got no answer, so that another one may decide.
  package var isUndecided: Bool { found == nil && !isTooLarge }

  func isAbout(_ shard: NodeStatus.Shard) -> Bool {
    shard.collection == collection && (tenant == nil || tenant == shard.name)
  }

  /// The collection with its tenant and vector, for messages.
  package var name: String {
    let details: [String] = [tenant.map { "tenant \($0)" }, vector.map { "vector \($0)" }]
      .compactMap { $0 }
    return details.isEmpty ? collection : "\(collection) (\(details.joined(separator: ", ")))"
  }

  /// What the reading says about an index that is not known to be complete.
  package var sentence: String {
    let share = "\(Self.grouped(missing)) of \(Self.grouped(expected)) objects of \(name)"
    guard let caveat else { return "search misses \(share); none is lost" }
    return found == nil
      ? "the vector index of \(name) was not tested: \(caveat)"
      : "search may miss \(share), but \(caveat)"
  }

  private static func grouped(_ number: Int) -> String {
    number < 1000 ? "\(number)" : grouped(number / 1000) + "," + "\(1000 + number % 1000)".suffix(3)
  }

  var json: JSONValue {
    let texts = ["collection": collection, "tenant": tenant, "vector": vector, "caveat": caveat]
    var members: [String: JSONValue] = texts.compactMapValues { $0.map(JSONValue.string) }
    members["expected"] = .number(Double(expected))
    members["found"] = found.map { .number(Double($0)) }
    members["rebuild"] = hasRebuild ? nil : .bool(false)
    return .object(members)
  }
}

extension IndexReading {
  /// Reads a saved reading; nil without a valid name of a collection.
  init?(_ value: JSONValue) {
    guard let name = value["collection"]?.string, NodeQuery.isPlain(name) else { return nil }
    self.init(
      collection: name, tenant: value["tenant"]?.string, vector: value["vector"]?.string,
      hasRebuild: value["rebuild"]?.bool ?? true, expected: max(0, value["expected"]?.integer ?? 0),
      found: value["found"]?.integer.map { max(0, $0) }, caveat: value["caveat"]?.string)
    // Older releases saved the gaps of these kinds with a doubt that has proved groundless.
    for kind in ["pq", "bq", "sq", "rq", "flat", "dynamic"]
    where caveat == "the test is not proven for \(kind) indexes" {
      (caveat, hasRebuild) = (nil, kind != "flat" && kind != "dynamic")
    }
  }
}
