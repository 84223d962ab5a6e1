import Basics
import Findings
import WeaviateCopy

/// Writing saved objects: those that the user keeps, and those that a repair has replaced.
extension ClusterRepair {
  /// Chooses among the saved versions of one object; nil to leave it alone.
  private typealias Selection = (_ key: String, _ versions: [SavedObject]) -> Replacement?

  /// Brings back what a repair has deleted or overwritten, unless the object has changed since.
  ///
  /// Without an index it takes all objects that are absent. With trusted nodes it takes their
  /// versions, also of conflicts that a read or async replication has decided.
  package func restoreObjects(from path: String) throws {
    let trusted: [String] = options.answer.trusted
    let folder = ConflictFolder(path: path, repair: self)
    guard !folder.isEmpty else {
      throw RepairError.failed(
        "\(path) has no saved objects",
        next: "Name a folder such as \(project)-conflicts-1, or one of its .jsonl files")
    }
    let (kept, deleted, hasIndex) = (
      folder.kept, folder.deleted, host.size(of: folder.indexPath) != nil
    )
    var hashed: Set<String> = []
    let select: Selection = { key, versions in
      let isAbsent: Bool = !hasIndex || deleted.contains(key)
      let candidates: [SavedObject] = versions.filter { version in
        guard trusted.isEmpty else { return version.replicas.contains(where: trusted.contains) }
        return isAbsent || kept[key].map(version.replicas.contains) == false
      }
      guard let object = SavedObject.newest(of: candidates),
        trusted.isEmpty || candidates.count == 1
      else { return nil }
      hashed.formUnion(object.omittedProperties)
      return Replacement(object, of: isAbsent ? .absence : .versions(versions))
    }
    var count = 0
    try forEachBatch(of: folder, select) { count += $0.count }
    guard count > 0 else {
      return host.log(
        trusted.isEmpty
          ? "no repair has deleted or overwritten an object of \(path); to restore all of its "
            + "objects that are absent, name each of its .jsonl files"
          : "\(path) has no version on which \(trusted.listed(max: 9)) agree")
    }
    try requireNoUnfinishedRewrite()
    let (clients, end) = (try runningClients(), "the objects are written")
    let hashes: String =
      hashed.isEmpty ? "" : ", and lack the blobHash in \(hashed.sorted().listed(max: 5))"
    let consent: Consent = try confirm(
      Self.pausePlan(clients, until: end)
        + "restore \(Phrase.count(count, "object")) from \(path), except those that have changed "
        + "since; deleted ones get a new creation time\(hashes)")
    // A write at ALL skips the nodes that are down.
    try wait(for: nodes)
    try run {
      try pause(clients, until: end)
      let writer: SavedObjectWriter = try write(folder, select, doomed: [], consent)
      host.log(
        "restored \(Phrase.count(writer.written, "object")), and skipped "
          + "\(Phrase.number(count - writer.written)) that exist or have changed")
    } finally: {
      try resumeClientsUnlessRepairing()
    }
  }

  /// Writes the kept objects of the journal's folder; returns how many have changed meanwhile.
  ///
  /// A write begins with a read that repairs, and can pass through a version without references.
  /// So the replicas of an interrupted run may agree on a wrong version.
  @discardableResult
  func finishRewrite(_ consent: Consent) throws -> Int {
    guard let path = try journal().rewrittenFolder else { return 0 }
    let folder = ConflictFolder(path: path, repair: self)
    if folder.isEmpty {
      host.log("warning: \(path) is gone, so kept objects may be outdated, or lack references")
    }
    let kept: [String: String] = folder.kept
    let select: Selection = { key, versions in
      // Folders that name no replicas have one version, and no list of kept objects.
      if versions[0].replicas.isEmpty { return Replacement(versions[0], of: .unfinished) }
      return versions.first { kept[key].map($0.replicas.contains) == true }
        .map { Replacement($0, of: .versions(versions)) }
    }
    let writer: SavedObjectWriter = try write(folder, select, doomed: folder.deleted, consent)
    try ConflictFolder.settle(writer.whole, of: self)
    try record { $0.rewrittenFolder = nil }
    return writer.changed
  }

  /// Fails while kept objects may be incomplete, although their replicas agree.
  func requireNoUnfinishedRewrite() throws {
    guard try journal().rewrittenFolder != nil else { return }
    throw RepairError.failed(
      "the repair is not complete: kept objects may be outdated, or lack references",
      next: fillAdvice)
  }

  /// Writes saved objects to all replicas, and fails unless each is read back as it was saved.
  private func write(
    _ folder: ConflictFolder, _ select: Selection, doomed: Set<String>, _ consent: Consent
  ) throws -> SavedObjectWriter {
    var writer: SavedObjectWriter
    do {
      writer = try SavedObjectWriter(to: copyJob(from: [], to: nodes), doomed: doomed)
      try forEachBatch(of: folder, select) { try writer.create($0) }
      try forEachBatch(of: folder, select) { try writer.replace($0) }
    } catch let error as CopyError {
      throw host.isInterrupted ? RepairError.interrupted : RepairError.unexpected(error.message)
    }
    if writer.shortened > 0 {
      host.log(
        "warning: the server refuses references to missing objects in "
          + "\(Phrase.count(writer.shortened, "object")), so only \(folder.path) still has these")
    }
    guard writer.failed > 0 else { return writer }
    for reason in writer.reasons { host.log("  \(reason)") }
    throw RepairError.failed(
      "\(Phrase.count(writer.failed, "object")) could not be written as saved; the reasons are "
        + "above",
      next: "Keep the copies in \(folder.path). Remove the cause or import those objects again, "
        + "and run {command} again")
  }

  private func forEachBatch(
    of folder: ConflictFolder, _ select: Selection, _ visit: ([Replacement]) throws -> Void
  ) throws {
    try folder.forEachFile { objects in
      let versions = Dictionary(grouping: objects, by: \.key).sorted { $0.key < $1.key }
      try visit(versions.compactMap { select($0.key, $0.value) })
    }
  }
}
