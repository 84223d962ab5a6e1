import Essentials
import JSON
import Platform

/// Tests one vector index in slices: the objects whose ids begin alike.
///
/// A filtered search skips what is not indexed, so it finds fewer objects than the filter alone
/// counts. A slice that differs is divided until its ids can be listed, and the missing ones read.
final class SliceTest {
  private typealias Unknown = TestResult.Reason

  /// An object from before the test that has a vector, and that a search did not find.
  private struct Suspect {
    var id: String
    var slice: String
    /// Whether a write of it cannot be under way any more.
    var isOld: Bool
  }

  private let node: NodeReader
  private let settings: IndexSettings
  private let startMilliseconds = Int(Date().timeIntervalSince1970 * 1000)
  private var reading: IndexReading
  /// The object near which all searches look.
  private var probe: String = ""
  private var suspects: [Suspect] = []
  /// The objects that search misses in slices which were not divided.
  private var counted: Int = 0
  private var withoutVector: Int = 0

  /// The default of `flatSearchCutoff`; it also bounds the server's memory for one search.
  private static let maxSlice = 40_000
  private static let maxListed = 100
  /// After so many suspects, and no object without a vector, further differences are only counted.
  private static let enoughSuspects = 10
  private static let longestWriteMilliseconds = 60_000
  private static let idLength = 36
  private static let hyphenOffsets: Set<Int> = [8, 13, 18, 23]

  init(_ node: NodeReader, _ settings: IndexSettings, of collection: String, tenant: String?) {
    (self.node, self.settings) = (node, settings)
    reading = IndexReading(
      collection: collection, tenant: tenant, vector: settings.vector, result: .passed,
      hasRebuild: settings.type == "hnsw")
  }

  func run() -> IndexReading {
    var stored = 0
    do throws(Unknown) {
      stored = try count("")
      guard stored > 0, try findProbe() else { return reading }
      try test("", stored: stored)
      try confirmRecentSuspects(stored: stored)
    } catch {
      reading.result = .unknown(error)
      reading.untested = max(0, stored - reading.expected - withoutVector)
      suspects.removeAll { !$0.isOld }
    }
    guard !suspects.isEmpty else { return reading }
    reading.missing = suspects.count + counted
    // No server has shown how exact a search of several vectors for each object is.
    let isProven: Bool = !settings.has("multivector") || reading.missing == reading.expected
    reading.result = isProven ? .failed : .unknown(.unsupported)
    return reading
  }

  private func test(_ slice: String, stored: Int) throws(Unknown) {
    guard stored > 0 else { return }
    guard stored < Self.maxSlice else { return try divide(slice, stored: stored) }
    let found: Int = try count(slice, searching: stored)
    // A new object would stand in for a missing one, so the count must not have changed.
    let after: Int = try count(slice)
    if found == stored, after == stored { return reading.expected += stored }
    guard max(stored, after) < settings.exactBelow else { return try divide(slice, stored: after) }
    if suspects.count >= Self.enoughSuspects, withoutVector == 0, after == stored {
      reading.expected += stored
      counted += max(0, stored - found)
    } else if after < Self.maxListed, let ids = try unfoundIDs(in: slice) {
      try examine(ids, in: slice, stored: after)
    } else {
      try divide(slice, stored: after)
    }
  }

  private func divide(_ slice: String, stored: Int) throws(Unknown) {
    guard slice.count < Self.idLength else { throw .unsupported }
    let start: String = Self.hyphenOffsets.contains(slice.count) ? slice + "-" : slice
    var covered = 0
    for digit in "0123456789abcdef" {
      let part: Int = try count("\(start)\(digit)")
      covered += part
      // The parts add up to the whole, apart from writes, unless the server misreads the filter.
      guard covered <= 2 * stored + Self.maxListed else { throw .unsupported }
      try test("\(start)\(digit)", stored: part)
    }
    guard covered >= stored / 2 else { throw .unsupported }
  }

  /// Reads the objects that a search did not find.
  private func examine(_ ids: [String], in slice: String, stored: Int) throws(Unknown) {
    var (found, vectorless) = ([Suspect](), 0)
    for id in ids {
      let object = try node.get("/v1/objects/\(reading.collection)/\(id)?\(objectQuery)")
      let written: Int = object["lastUpdateTimeUnix"]?.integer ?? 0
      if dimensions(of: object) == 0 {
        vectorless += 1
      } else if written < startMilliseconds {
        let isOld: Bool = written < startMilliseconds - Self.longestWriteMilliseconds
        found.append(Suspect(id: id, slice: slice, isOld: isOld))
      }
    }
    if !found.isEmpty, try isIndexing() { throw .queued }
    suspects += try stillMissing(found)
    withoutVector += vectorless
    reading.expected += max(found.count, stored - vectorless)
  }

  /// A batch stores its objects before it indexes them, so recent ones count only if nothing moves.
  private func confirmRecentSuspects(stored: Int) throws(Unknown) {
    guard !suspects.isEmpty, !suspects.contains(where: \.isOld) else { return }
    Poller.sleep(seconds: 0.5)
    let lasting: [Suspect] = try stillMissing(suspects)
    if lasting.isEmpty, counted == 0 { return suspects = [] }
    guard lasting.count == suspects.count, try count("") == stored else { throw .queued }
  }

  private func stillMissing(_ earlier: [Suspect]) throws(Unknown) -> [Suspect] {
    var ids: Set<String> = []
    for slice in Set(earlier.map(\.slice)) {
      ids.formUnion(try unfoundIDs(in: slice) ?? earlier.map(\.id))
    }
    return earlier.filter { ids.contains($0.id) }
  }

  // MARK: Requests

  private var objectQuery: String {
    "include=vector" + (reading.tenant.map { "&tenant=\($0)" } ?? "")
  }

  private func dimensions(of object: JSONValue) -> Int {
    (reading.vector.map { object["vectors"]?[$0] } ?? object["vector"])?.elements.count ?? 0
  }

  /// Looks for the first object that has the vector; false if there is none.
  private func findProbe() throws(Unknown) -> Bool {
    while reading.dimensions == 0 {
      let limit: Int = probe.isEmpty ? 1 : Self.maxListed
      let page = try node.get(
        "/v1/objects?class=\(reading.collection)&limit=\(limit)&after=\(probe)&\(objectQuery)")
      guard ReplicaDifference.versions(in: page, after: probe) != nil else { throw .noAnswer }
      let objects: [JSONValue] = page["objects"]?.elements ?? []
      guard let next = objects.first(where: { dimensions(of: $0) > 0 }) ?? objects.last else {
        return false
      }
      (probe, reading.dimensions) = (next["id"]?.string ?? "", dimensions(of: next))
    }
    return true
  }

  private func isIndexing() throws(Unknown) -> Bool {
    NodeStatus.all(in: try node.get("/v1/nodes/\(reading.collection)?output=verbose"))
      .flatMap { $0.shards ?? [] }.contains { reading.isAbout($0) && $0.isIndexing }
  }

  private var search: String {
    let target: String = reading.vector.map { #",targetVectors:["\#($0)"]"# } ?? ""
    return #"nearObject:{id:"\#(probe)"\#(target)},"#
  }

  /// The objects of a slice; with a limit, those that a search finds.
  private func count(_ slice: String, searching limit: Int? = nil) throws(Unknown) -> Int {
    let arguments: String = limit.map { "\(search)objectLimit:\($0)," } ?? ""
    let row: JSONValue? = try rows("Aggregate", arguments, slice, "meta{count}").first
    guard let count = row?["meta"]?["count"]?.integer, (0..<1 << 40).contains(count) else {
      throw .noAnswer
    }
    return count
  }

  /// The ids that the filter lists and a search does not; nil if the slice has outgrown a list.
  private func unfoundIDs(in slice: String) throws(Unknown) -> [String]? {
    func ids(_ arguments: String) throws(Unknown) -> [String] {
      try rows("Get", "\(arguments)limit:\(Self.maxListed),", slice, "_additional{id}")
        .compactMap { $0["_additional"]?["id"]?.string }.filter(ReplicaDifference.isID)
    }
    let (stored, found) = (try ids(""), try ids(search))
    guard max(stored.count, found.count) < Self.maxListed else { return nil }
    return Set(stored).subtracting(found).sorted()
  }

  private func rows(_ verb: String, _ arguments: String, _ slice: String, _ fields: String)
    throws(Unknown) -> [JSONValue]
  {
    let tenant: String = reading.tenant.map { #"tenant:"\#($0)","# } ?? ""
    let all: String = tenant + arguments + HTTPRequest.filter(idPrefix: slice)
    let query = "{\(verb){\(reading.collection)(\(all)){\(fields)}}}"
    let rows = try node.get("/v1/graphql", graphQL: query)["data"]?[verb]?[reading.collection]
    guard let rows, rows.isArray else { throw .noAnswer }
    return rows.elements
  }
}
