import Basics
import Synchronization

/// The original update times of copied objects, for later copies into the same target.
///
/// A server gives a copy the time of its write, so it would look newer than every other source.
/// The ledger lies in numbered parts on disk. A copy goes through the ids in order, so only the
/// sections in use are in memory: a tenant, or the ids of a collection that begin alike.
package final class VersionLedger: Sendable {
  /// The times of one object in milliseconds; 0 stands for none.
  struct Entry: Equatable, Sendable {
    /// The target's version with the time `written` has the content of the time `original`.
    var written = 0
    var original = 0
    /// The version whose write was announced, and not compared yet.
    var pending = 0
  }

  private struct State {
    var partCount: Int = 0
    /// By section, the numbers of the parts with lines about it.
    var parts: [UInt64: [Int]] = [:]
    var loaded: [UInt64: [UInt64: Entry]] = [:]
    /// The lines that were read into `loaded` since it was emptied.
    var loadedLines: Int = 0
    var isPartial: Bool
  }

  private let state: Mutex<State>
  private let read: @Sendable (Int) -> String?
  private let store: @Sendable (Int, String) throws -> Void
  private static let maxLoadedLines = 100_000
  private static let maxSectionEntries = 3_000_000
  /// The section of the lines of older releases, which name none.
  private static let olderSection: UInt64 = 0

  /// `read` returns what `store` got, from part 1 on; `isPartial` says that copies ran without a ledger.
  package init(
    parts: Int, isPartial: Bool, read: @escaping @Sendable (Int) -> String?,
    store: @escaping @Sendable (Int, String) throws -> Void
  ) {
    var first = State(loaded: [Self.olderSection: [:]], isPartial: isPartial)
    for index in 0..<parts { Self.append(read(index + 1), to: &first) }
    (self.read, self.store) = (read, store)
    state = Mutex(first)
  }

  /// What is known of an object; one that may have been left out counts as pending since ever.
  func entry(of object: ObjectVersions) -> Entry {
    let (key, section) = (Self.key(object), Self.section(object))
    return state.withLock { state in
      if state.loaded[section] == nil { load(section, into: &state) }
      let tables = [section, Self.olderSection].compactMap { state.loaded[$0] }
      let isFull: Bool = tables.contains { $0.count >= Self.maxSectionEntries }
      return tables.compactMap { $0[key] }.first
        ?? Entry(pending: state.isPartial || isFull ? 1 : 0)
    }
  }

  private func load(_ section: UInt64, into state: inout State) {
    if state.loadedLines > Self.maxLoadedLines {
      (state.loaded, state.loadedLines) = (state.loaded.filter { $0.key == Self.olderSection }, 0)
    }
    state.loaded[section] = [:]
    for number in state.parts[section] ?? [] { Self.apply(read(number), only: section, to: &state) }
  }

  /// Notes the writes that these objects are about to get, so that no kill hides one.
  func announce(_ objects: [ObjectVersions]) throws(CopyError) {
    try update(objects.filter { $0.isReplaceable && !$0.isIdentical }) {
      $1.pending = $0.newest.updated
    }
  }

  /// Notes which version the target has of objects that were just compared.
  func confirm(_ objects: [ObjectVersions]) throws(CopyError) {
    try update(objects) { object, entry in
      guard let target = object.target, object.hasValues,
        entry.pending == object.newest.updated || object.targetTime < object.newest.updated
      else { return }
      entry = Entry(written: target.updated, original: object.newest.updated)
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
      part += "\(Self.section(object))\n"
    }
    guard !part.isEmpty else { return }
    do {
      try state.withLock { state in
        try store(state.partCount + 1, part)
        Self.append(part, to: &state)
      }
    } catch {
      throw CopyError(message: "the times of copied objects cannot be saved in this folder")
    }
  }

  private static func append(_ part: String?, to state: inout State) {
    state.partCount += 1
    for section in apply(part, to: &state) {
      state.parts[section, default: []].append(state.partCount)
    }
  }

  /// Takes the lines of a part into the loaded sections, and returns all sections that it names.
  @discardableResult
  private static func apply(_ part: String?, only wanted: UInt64? = nil, to state: inout State)
    -> Set<UInt64>
  {
    if part == nil { state.isPartial = true }
    var sections: Set<UInt64> = []
    // A line is `KEY WRITTEN ORIGINAL PENDING SECTION`.
    for fields in (part ?? "").split(separator: "\n").map({ $0.split(separator: " ") }) {
      let times: [Int] = fields.dropFirst().prefix(3).compactMap { Int($0) }
      guard times.count == 3, let key = UInt64(fields[0]) else { continue }
      let section: UInt64 = fields.dropFirst(4).first.flatMap { UInt64($0) } ?? olderSection
      sections.insert(section)
      guard section == wanted ?? section, let count = state.loaded[section]?.count,
        count < maxSectionEntries || state.loaded[section]?[key] != nil
      else { continue }
      state.loaded[section]?[key] = Entry(written: times[0], original: times[1], pending: times[2])
      state.loadedLines += 1
    }
    return sections
  }

  private static func section(_ object: ObjectVersions) -> UInt64 {
    let start: Substring = object.partition.tenant == nil ? object.id.prefix(2) : ""
    return FNV.hash("\(object.partition.displayName)/\(start)".utf8)
  }

  private static func key(_ object: ObjectVersions) -> UInt64 {
    FNV.hash("\(object.partition.displayName)/\(object.id)".utf8)
  }
}
