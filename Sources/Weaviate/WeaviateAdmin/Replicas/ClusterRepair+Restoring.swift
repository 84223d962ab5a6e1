import Basics
import Findings
import WeaviateCopy

/// Writing the objects that were saved before a conflict was resolved, or a replica completed.
extension ClusterRepair {
  /// Writes the saved objects that no replica holds, and then their references.
  ///
  /// Of a folder with an index it takes only what a repair has deleted: the other objects are
  /// absent only if a client has deleted them since.
  package func restoreObjects(from path: String) throws {
    let files = SavedObjectFiles(at: path, with: self)
    guard !files.isEmpty else {
      throw RepairError.failed(
        "\(path) has no saved objects",
        next: "Name a folder such as \(project)-conflicts-1, or one of its .jsonl files")
    }
    let keys: Set<String>? = ConflictBackup.deletedKeys(in: path, of: self)
    var count = 0
    var hashed: Set<String> = []
    try files.forEachFile(only: keys) { objects in
      count += objects.count
      hashed.formUnion(objects.flatMap(\.omittedProperties))
    }
    guard count > 0 else {
      return host.log(
        "no repair has deleted an object of \(path); to restore all of its objects that are "
          + "absent, name each of its .jsonl files")
    }
    let hashes: String =
      hashed.isEmpty ? "" : ", and lack the blobHash in \(hashed.sorted().listed(max: 5))"
    let consent: Consent = try confirm(
      "restore \(Phrase.count(count, "object")) from \(path), except those that exist; they get a "
        + "new creation time\(hashes)")
    // A write at ALL skips the nodes that are down.
    try wait(for: nodes)
    let writer: SavedObjectWriter = try write(files, only: keys, to: .restore, consent)
    host.log(
      "restored \(Phrase.count(writer.verified, "object")), and skipped "
        + "\(Phrase.number(writer.skipped)) that exist")
  }

  /// Writes saved objects to all replicas, and fails unless each is read back as it was saved.
  @discardableResult
  func write(
    _ files: SavedObjectFiles, only keys: Set<String>? = nil,
    to purpose: SavedObjectWriter.Purpose, _ consent: Consent
  ) throws -> SavedObjectWriter {
    let job: ClusterCopy = try copyJob(from: [], to: nodes)
    var writer: SavedObjectWriter
    // Existing objects lack their references in between, so an interrupted run has to be finished.
    if purpose != .restore { try record { $0.rewrittenFolder = files.path } }
    do {
      writer = try SavedObjectWriter(to: job, purpose: purpose)
      try files.forEachFile(only: keys) { try writer.write($0) }
      try files.forEachFile(only: keys) { try writer.finish($0) }
    } catch let error as CopyError {
      throw host.isInterrupted ? RepairError.interrupted : RepairError.unexpected(error.message)
    }
    if purpose != .restore { try record { $0.rewrittenFolder = nil } }
    guard writer.failed > 0 else { return writer }
    for reason in writer.reasons { host.log("  \(reason)") }
    throw RepairError.failed(
      "\(Phrase.count(writer.failed, "object")) could not be written as saved; the reasons are "
        + "above",
      next: "Keep the copies in \(files.path). Remove the cause or import those objects again, "
        + "and run {command} again")
  }

  /// Adds the references of the objects whose write was interrupted.
  func finishRewrite(_ consent: Consent) throws {
    guard let folder = try journal().rewrittenFolder else { return }
    let files = SavedObjectFiles(at: folder, with: self)
    if files.isEmpty {
      host.log(
        "warning: \(folder) is gone, so objects that were written again may lack their references")
    }
    try write(files, to: .resume, consent)
  }

  /// Fails while rewritten objects may lack their references, although their replicas agree.
  func requireNoUnfinishedRewrite() throws {
    guard try journal().rewrittenFolder != nil else { return }
    throw RepairError.failed(
      "the repair is not complete: objects that were written again may lack their references",
      next: fillAdvice)
  }
}
