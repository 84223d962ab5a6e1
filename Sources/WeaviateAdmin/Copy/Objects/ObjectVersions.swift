/// What the sources and the target hold under one id, and which version should stay.
struct ObjectVersions {
  let partition: CopyPartition
  /// The version of the source that changed it last.
  let newest: StoredObject
  /// The versions of the other sources.
  let older: [StoredObject]
  /// Nil if the target has none.
  var target: StoredObject?

  var id: String { newest.id }

  /// Nil without a version.
  init?(_ versions: [StoredObject], in partition: CopyPartition) {
    guard let newest = versions.max(by: { $0.updated < $1.updated }) else { return nil }
    self.partition = partition
    self.newest = newest
    older = versions.filter { $0.updated < newest.updated }
  }

  /// Whether the target has the newest properties and vectors, as far as they need no references.
  var hasValues: Bool {
    target?.differences(from: newest, ignoring: partition.derivedVectors).isEmpty == true
  }

  /// The reference properties whose list on the target is not the newest one.
  var differentLists: [String] {
    partition.references.keys.sorted().filter { name in
      !Beacon.match(target?.references[name] ?? [], newest.references[name] ?? [])
    }
  }

  /// Whether the target has the newest version in every part.
  var isIdentical: Bool {
    target?.differences(from: newest).isEmpty == true && differentLists.isEmpty
  }

  /// Whether the target's version may be replaced: it is absent, or older than the newest.
  ///
  /// A write gets the time of the write, so the copy of an older source's version is recognized by
  /// its content.
  var isReplaceable: Bool {
    guard let target, target.updated >= newest.updated else { return true }
    return older.contains { version in
      target.differences(from: version, ignoring: partition.derivedVectors).isEmpty
        && target.references.allSatisfy { Beacon.match($0.value, version.references[$0.key] ?? []) }
    }
  }

  /// The lists that may be written: not one that the target changed later.
  var writableLists: [String] {
    guard hasValues else { return [] }
    return isReplaceable ? differentLists : differentLists.filter { target?.references[$0] == nil }
  }
}
