import Findings
import JSON

/// The result of testing one vector index through one node.
///
/// An unknown result without a vector, a tenant or a collection stands for all that have no reading.
package struct IndexReading: Equatable, Sendable {
  package var collection: String
  package var tenant: String?
  /// Nil for the vector without a name.
  package var vector: String?
  package var result: TestResult
  /// False for a type of index that the server cannot rebuild.
  package var hasRebuild: Bool = true
  /// The tested objects that the index should have, and those of them that a search does not find.
  package var expected: Int = 0
  package var missing: Int = 0
  /// The objects that the test has not reached, by the server's count.
  package var untested: Int = 0
  /// The length of one vector; it is not saved.
  package var dimensions: Int = 0
  /// The stored objects that a filter does not list.
  package var unfiltered: Int = 0
  /// Where the next test goes on, if this one ran out of time.
  var checkpoint: SliceTest.Checkpoint?

  package var isGap: Bool { result == .failed }

  func isAbout(_ shard: NodeStatus.Shard) -> Bool {
    shard.collection == collection && (tenant == nil || tenant == shard.name)
  }

  /// Whether it is about the other index, or stands for it.
  func covers(_ other: IndexReading) -> Bool {
    guard collection.isEmpty || collection == other.collection else { return false }
    return (tenant ?? other.tenant) == other.tenant && (vector ?? other.vector) == other.vector
  }

  /// The collection with its tenant and vector, for messages.
  package var name: String {
    guard !collection.isEmpty else { return "any further collection" }
    let details: [String] = [tenant.map { "tenant \($0)" }, vector.map { "vector \($0)" }]
      .compactMap { $0 }
    return details.isEmpty ? collection : "\(collection) (\(details.joined(separator: ", ")))"
  }

  /// What the reading says about an index that has not passed.
  package var sentence: String {
    let tested: String = Phrase.number(expected)
    let all: String = (untested > 0 ? "up to " : "") + Phrase.number(expected + untested)
    guard let reason = result.reason else {
      let share: String = "\(untested > 0 ? "at least " : "")\(Phrase.number(missing)) of \(all)"
      return "search misses \(share) objects of \(name); none is lost"
    }
    if reason == .unfiltered { return filterSentence }
    if reason == .miscounted { return "the filter of \(name) was tested only by its count" }
    let extent: String =
      expected > 0 && untested > 0 ? "tested for \(tested) of \(all) objects" : "not tested"
    return "the vector index of \(name) was \(extent): \(reason.rawValue)"
  }

  package var filterSentence: String {
    let bound: String = untested > 0 ? "at least " : ""
    return "a filter misses \(bound)\(Phrase.count(unfiltered, "stored object")) of \(name)"
  }

  var json: JSONValue {
    let caveat: String? = result.reason?.rawValue
    let texts = ["collection": collection, "tenant": tenant, "vector": vector, "caveat": caveat]
    var members: [String: JSONValue] = texts.compactMapValues { $0.map(JSONValue.string) }
    members["expected"] = .number(Double(expected))
    members["found"] = caveat == nil ? .number(Double(expected - missing)) : nil
    members["untested"] = untested > 0 ? .number(Double(untested)) : nil
    members["rebuild"] = hasRebuild ? nil : .bool(false)
    members["unfiltered"] = unfiltered > 0 ? .number(Double(unfiltered)) : nil
    if let checkpoint {
      members["lastID"] = .string(checkpoint.lastID)
      members["covered"] = .number(Double(checkpoint.covered))
      members["withoutVector"] = .number(Double(checkpoint.withoutVector))
    }
    return .object(members)
  }
}

extension IndexReading {
  /// A result that stands for all indexes.
  package init(ofAll result: TestResult) { self.init(collection: "", result: result) }

  /// Reads a saved reading; nil without a valid name of a collection.
  init?(_ value: JSONValue) {
    guard let name = value["collection"]?.string, name.isEmpty || NodeQuery.isPlain(name) else {
      return nil
    }
    func count(_ key: String) -> Int { min(max(0, value[key]?.integer ?? 0), 1 << 50) }
    self.init(
      collection: name, tenant: value["tenant"]?.string, vector: value["vector"]?.string,
      result: .passed, hasRebuild: value["rebuild"]?.bool ?? true, expected: count("expected"),
      untested: count("untested"))
    // Older releases saved by how much a count was off; only too low a count shows damage.
    let surplus = Int(Int32(clamping: value["filterSurplus"]?.integer ?? 0))
    unfiltered = max(count("unfiltered"), -surplus)
    if let id = value["lastID"]?.string, ReplicaDifference.isID(id) {
      checkpoint = SliceTest.Checkpoint(
        lastID: id, covered: count("covered"), withoutVector: count("withoutVector"))
    }
    guard value["found"] == nil || count("found") < expected else { return }
    var caveat: String? = value["caveat"]?.string
    // Older releases saved the gaps of these kinds with a doubt that has proved groundless.
    for kind in ["pq", "bq", "sq", "rq", "flat", "dynamic"]
    where caveat == "the test is not proven for \(kind) indexes" {
      (caveat, hasRebuild) = (nil, kind != "flat" && kind != "dynamic")
    }
    if caveat == nil, value["found"] != nil {
      (result, missing) = (.failed, expected - count("found"))
    } else if unfiltered > 0 {
      result = .unknown(.unfiltered)
    } else {
      result = .unknown(caveat.flatMap(TestResult.Reason.init) ?? .olderRelease)
    }
  }
}
