import Basics
import Findings
import JSON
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
    try backup.settle(found.filter { decisions[$0.key] == .delete })
    try delete(plan.deleted, backup)
    try keep(plan.written, backup)
    try keepByReading(plan.read, backup)
    try backup.settle(plan.written + plan.read)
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
    let canRead: Bool = repair.appliesStrategyAtOnce() == true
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
    for conflict in conflicts { try delete(conflict) }
  }

  /// Gives the holders the time of the other replicas, since reads fail while those times differ.
  private func delete(_ conflict: DeleteConflict) throws {
    let (partition, states) = (conflict.partition, conflict.states)
    let node: RepairNode = try repair.node(states.newestHolders[0])
    let filter: JSONOutput = .members([
      "path": .strings(["id"]), "operator": .string("Equal"), "valueText": .string(states.id),
    ])
    var body: [(key: String, value: JSONOutput)] = [
      ("match", .members(["class": .string(partition.collection), "where": filter]))
    ]
    if states.lastDelete > 0 { body.append(("deletionTimeUnixMilli", .integer(states.lastDelete))) }
    let path: String = "/v1/batch/objects?consistency_level=ALL\(partition.tenantQuery)"
    let response: HTTPResponse = try repair.sendUntilAnswered(
      node, path, .delete, body: JSONOutput.object(body).line, isExpected: \.isSuccess)
    guard JSONValue(response.body)?["results"]?["successful"]?.integer != 1 else { return }
    // After a kill, a filter can miss a stored object.
    try repair.sendUntilAnswered(node, partition.pathAtAll(ofObject: states.id), .delete) {
      answer in
      answer.isSuccess || answer.status == 404
    }
  }

  private func keepByReading(_ conflicts: [DeleteConflict], _ backup: ConflictBackup) throws {
    for name in conflicts.map(\.partition.collection).distinct() {
      try repair.setDeletionStrategy(DeletionStrategy.timeBased, of: [name])
    }
    try conflicts.forEach(RepairingReader(repair, consent).keep)
    try keep(conflicts, backup)
  }

  /// Writes the saved copy of each object that a replica does not have in that form.
  private func keep(_ conflicts: [DeleteConflict], _ backup: ConflictBackup) throws {
    guard !conflicts.isEmpty else { return }
    repair.host.log("keeping \(Phrase.count(conflicts.count, "object"))")
    try repair.write(backup.files, only: Set(conflicts.map(\.key)), to: .keep, consent)
  }
}
