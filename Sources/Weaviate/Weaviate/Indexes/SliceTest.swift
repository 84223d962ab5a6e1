import Essentials
import Platform

/// Tests one vector index in slices of ids.
///
/// A filtered search skips what is not indexed, so it finds fewer objects than the filter alone
/// counts. A slice that differs is divided until its ids can be listed, and the missing ones read.
/// The test passes only if the slices add up to all objects.
final class SliceTest {
  private typealias Unknown = TestResult.Reason

  /// How far a test has come without finding a gap, for the next one to go on.
  struct Checkpoint: Equatable, Sendable {
    var last: IDSlice
    /// The objects in all slices up to that one, and those of them without a vector.
    var covered: Int
    var withoutVector: Int
    /// The plain count when the test began.
    var total: Int
  }

  /// An object from before the test that has a vector, and that a search did not find.
  private struct Suspect {
    var id: String
    var slice: IDSlice
    /// Whether a write of it cannot be under way any more.
    var isOld: Bool
  }

  private let queries: IndexQueries
  private let settings: IndexSettings
  private let resumed: Checkpoint?
  private let startMilliseconds = Int(Date().timeIntervalSince1970 * 1000)
  private var reading: IndexReading
  private var search: String = ""
  private var total: Int
  private var covered: Int
  private var withoutVector: Int
  private var suspects: [Suspect] = []
  /// The objects that search misses in slices which were not divided.
  private var counted: Int = 0
  /// Whether the parts of a slice did not add up to it.
  private var hasRemainder: Bool = false

  /// A filter costs by the ids that it matches, so slices are planned to be no larger.
  private static let plannedSlice = 5_000
  /// The default of `flatSearchCutoff`; it also bounds the server's memory for one search.
  private static let maxSlice = 40_000
  /// If so many ids in a row share so many more digits, their slice may exceed `maxSlice`.
  private static let denseSample = (ids: 8, digits: 3)
  /// After so many suspects, and no object without a vector, further differences are only counted.
  private static let enoughSuspects = 10
  private static let longestWriteMilliseconds = 60_000

  init(
    _ node: NodeReader, _ settings: IndexSettings, of index: IndexReading,
    from checkpoint: Checkpoint? = nil
  ) {
    queries = IndexQueries(node: node, index: index)
    self.settings = settings
    resumed = checkpoint
    reading = index
    reading.checkpoint = checkpoint
    total = checkpoint?.total ?? 0
    covered = checkpoint?.covered ?? 0
    withoutVector = checkpoint?.withoutVector ?? 0
  }

  func run() -> IndexReading {
    do throws(Unknown) {
      try testIndex()
      reading.result = .passed
    } catch {
      reading.result = .unknown(error)
      reading.untested = max(0, total - covered)
      suspects.removeAll { !$0.isOld }
    }
    if !suspects.isEmpty {
      reading.result = .failed
      reading.missing = suspects.count + counted
    }
    reading.expected = max(reading.missing, covered - withoutVector)
    if reading.result != .unknown(.tooSlow) { reading.checkpoint = nil }
    return reading
  }

  private func testIndex() throws(Unknown) {
    total = try queries.total()
    guard let probe = try queries.firstObjectWithVector() else { return }
    reading.dimensions = probe.vector.count
    search = queries.search(near: probe)
    switch settings.kind.test {
    case .noTest: throw .unprovenKind
    case .anyResult: try testWhetherEmpty(probe)
    case .slices:
      try walk(.all)
      try confirmRecentSuspects()
      if suspects.isEmpty { try requireAllCovered() }
    }
  }

  private func testWhetherEmpty(_ probe: IndexQueries.Object) throws(Unknown) {
    guard try !queries.hasResult(search) else { throw .unprovenKind }
    Poller.sleep(seconds: 0.5)
    guard try !queries.isIndexing(), try queries.total() == total else { throw .queued }
    guard try !queries.hasResult(search) else { throw .unprovenKind }
    suspects = [Suspect(id: probe.id, slice: .all, isOld: true)]
    covered = total
    counted = max(0, total - 1)
  }

  // MARK: Slices

  /// Tests a slice of unknown size; one that may be large is divided without being counted.
  private func walk(_ slice: IDSlice) throws(Unknown) {
    if let last = resumed?.last, slice.isDone(after: last) { return }
    let isBegun: Bool = resumed.map { slice.encloses($0.last) } ?? false
    if !isBegun, try !mayBeLarge(slice) { return try test(slice, stored: queries.count(in: slice)) }
    for part in slice.parts { try walk(part) }
  }

  private func mayBeLarge(_ slice: IDSlice) throws(Unknown) -> Bool {
    guard !slice.hasMixedCase else { return false }
    if slice.share(of: total) > Self.plannedSlice { return true }
    guard total - covered >= Self.maxSlice else { return false }
    // Ids that count up, or begin with a time, all lie in a few slices.
    let sample = try queries.objects(after: slice.cursor, limit: Self.denseSample.ids)
    guard sample.count == Self.denseSample.ids else { return false }
    let start: Substring = sample[0].id.prefix(slice.prefix.count + Self.denseSample.digits)
    return start.hasPrefix(slice.prefix.lowercased())
      && sample.allSatisfy { $0.id.hasPrefix(start) }
  }

  private func test(_ slice: IDSlice, stored: Int) throws(Unknown) {
    guard stored > 0 else { return finish(slice, stored: 0) }
    guard stored < Self.maxSlice else { return try divide(slice, stored: stored) }
    let found: Int = try queries.count(in: slice, foundBy: search, limit: stored)
    // A new object would stand in for a missing one, so the count must not have changed.
    let after: Int = try queries.count(in: slice)
    if found == stored, after == stored { return finish(slice, stored: stored) }
    guard max(stored, after) < settings.exactBelow else { return try divide(slice, stored: after) }
    if suspects.count >= Self.enoughSuspects, withoutVector == 0, after == stored {
      counted += max(0, stored - found)
    } else if after < queries.maxListed, let ids = try queries.ids(in: slice, missedBy: search) {
      try examine(ids, in: slice)
    } else {
      return try divide(slice, stored: after)
    }
    finish(slice, stored: after)
  }

  private func finish(_ slice: IDSlice, stored: Int) {
    covered += stored
    guard suspects.isEmpty, !hasRemainder else { return }
    reading.checkpoint = Checkpoint(
      last: slice, covered: covered, withoutVector: withoutVector, total: resumed?.total ?? total)
  }

  private func divide(_ slice: IDSlice, stored: Int) throws(Unknown) {
    guard !slice.parts.isEmpty else { throw .unsupported }
    var sum = 0
    for part in slice.parts where !part.endsInCapital || sum != stored {
      let count: Int = try queries.count(in: part)
      sum += count
      // No writer explains this much, so the server misreads the filter.
      guard sum <= 2 * stored + queries.maxListed else { throw .unsupported }
      try test(part, stored: count)
    }
    if sum != stored, try queries.count(in: slice) == stored { hasRemainder = true }
  }

  // MARK: The sum

  /// Fails unless the slices add up to the plain count, or else to the objects that are listed.
  private func requireAllCovered() throws(Unknown) {
    let totals: [Int] = [resumed?.total ?? total, total, try queries.total()].sorted()
    if !hasRemainder, (totals[0]...totals[2]).contains(covered) { return }
    let mayList: Bool = total < Self.maxSlice || queries.node.secondsLeft.isInfinite
    guard totals[0] == totals[2], mayList else { throw .incomplete }
    let listed: Int = try countUnchangedObjects()
    if listed == covered { return }
    // Objects that came and went between two reports leave no trace in the listing.
    guard resumed == nil, try queries.total() == total else { throw .incomplete }
    reading.filterSurplus = covered - listed
    throw .miscounted
  }

  /// Counts by listing; it fails if somebody has written since the test began.
  private func countUnchangedObjects() throws(Unknown) -> Int {
    var count = 0
    var page = try queries.objects(after: "", limit: queries.maxListed)
    while let last = page.last {
      guard page.allSatisfy({ $0.written < startMilliseconds }) else { throw .incomplete }
      count += page.count
      page = try queries.objects(after: last.id, limit: queries.maxListed)
    }
    return count
  }

  // MARK: Missing objects

  /// Reads the objects that a search did not find.
  private func examine(_ ids: [String], in slice: IDSlice) throws(Unknown) {
    var found: [Suspect] = []
    var vectorless = 0
    for id in ids {
      let object = try queries.object(id)
      if object.vector.isEmpty {
        vectorless += 1
      } else if object.written < startMilliseconds {
        let isOld: Bool = object.written < startMilliseconds - Self.longestWriteMilliseconds
        found.append(Suspect(id: id, slice: slice, isOld: isOld))
      }
    }
    if !found.isEmpty, try queries.isIndexing() { throw .queued }
    suspects += try stillMissing(found)
    withoutVector += vectorless
  }

  /// A batch stores its objects before it indexes them, so recent ones count only if nothing moves.
  private func confirmRecentSuspects() throws(Unknown) {
    guard !suspects.isEmpty, !suspects.contains(where: \.isOld) else { return }
    Poller.sleep(seconds: 0.5)
    let lasting: [Suspect] = try stillMissing(suspects)
    if lasting.isEmpty, counted == 0 { return suspects = [] }
    guard lasting.count == suspects.count, try queries.total() == total else { throw .queued }
  }

  private func stillMissing(_ earlier: [Suspect]) throws(Unknown) -> [Suspect] {
    var ids: Set<String> = []
    for slice in Set(earlier.map(\.slice)) {
      ids.formUnion(try queries.ids(in: slice, missedBy: search) ?? earlier.map(\.id))
    }
    return earlier.filter { ids.contains($0.id) }
  }
}
