import Basics
import JSON

/// Tests whether the vector indexes of a node hold every object; a kill can leave gaps.
///
/// A filtered search skips the objects that are not indexed, so it finds fewer than the filter
/// alone counts. The test only reads, and keeps no object.
package struct IndexTest {
  private let base: String
  private let bearer: String?
  private let transport: any NodeTransport
  private let deadline: ContinuousClock.Instant

  private static let pageSize = 100

  package init(base: String, bearer: String?, transport: any NodeTransport, seconds: Double) {
    (self.base, self.bearer, self.transport) = (base, bearer, transport)
    deadline = .now + .seconds(seconds)
  }

  /// A reading for each index of these collections, or of all; nil if the node sends no schema.
  package func run(collections: [String] = []) -> [IndexReading]? {
    ask("/v1/schema")?["classes"]?.elements.flatMap { settings -> [IndexReading] in
      guard let schema = CollectionSchema(settings), NodeQuery.isPlain(schema.name),
        collections.isEmpty || collections.contains(schema.name)
      else { return [] }
      let untested = IndexReading(collection: schema.name)
      guard let tenants = activeTenants(of: schema) else { return [failed(untested)] }
      var readings: [IndexReading] = []
      for tenant in tenants {
        guard deadline > .now else { return readings + [failed(untested)] }
        readings += IndexSettings.all(in: settings).map { index in
          var reading = IndexReading(collection: schema.name, tenant: tenant, vector: index.vector)
          reading.hasRebuild = index.type == "hnsw"
          return test(reading, index)
        }
      }
      return readings
    }
  }

  /// Whether a shard of the index has objects that wait to be indexed, as with ASYNC_INDEXING.
  private func isIndexing(_ index: IndexReading) -> Bool {
    let list: [JSONValue] =
      ask("/v1/nodes/\(index.collection)?output=verbose")?["nodes"]?.elements ?? []
    return list.compactMap(NodeStatus.init).flatMap { $0.shards ?? [] }.contains {
      index.isAbout($0) && $0.isIndexing
    }
  }

  /// One nil stands for a collection without tenants.
  private func activeTenants(of schema: CollectionSchema) -> [String?]? {
    guard schema.hasTenants else { return [nil] }
    return ask("/v1/schema/\(schema.name)/tenants")?.elements
      .filter { ["HOT", "ACTIVE"].contains($0["activityStatus"]?.string ?? "HOT") }
      .compactMap { $0["name"]?.string }
      .filter { $0.utf8.allSatisfy { $0.isAlphanumeric(or: "_-") } }
  }

  private func test(_ index: IndexReading, _ settings: IndexSettings) -> IndexReading {
    var reading = index
    guard let stored = count(index) else { return failed(index) }
    let sample = stored == 0 ? Listing(isComplete: true) : list(index) { $0.probe != nil }
    guard let probe = sample.probe else {
      reading.found = 0
      return sample.isComplete ? reading : failed(index)
    }
    guard stored <= IndexReading.maxObjects else {
      reading.expected = stored
      guard findsNothing(index, near: probe), !isIndexing(index) else {
        return failed(reading, "it is too large")
      }
      reading.found = 0
      return reading
    }
    guard let found = count(index, near: (probe, stored)) else { return failed(index) }
    (reading.expected, reading.found) = (stored, found)
    return found < stored ? confirmed(reading, settings, probe: probe) : reading
  }

  /// Rules out the other reasons for a difference: a queue, objects without a vector, and writes.
  private func confirmed(_ first: IndexReading, _ settings: IndexSettings, probe: String)
    -> IndexReading
  {
    var reading = first
    guard !isIndexing(first) else {
      (reading.caveat, reading.isChanging) = (IndexReading.queueCaveat, true)
      return reading
    }
    let listing = list(first) { $0.withoutVector >= first.missing }
    guard let stored = count(first), let found = count(first, near: (probe, max(1, stored))) else {
      return failed(first)
    }
    // The count can also include ids whose objects are gone.
    let unindexable: Int =
      listing.isComplete ? max(0, first.expected - listing.withVector) : listing.withoutVector
    (reading.expected, reading.found) = (max(0, stored - unindexable), found)
    let changes: Int = abs(stored - first.expected) + abs(found - (first.found ?? 0))
    if min(reading.missing, first.missing - unindexable) <= changes {
      (reading.caveat, reading.isChanging) = ("clients were writing", true)
    } else if found == 0, findsNothing(first, near: probe) {
      return reading
    } else if !listing.rulesOutMissingVectors(first) {
      reading.caveat = "these may be objects without a vector"
    } else {
      reading.caveat = settings.caveat(objects: stored)
    }
    return reading
  }

  private func failed(_ index: IndexReading, _ reason: String? = nil) -> IndexReading {
    var reading = index
    reading.found = nil
    reading.caveat = reason ?? (deadline > .now ? "the node did not answer" : "the test timed out")
    return reading
  }

  // MARK: Listing

  private struct Listing {
    var isComplete = false
    var withVector = 0
    var withoutVector = 0
    /// The id of an object that has the vector.
    var probe: String?

    /// Whether all objects were listed, or so many that 20 should have lacked a vector and none did.
    func rulesOutMissingVectors(_ reading: IndexReading) -> Bool {
      isComplete || withoutVector == 0 && withVector * reading.missing >= 20 * reading.expected
    }
  }

  /// Lists objects for half of the remaining time, so that other indexes get their turn.
  private func list(_ index: IndexReading, until isEnough: (Listing) -> Bool) -> Listing {
    let end: ContinuousClock.Instant = .now + (deadline - .now) / 2
    let tenant: String = index.tenant.map { "&tenant=\($0)" } ?? ""
    var (listing, after) = (Listing(), "")
    while !isEnough(listing), !listing.isComplete, end > .now {
      let query = "class=\(index.collection)&limit=\(Self.pageSize)&after=\(after)\(tenant)"
      guard let page = ask("/v1/objects?\(query)&include=vector"),
        let ids = ReplicaDifference.versions(in: page, after: after)?.keys
      else { break }
      let having: [JSONValue] = (page["objects"]?.elements ?? []).filter { object in
        let vector: JSONValue? = index.vector.map { object["vectors"]?[$0] } ?? object["vector"]
        return vector?.elements.isEmpty == false
      }
      listing.withVector += having.count
      listing.withoutVector += ids.count - having.count
      listing.probe = listing.probe ?? having.first?["id"]?.string
      (listing.isComplete, after) = (ids.isEmpty, ids.max() ?? after)
    }
    return listing
  }

  // MARK: Requests

  private func arguments(_ index: IndexReading, near id: String?) -> String {
    let target: String = index.vector.map { #",targetVectors:["\#($0)"]"# } ?? ""
    let tenant: String = index.tenant.map { #"tenant:"\#($0)","# } ?? ""
    return tenant + (id.map { #"nearObject:{id:"\#($0)"\#(target)},"# } ?? "")
  }

  private func count(_ index: IndexReading, near: (id: String, limit: Int)? = nil) -> Int? {
    let limit: String = near.map { "objectLimit:\($0.limit)," } ?? ""
    let all: String = arguments(index, near: near?.id) + limit + HTTPRequest.matchAllFilter
    let response = ask("/v1/graphql", "{Aggregate{\(index.collection)(\(all)){meta{count}}}}")
    let row: JSONValue? = response?["data"]?["Aggregate"]?[index.collection]?.elements.first
    return row?["meta"]?["count"]?.integer.flatMap { (0..<1 << 50).contains($0) ? $0 : nil }
  }

  /// Whether a plain search has no result at all, which is wrong for every kind of index.
  private func findsNothing(_ index: IndexReading, near id: String) -> Bool {
    let query = "{Get{\(index.collection)(\(arguments(index, near: id))limit:1){_additional{id}}}}"
    return ask("/v1/graphql", query)?["data"]?["Get"]?[index.collection] == .array([])
  }

  private func ask(_ path: String, _ graphQL: String? = nil) -> JSONValue? {
    let seconds: Double = (deadline - .now) / .seconds(1)
    guard seconds > 0 else { return nil }
    let request = HTTPRequest(
      graphQL == nil ? .get : .post, base + path, bearer: bearer,
      body: graphQL.map(HTTPRequest.graphQLBody), timeout: seconds)
    let response = transport.response(to: request)
    return response.status == 200 ? JSONValue(response.body, leavingOut: ["properties"]) : nil
  }
}

/// The settings of one vector index that decide whether the test is exact.
private struct IndexSettings {
  var vector: String?
  var type: String
  var config: JSONValue

  /// The indexes of a collection, without those that are switched off.
  static func all(in collection: JSONValue) -> [Self] {
    var owners: [(String?, JSONValue)] = (collection["vectorConfig"]?.members ?? [:])
      .filter { NodeQuery.isPlain($0.key) }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    if owners.isEmpty || collection["vectorIndexType"] != nil { owners.append((nil, collection)) }
    return owners.map { name, owner in
      Self(
        vector: name, type: owner["vectorIndexType"]?.string ?? "hnsw",
        config: owner["vectorIndexConfig"] ?? .null)
    }.filter { $0.type != "none" && $0.config["skip"]?.bool != true }
  }

  /// Why a difference proves nothing; nil for the kinds of indexes on which the test is proven.
  func caveat(objects: Int) -> String? {
    if config["multivector"]?["enabled"]?.bool == true {
      return "the test is not proven for multivector indexes"
    }
    guard type != "flat" else { return nil }
    // A dynamic index has the settings of both kinds.
    let graph: JSONValue = config["hnsw"] ?? config
    let cutoff: Int = graph["flatSearchCutoff"]?.integer ?? 40_000
    return objects < cutoff ? nil : "the test is not exact above flatSearchCutoff"
  }
}
