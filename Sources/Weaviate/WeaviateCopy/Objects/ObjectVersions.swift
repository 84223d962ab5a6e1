/// What the sources and the target hold under one id, and which version should stay.
struct ObjectVersions {
  let partition: CopyPartition
  /// The version of the source that changed it last.
  let newest: StoredObject
  /// The versions of the other sources.
  let older: [StoredObject]
  /// Nil if the target has none.
  var target: StoredObject?
  /// An earlier version of the sources that this run wrote a moment ago.
  var justWritten: StoredObject?
  /// What earlier copies of the same repair wrote under this id.
  var history = VersionLedger.Entry()

  var id: String { newest.id }

  /// Nil without a version.
  init?(_ versions: [StoredObject], in partition: CopyPartition) {
    guard let newest = StoredObject.newest(of: versions) else { return nil }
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

  var needsWrite: Bool { isReplaceable && !isIdentical }

  /// When the target's content was written first: for a known copy, the time of its original.
  var targetTime: Int {
    target?.updated == history.written ? history.original : target?.updated ?? 0
  }

  /// Whether the target's version stays although it may be the copy of an older one.
  var isUndecided: Bool {
    !isReplaceable && target?.updated != history.written && history.pending > 0
      && history.pending < newest.updated
  }

  /// Whether the target's version may be replaced: it is absent, or older than the newest.
  var isReplaceable: Bool {
    guard target != nil, targetTime >= newest.updated else { return true }
    return isCopyOfOlderSource || isCopyWithoutVectors || justWritten.map(hasContent) == true
  }

  /// Whether the target's version, although written later, is the copy of an older source's.
  ///
  /// A copy gets the time of the write, so it is recognized by its content. An edit that leads to
  /// the same content is an application's.
  var isCopyOfOlderSource: Bool {
    guard let target, target.updated >= newest.updated, !target.isEdited,
      target.updated != history.written
    else { return false }
    return older.contains(where: hasContent)
  }

  /// Whether the target's version is the newest one, but for vectors that an earlier copy lost.
  ///
  /// A copy edits an object only to write its references; any other edit is an application's.
  private var isCopyWithoutVectors: Bool {
    guard let target, !target.isEdited || !target.references.isEmpty else { return false }
    let lost: [String] = newest.vectors.keys.filter { name in
      target.vectors[name] == nil && !partition.derivedVectors.contains(name)
    }
    guard !lost.isEmpty else { return false }
    var rest: StoredObject = newest
    for name in lost { rest.vectors[name] = nil }
    return hasContent(of: rest)
  }

  private func hasContent(of version: StoredObject) -> Bool {
    guard let target else { return false }
    return target.differences(from: version, ignoring: partition.derivedVectors).isEmpty
      && target.references.allSatisfy { Beacon.match($0.value, version.references[$0.key] ?? []) }
  }

  /// The lists that may be written: not one that the target changed or removed later.
  var writableLists: [String] {
    guard hasValues, let target else { return [] }
    if isReplaceable { return differentLists }
    let unwritten = differentLists.filter { target.references[$0] == nil }
    guard target.isEdited else { return unwritten }
    // Lists are written in the order of their names, so a killed copy leaves only the first ones.
    guard let last = target.references.keys.max(), unwritten == differentLists else { return [] }
    return unwritten.allSatisfy { $0 > last } ? unwritten : []
  }

  /// The newest version, with the properties and vectors that only the target has.
  var replacement: StoredObject {
    var object = newest
    object.ownValues.merge(target?.ownValues ?? [:]) { newest, _ in newest }
    let kept = target?.vectors.filter { !partition.computedVectors.contains($0.key) }
    object.vectors.merge(kept ?? [:]) { newest, _ in newest }
    return object
  }

  /// The vectors that the newest version could have and lacks, while the target's has them.
  var extraVectors: [String] {
    guard let target else { return [] }
    return Set(target.vectors.keys).subtracting(newest.vectors.keys)
      .subtracting(partition.computedVectors).subtracting(partition.ownVectors).sorted()
  }
}
