import Basics
import Synchronization

/// The original update times of copied objects, for later copies into the same target.
///
/// A server gives a copy the time of its write, so it would look newer than every other source.
/// The ledger lies in numbered parts on disk, each about one page of ids. Only the ranges of the parts
/// are in memory.
package final class VersionLedger: Sendable {
  /// The times of one object in milliseconds; 0 stands for none.
  struct Entry: Equatable, Sendable {
    /// The target's version with the time `written` has the content of the time `original`.
    var written = 0
    var original = 0
    /// The version whose write was announced, and not compared yet.
    var pending = 0
    /// The generation of the target that was seen to have the object.
    var storedIn = 0
  }

  private struct State {
    var partCount: Int = 0
    /// By partition, the number of each part with its range of ids.
    var parts: [String: [(number: Int, ids: ClosedRange<String>)]] = [:]
    /// The entries of the parts that name no range.
    var older: [UInt64: Entry] = [:]
    var isPartial: Bool
  }

  private let state: Mutex<State>
  private let generation: Int?
  private let restarts: [String: Int]
  private let read: @Sendable (Int) -> String?
  private let store: @Sendable (Int, String) throws -> Void
  private static let maxOlderEntries = 3_000_000

  /// `read` returns what `store` got, from part 1 on; `isPartial` says that copies ran without a ledger.
  ///
  /// Within one `generation`, from 1 on, only a delete takes an object out of the target. `restarts`
  /// says how many generations each collection is ahead, because it was copied again.
  package init(
    parts: Int, isPartial: Bool, generation: Int? = nil, restarts: [String: Int] = [:],
    read: @escaping @Sendable (Int) -> String?,
    store: @escaping @Sendable (Int, String) throws -> Void
  ) {
    var first = State(isPartial: isPartial)
    for index in 0..<parts { Self.append(read(index + 1), to: &first) }
    (self.read, self.store) = (read, store)
    self.generation = generation
    self.restarts = restarts
    state = Mutex(first)
  }

  /// Adds what is known of a page's objects; one that may have been left out is pending since ever.
  func addHistories(to page: inout [ObjectVersions]) {
    guard let first = page.first, let ids = Self.ids(of: page) else { return }
    let (known, keys) = (state.withLock { $0 }, page.map(Self.key))
    var (entries, isPartial) = ([UInt64: Entry](), known.isPartial)
    let wanted = Set(keys)
    for part in known.parts[first.partition.displayName] ?? []
    where part.ids.overlaps(ids) {
      let text: String? = read(part.number)
      if text == nil { isPartial = true }
      for (key, entry) in Self.entries(in: text) where wanted.contains(key) { entries[key] = entry }
    }
    for (index, key) in keys.enumerated() {
      page[index].history = entries[key] ?? known.older[key] ?? Entry(pending: isPartial ? 1 : 0)
    }
  }

  /// Notes the writes that these objects are about to get, so that no kill hides one.
  func announce(_ objects: [ObjectVersions]) throws(CopyError) {
    try update(objects.filter(\.needsWrite)) {
      $1.pending = $0.newest.updated
    }
  }

  /// Notes that the target has these objects, as they were read before their writes.
  func acknowledge(_ objects: [ObjectVersions]) throws(CopyError) {
    guard let generation = objects.first.flatMap(generation(of:)) else { return }
    try update(objects) { object, entry in
      // The history is from before the announcement, which must not be undone.
      if object.needsWrite { entry.pending = object.newest.updated }
      entry.storedIn = generation
    }
  }

  /// Whether the target had an object, and lacks it now.
  func isDeleted(_ object: ObjectVersions) -> Bool {
    object.target == nil && hasArrived(object)
  }

  func hasArrived(_ object: ObjectVersions) -> Bool {
    object.history.storedIn == generation(of: object)
  }

  package var isEmpty: Bool { state.withLock { $0.partCount == 0 } }

  func hasEntries(for partition: CopyPartition) -> Bool {
    state.withLock { $0.parts[partition.displayName] != nil }
  }

  private func generation(of object: ObjectVersions) -> Int? {
    generation.map { $0 + restarts[object.partition.collection, default: 0] }
  }

  /// Notes which version the target has of objects that were just compared.
  func confirm(_ objects: [ObjectVersions]) throws(CopyError) {
    try update(objects) { object, entry in
      guard let target = object.target, object.hasValues,
        entry.pending == object.newest.updated || object.targetTime < object.newest.updated
      else { return }
      entry = Entry(
        written: target.updated, original: object.newest.updated, storedIn: entry.storedIn)
    }
  }

  private func update(
    _ objects: [ObjectVersions], _ change: (ObjectVersions, inout Entry) -> Void
  ) throws(CopyError) {
    var part = ""
    for object in objects {
      var entry = object.history
      change(object, &entry)
      guard entry != object.history else { continue }
      part += "\(Self.key(object)) \(entry.written) \(entry.original) \(entry.pending) "
      part += "\(entry.storedIn)\n"
    }
    guard !part.isEmpty, let first = objects.first, let ids = Self.ids(of: objects) else { return }
    part = "\(ids.lowerBound)/\(ids.upperBound)/\(first.partition.displayName)\n" + part
    do {
      try state.withLock { state in
        try store(state.partCount + 1, part)
        Self.append(part, to: &state)
      }
    } catch {
      throw CopyError(
        message: "the times of copied objects cannot be saved in this folder or the volume")
    }
  }

  /// Takes in a part, whose first line is `FIRST-ID/LAST-ID/PARTITION`.
  private static func append(_ part: String?, to state: inout State) {
    state.partCount += 1
    let head: [String] = (part ?? "").prefix { $0 != "\n" }.split(separator: "/").map(String.init)
    if head.count == 3, head[0] <= head[1] {
      state.parts[head[2], default: []].append((state.partCount, head[0]...head[1]))
      return
    }
    if part == nil { state.isPartial = true }
    for (key, entry) in entries(in: part) {
      let hasRoom: Bool = state.older.count < maxOlderEntries || state.older[key] != nil
      if hasRoom { state.older[key] = entry } else { state.isPartial = true }
    }
  }

  /// Reads the lines of the form `KEY WRITTEN ORIGINAL PENDING GENERATION`; older releases wrote no generation.
  private static func entries(in part: String?) -> [(key: UInt64, entry: Entry)] {
    (part ?? "").split(separator: "\n").compactMap { line in
      let fields: [Substring] = line.split(separator: " ")
      let times: [Int] = fields.dropFirst().prefix(3).compactMap { Int($0) }
      guard times.count == 3, let key = UInt64(fields[0]) else { return nil }
      let storedIn: Int = fields.dropFirst(4).first.flatMap { Int($0) } ?? 0
      return (
        key, Entry(written: times[0], original: times[1], pending: times[2], storedIn: storedIn)
      )
    }
  }

  private static func ids(of objects: [ObjectVersions]) -> ClosedRange<String>? {
    guard let low = objects.map(\.id).min(), let high = objects.map(\.id).max() else { return nil }
    return low...high
  }

  private static func key(_ object: ObjectVersions) -> UInt64 {
    FNV.hash("\(object.partition.displayName)/\(object.id)".utf8)
  }
}
