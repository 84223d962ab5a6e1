import JSON

/// The result of testing one vector index through one node.
package struct IndexReading: Equatable, Sendable {
  package var collection: String
  package var tenant: String?
  /// Nil for the vector without a name.
  package var vector: String?
  /// The objects that the index should have.
  package var expected = 0
  /// The objects that a search finds; nil if the index was not tested.
  package var found: Int?
  /// Why the index was not tested, or why a difference proves no gap.
  package var caveat: String?

  package var missing: Int { found.map { max(0, expected - $0) } ?? 0 }
  package var isGap: Bool { missing > 0 && caveat == nil }
  package var isComplete: Bool { found != nil && missing == 0 }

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
    return .object(members)
  }
}

extension IndexReading {
  /// Reads a saved reading; nil without a valid name of a collection.
  init?(_ value: JSONValue) {
    guard let name = value["collection"]?.string, NodeQuery.isPlain(name) else { return nil }
    self.init(
      collection: name, tenant: value["tenant"]?.string, vector: value["vector"]?.string,
      expected: max(0, value["expected"]?.integer ?? 0),
      found: value["found"]?.integer.map { max(0, $0) }, caveat: value["caveat"]?.string)
  }
}
