import Essentials
import JSON
import Platform

/// Tests whether a filter and one vector index have every id that a node stores.
///
/// A filtered search skips what either index lacks. A slice with such ids is divided until it is
/// small; then the filter alone tells the two apart, and the objects are read.
final class SliceTest {
  private typealias Unknown = TestResult.Reason

  /// How far a test has come without finding damage, for the next one to go on.
  struct Checkpoint: Equatable, Sendable {
    var lastID: String
    /// The objects up to that id, and those of them without a vector.
    var covered: Int
    var withoutVector: Int
  }

  /// The objects from before the test that one index lacks.
  private struct Lack {
    var count: Int = 0
    /// Whether no write of them can be under way any more.
    var isProven: Bool = false
    /// The first ones, for a second look.
    var examples: [(slice: IDSlice, ids: Set<String>)] = []
  }

  private let queries: IndexQueries
  private let settings: IndexSettings
  private let startMilliseconds = Int(Date().timeIntervalSince1970 * 1000)
  private var reading: IndexReading
  /// Nil while only the filter is tested.
  private var search: String?
  private var total: Int = 0
  private var covered: Int
  private var withoutVector: Int
  private var unindexed = Lack()
  private var unfiltered = Lack()

  /// The most objects of a slice whose missing ones are read.
  private static let smallSlice = 100
  /// After so many missing objects, and none without a vector, further ones are not read.
  private static let enoughExamples = 10
  private static let longestWriteMilliseconds = 60_000

  init(
    _ node: NodeReader, _ settings: IndexSettings, of index: IndexReading,
    from checkpoint: Checkpoint? = nil
  ) {
    queries = IndexQueries(node: node, index: index)
    self.settings = settings
    reading = index
    reading.checkpoint = checkpoint
    covered = checkpoint?.covered ?? 0
    withoutVector = checkpoint?.withoutVector ?? 0
  }

  func run() -> IndexReading {
    do throws(Unknown) {
      total = try queries.total()
      reading.result = try testSlices()
    } catch {
      reading.result = .unknown(error)
      reading.untested = max(0, total - covered)
    }
    if unfiltered.isProven {
      reading.result = .unknown(.unfiltered)
      reading.unfiltered = unfiltered.count
    }
    if unindexed.isProven {
      reading.result = .failed
      reading.missing = unindexed.count
    }
    reading.expected = max(reading.missing, covered - withoutVector)
    if ![.tooSlow, .unfiltered].contains(reading.result.reason) { reading.checkpoint = nil }
    return reading
  }

  /// Returns the result unless objects are missing.
  private func testSlices() throws(Unknown) -> TestResult {
    let kind: IndexKind.Test = settings.kind.test
    var slices = SliceReader(
      queries, after: reading.checkpoint?.lastID, wantsProbe: kind != .filterOnly)
    while let slice = try slices.next() {
      if search == nil, let probe = slices.probe {
        reading.dimensions = queries.vector(of: probe).count
        guard kind == .slices else { return try testUnprovenKind(near: probe, slice, &slices) }
        search = queries.search(near: probe)
      }
      try test(slice)
    }
    unfiltered = try confirmed(unfiltered, missedBy: nil)
    unindexed = try confirmed(unindexed, missedBy: search)
    return .passed
  }

  /// Tests whether the index is empty, and the filter unless that takes more than one report.
  private func testUnprovenKind(near probe: JSONValue, _ first: IDSlice, _ rest: inout SliceReader)
    throws(Unknown) -> TestResult
  {
    // A later test has to meet an object with a vector again.
    let checkpoint: Checkpoint? = reading.checkpoint
    defer { reading.checkpoint = checkpoint }
    let isEmpty: Bool = settings.kind.test == .anyResult ? try findsNothing(near: probe) : false
    defer {
      if isEmpty { unindexed = Lack(count: max(1, covered - withoutVector), isProven: true) }
    }
    try test(first)
    guard total <= SliceReader.maxObjects || queries.listing.node.secondsLeft.isInfinite else {
      throw .unprovenKind
    }
    while let slice = try rest.next() { try test(slice) }
    unfiltered = try confirmed(unfiltered, missedBy: nil)
    return .unknown(.unprovenKind)
  }

  private func findsNothing(near probe: JSONValue) throws(Unknown) -> Bool {
    let search: String = queries.search(near: probe)
    guard try !queries.hasResult(search) else { return false }
    Poller.sleep(seconds: 0.5)
    guard try !queries.isIndexing(), try queries.total() == total else { throw .queued }
    return try !queries.hasResult(search)
  }

  // MARK: Slices

  private func test(_ slice: IDSlice) throws(Unknown) {
    guard let missed = try queries.ids(in: slice, missedBy: search) else {
      return try divide(slice)
    }
    guard !missed.isEmpty else { return finish(slice) }
    let isSmall: Bool = slice.objects.count <= Self.smallSlice
    let isSearchKnown: Bool = unindexed.count >= Self.enoughExamples && withoutVector == 0
    let isFilterKnown: Bool = unfiltered.count >= Self.enoughExamples
    guard isSmall || isSearchKnown || isFilterKnown, try isExact(in: slice),
      let ofFilter = try queries.ids(in: slice, missedBy: nil)?.intersection(missed)
    else { return try divide(slice) }
    let ofSearch: Set<String> = search == nil ? [] : missed.subtracting(ofFilter)
    let needsReads: Bool =
      !ofSearch.isEmpty && !isSearchKnown || !ofFilter.isEmpty && !isFilterKnown
    if !needsReads {
      unindexed.count += ofSearch.count
      unfiltered.count += ofFilter.count
    } else if isSmall {
      try examine(missedByFilter: ofFilter, in: slice)
      try examine(missedBySearch: ofSearch, in: slice)
    } else {
      return try divide(slice)
    }
    finish(slice)
  }

  private func isExact(in slice: IDSlice) throws(Unknown) -> Bool {
    guard search != nil else { return true }
    return try queries.entries(in: slice) < settings.exactBelow
  }

  private func divide(_ slice: IDSlice) throws(Unknown) {
    let parts: [IDSlice] = slice.parts
    guard !parts.isEmpty else { throw .unsupported }
    for part in parts { try test(part) }
  }

  private func finish(_ slice: IDSlice) {
    covered += slice.objects.count
    if reading.dimensions == 0 { withoutVector += slice.objects.count }
    guard unindexed.count + unfiltered.count == 0, let last = slice.objects.last else { return }
    reading.checkpoint = Checkpoint(lastID: last.id, covered: covered, withoutVector: withoutVector)
  }

  // MARK: Missing objects

  private func examine(missedByFilter ids: Set<String>, in slice: IDSlice) throws(Unknown) {
    guard !settings.hidesExpiredObjects else { return }
    let stored: [ListedObject] = try unchanged(ids).map(\.object)
    try add(stored, in: slice, missedBy: nil, to: &unfiltered)
  }

  private func examine(missedBySearch ids: Set<String>, in slice: IDSlice) throws(Unknown) {
    let stored = try unchanged(ids)
    let withVector: [ListedObject] = stored.filter(\.hasVector).map(\.object)
    if !withVector.isEmpty, try queries.isIndexing() { throw .queued }
    try add(withVector, in: slice, missedBy: search, to: &unindexed)
    withoutVector += stored.count - withVector.count
  }

  /// Reads objects, and leaves out those that were written or deleted since the test began.
  private func unchanged(_ ids: Set<String>) throws(Unknown)
    -> [(object: ListedObject, hasVector: Bool)]
  {
    var found: [(object: ListedObject, hasVector: Bool)] = []
    for id in ids.sorted() {
      let value: JSONValue = try queries.object(id)
      guard let object = ListedObject(value), object.written < startMilliseconds else { continue }
      found.append((object, !queries.vector(of: value).isEmpty))
    }
    return found
  }

  /// Adds the objects that the same query misses once more.
  private func add(
    _ objects: [ListedObject], in slice: IDSlice, missedBy search: String?, to lack: inout Lack
  ) throws(Unknown) {
    guard !objects.isEmpty else { return }
    let missed: Set<String>? = try queries.ids(in: slice, missedBy: search)
    let lasting: [ListedObject] = objects.filter { missed?.contains($0.id) ?? true }
    guard let oldest = lasting.map(\.written).min() else { return }
    lack.count += lasting.count
    if oldest < startMilliseconds - Self.longestWriteMilliseconds { lack.isProven = true }
    if lack.examples.count < Self.enoughExamples {
      lack.examples.append((slice, Set(lasting.map(\.id))))
    }
  }

  /// A batch stores its objects before it indexes them, so recent ones count only if nothing moves.
  private func confirmed(_ lack: Lack, missedBy search: String?) throws(Unknown) -> Lack {
    guard lack.count > 0, !lack.isProven else { return lack }
    Poller.sleep(seconds: 0.5)
    var arrived = 0
    for (slice, ids) in lack.examples {
      arrived += ids.subtracting(try queries.ids(in: slice, missedBy: search) ?? ids).count
    }
    if arrived == lack.count { return Lack() }
    guard arrived == 0, try queries.total() == total else { throw .queued }
    return Lack(count: lack.count, isProven: true)
  }
}
