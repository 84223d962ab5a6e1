import Basics
import Synchronization

/// The original update times of copied objects, for later copies into the same target.
///
/// A server gives a copy the time of its write, so it would look newer than every other source.
package final class VersionLedger: Sendable {
  /// The times of one object in milliseconds; 0 stands for none.
  struct Entry: Equatable, Sendable {
    /// The target's version with the time `written` has the content of the time `original`.
    var written = 0
    var original = 0
    /// The version whose write was announced, and not compared yet.
    var pending = 0
  }

  private let entries = Mutex<[UInt64: Entry]>([:])
  private let isPartial: Bool
  private let store: @Sendable (String) throws -> Void
  private static let maxEntries = 3_000_000

  /// `parts` are the texts that `store` got; `isPartial` says that copies ran without a ledger.
  package init(
    parts: some Sequence<String>, isPartial: Bool,
    store: @escaping @Sendable (String) throws -> Void
  ) {
    (self.isPartial, self.store) = (isPartial, store)
    for part in parts { add(part) }
  }

  /// What is known of an object; one that may have been left out counts as pending since ever.
  func entry(of object: ObjectVersions) -> Entry {
    entries.withLock {
      $0[Self.key(object)] ?? Entry(pending: isPartial || $0.count >= Self.maxEntries ? 1 : 0)
    }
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
      part += "\(Self.key(object)) \(entry.written) \(entry.original) \(entry.pending)\n"
    }
    guard !part.isEmpty else { return }
    do { try store(part) } catch {
      throw CopyError(message: "the times of copied objects cannot be saved in this folder")
    }
    add(part)
  }

  private func add(_ part: String) {
    for fields in part.split(whereSeparator: \.isNewline).map({ $0.split(separator: " ") }) {
      let times: [Int] = fields.dropFirst().compactMap { Int($0) }
      guard times.count == 3, let key = UInt64(fields[0]) else { continue }
      entries.withLock {
        guard $0.count < Self.maxEntries || $0[key] != nil else { return }
        $0[key] = Entry(written: times[0], original: times[1], pending: times[2])
      }
    }
  }

  private static func key(_ object: ObjectVersions) -> UInt64 {
    FNV.hash("\(object.partition.displayName)/\(object.id)".utf8)
  }
}
