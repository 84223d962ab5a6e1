import Basics
import Findings
import Weaviate
import WeaviateCopy

/// Bringing back the objects that were saved before a conflict was resolved.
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
    guard count > 0 else { return host.log("no repair has deleted an object of \(path)") }
    let hashes: String =
      hashed.isEmpty ? "" : ", and lack the blobHash in \(hashed.sorted().listed(max: 5))"
    let consent: Consent = try confirm(
      "restore \(Phrase.count(count, "object")) from \(path), except those that exist; they get a "
        + "new creation time\(hashes)")
    // A write at ALL skips the nodes that are down.
    try wait(for: nodes)
    var writer = SavedObjectWriter(self, consent)
    var active: [String: Set<String>] = [:]
    try files.forEachFile(only: keys) { objects in
      var absent: [SavedObject] = []
      for object in objects {
        if try !isActive(object.partition, known: &active) {
          writer.reject(object, because: "its tenant is inactive, or does not exist")
        } else if try writer.current(object) == nil {
          absent.append(object)
        }
      }
      try writer.write(absent)
    }
    let existing: Int = count - writer.written.count - writer.rejections.count
    try files.forEachFile(only: keys) { try writer.addReferences(of: $0) }
    host.log(
      "restored \(Phrase.count(writer.written.count, "object")), and skipped "
        + "\(Phrase.number(existing)) that exist")
    try writer.requireAllAccepted(next: "Remove the cause, and run {command} again")
  }

  /// Adds the references of the kept objects whose write was interrupted.
  func finishRewrite(_ consent: Consent) throws {
    guard let folder = try journal().rewrittenFolder else { return }
    let files = SavedObjectFiles(at: folder, with: self)
    if files.isEmpty {
      host.log("warning: \(folder) is gone, so objects that were kept may lack their references")
    }
    var writer = SavedObjectWriter(self, consent)
    try files.forEachFile { try writer.addReferences(of: $0) }
    try record { $0.rewrittenFolder = nil }
    try writer.requireAllAccepted(
      next: "Add their references from the copies in \(folder), and run {command} again")
  }

  /// Fails while kept objects may lack their references, although their replicas agree.
  func requireNoUnfinishedRewrite() throws {
    guard try journal().rewrittenFolder != nil else { return }
    throw RepairError.failed(
      "the repair is not complete: objects that were kept may lack their references",
      next: "Run `\(command("fill --read --yes"))`, and then {command} again")
  }

  private func isActive(_ partition: CopyPartition, known: inout [String: Set<String>]) throws
    -> Bool
  {
    guard let tenant = partition.tenant else { return true }
    let name: String = partition.collection
    if known[name] == nil {
      known[name] = Set(TenantList(try require(nodes[0], "/v1/schema/\(name)/tenants")).active)
    }
    return known[name]?.contains(tenant) == true
  }
}
