import Basics
import Findings
import Weaviate
import WeaviateCopy

/// Saves conflicting objects, asks the user, and then deletes or keeps each; no client may write.
struct ConflictResolver {
  /// What the user's decisions come to.
  private struct Plan {
    var deleted: [DeleteConflict] = []
    /// Kept by a write of the saved copy.
    var written: [DeleteConflict] = []
    /// Kept by a read under `TimeBasedResolution`, which changes neither times nor hashes.
    var read: [DeleteConflict] = []
    var open: [DeleteConflict] = []
  }

  let repair: ClusterRepair
  let consent: ClusterRepair.Consent
  /// The inquiry of each collection.
  let inquiries: [String: ReplicaInquiry]
  /// The collections that may have further conflicts, such as those of inactive tenants.
  let partlyChecked: Set<String>

  /// Returns the conflicts that stay open, with the refusal that tells the user about them.
  func resolve(_ found: [DeleteConflict]) throws -> (open: [DeleteConflict], end: RepairError?) {
    let backup = try ConflictBackup(saving: found, with: repair)
    var saved: Set<String> = []
    var hashed: [String: [String]] = [:]
    try backup.files.forEachFile { objects in
      saved.formUnion(objects.map(\.key))
      for object in objects where !object.omittedProperties.isEmpty {
        hashed[object.key] = object.omittedProperties
      }
    }
    let question = ConflictQuestion(repair: repair, backup: backup)
    let decisions: [String: DeleteConflict.Resolution] = try question.decisions(
      for: found, hashed: Set(hashed.values.joined()).sorted())
    let remaining: [DeleteConflict] = try stillHeld(found, saved: saved)
    let plan: Plan = try plan(for: remaining, decisions, hashed: Set(hashed.keys))
    if !plan.deleted.isEmpty {
      for name in plan.read.map(\.partition.collection).distinct() {
        try repair.requirePermissionToChangeSettings(of: name)
      }
    }
    try delete(plan.deleted, backup)
    try write(plan.written, backup)
    try write(keepByReading(plan.read), backup)
    return (plan.open, plan.open.isEmpty ? nil : question.refusal(leavingOpen: plan.open))
  }

  /// Asks the replicas again: objects expire, and other clients may write while the question is open.
  private func stillHeld(_ conflicts: [DeleteConflict], saved: Set<String>) throws
    -> [DeleteConflict]
  {
    var held: [DeleteConflict] = []
    for group in ConflictGroup.all(in: conflicts) {
      let partition: CopyPartition = group.conflicts[0].partition
      guard let inquiry = inquiries[partition.collection] else { continue }
      let present = try inquiry.states(of: group.conflicts.map(\.states.id), in: partition)
      for (conflict, states) in zip(group.conflicts, present) where !states.writes.isEmpty {
        guard saved.contains(conflict.key), states.lastWrite == conflict.states.lastWrite,
          states.lastDelete <= conflict.states.lastDelete
        else { throw conflict.changeError }
        held.append(conflict)
      }
    }
    return held
  }

  /// `TimeBasedResolution` decides every conflict of a collection, and lets a later delete win.
  private func plan(
    for conflicts: [DeleteConflict], _ decisions: [String: DeleteConflict.Resolution],
    hashed: Set<String>
  ) throws -> Plan {
    var plan = Plan()
    plan.deleted = conflicts.filter { decisions[$0.key] == .delete }
    plan.open = conflicts.filter { decisions[$0.key] == nil }
    let kept: [DeleteConflict] = conflicts.filter { decisions[$0.key] == .keep }
    guard !kept.isEmpty else { return plan }
    func losesByTime(_ conflict: DeleteConflict) -> Bool {
      conflict.states.lastDelete >= conflict.states.lastWrite
    }
    let stuck: [DeleteConflict] = kept.filter { losesByTime($0) && hashed.contains($0.key) }
    let undecided: Set<String> = partlyChecked.union(
      (plan.open + stuck).map(\.partition.collection))
    let canRead: Bool = try repair.appliesStrategyAtOnce() == true
    var unwritable = 0
    for conflict in kept {
      if canRead, !undecided.contains(conflict.partition.collection), !losesByTime(conflict) {
        plan.read.append(conflict)
      } else if hashed.contains(conflict.key) {
        plan.open.append(conflict)
        unwritable += 1
      } else {
        plan.written.append(conflict)
      }
    }
    if unwritable > 0 {
      repair.host.log(
        "warning: \(Phrase.count(unwritable, "object")) cannot be kept yet, because a write of the "
          + "copy would lose its blobHash. Decide the other conflicts and activate all tenants, or "
          + "import those objects again")
    }
    return plan
  }

  private func delete(_ conflicts: [DeleteConflict], _ backup: ConflictBackup) throws {
    guard !conflicts.isEmpty else { return }
    try backup.recordDeletion(of: conflicts)
    repair.host.log(
      "deleting \(Phrase.count(conflicts.count, "object")); `\(backup.restoreCommand)` restores them"
    )
    for conflict in conflicts {
      let node: RepairNode = try repair.node(conflict.states.newestHolders[0])
      let path: String = conflict.partition.pathAtAll(ofObject: conflict.states.id)
      try repair.sendUntilAnswered(node, path, .delete) { $0.isSuccess }
    }
  }

  /// Returns the objects that the server has not kept.
  private func keepByReading(_ conflicts: [DeleteConflict]) throws -> [DeleteConflict] {
    let reader = RepairingReader(repair, consent)
    for name in conflicts.map(\.partition.collection).distinct() {
      try repair.setDeletionStrategy(DeletionStrategy.timeBased, of: [name])
    }
    if !conflicts.isEmpty { repair.host.log("keeping \(Phrase.count(conflicts.count, "object"))") }
    return try conflicts.filter { try !reader.keep($0) }
  }

  private func write(_ conflicts: [DeleteConflict], _ backup: ConflictBackup) throws {
    guard !conflicts.isEmpty else { return }
    repair.host.log("keeping \(Phrase.count(conflicts.count, "object")) by writing the saved copy")
    let keys = Set(conflicts.map(\.key))
    var writer = SavedObjectWriter(repair, consent)
    // The objects lack their references in between, so an interrupted run has to be finished.
    try repair.record { $0.rewrittenFolder = backup.folder }
    try backup.files.forEachFile(only: keys) { try writer.write($0) }
    try backup.files.forEachFile(only: keys) { try writer.addReferences(of: $0) }
    try repair.record { $0.rewrittenFolder = nil }
    try writer.requireAllAccepted(
      next: "Their copies are in \(backup.folder). Remove the cause, and run {command} again; add "
        + "a rejected reference from its copy")
  }
}
