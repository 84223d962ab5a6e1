import Basics
import Findings
import JSON
import Weaviate
import WeaviateCopy

/// Asks the user about saved conflicts, and then keeps or deletes each; no client may write.
struct ConflictResolver {
  /// The conflicts without a decision, or with one that cannot be applied safely.
  private(set) var open: [Conflict] = []
  private var decisions: [String: Conflict.Decision]
  private let question: ConflictQuestion

  private static let change = "has changed since it was saved, so nothing was deleted"

  private var repair: ClusterRepair { question.repair }
  private var backup: ConflictBackup { question.backup }

  /// The end of the command if conflicts stay open.
  var refusal: RepairError? { open.isEmpty ? nil : question.refusal(leavingOpen: open) }

  /// Collects the decisions, and changes nothing.
  init(asking backup: ConflictBackup, with repair: ClusterRepair) throws {
    question = ConflictQuestion(repair: repair, backup: backup, outages: try repair.outages())
    var hasCentroid = false
    try backup.folder.forEachFile {
      hasCentroid = hasCentroid || $0.contains(where: \.hasCentroid)
    }
    decisions = try question.decisions(hasCentroid: hasCentroid)
    try withdrawUnsafeDecisions()
    open = backup.conflicts.filter { decisions[$0.key] == nil }
  }

  /// A write would hash a `blobHash` again, and its check of a reference repairs that object.
  private mutating func withdrawUnsafeDecisions() throws {
    var hashed: [String] = []
    var referrers: [String: [String]] = [:]
    try backup.folder.forEachFile { [decisions] objects in
      for object in objects {
        guard case .keep(let service) = decisions[object.key], object.replicas.contains(service)
        else { continue }
        if !object.omittedProperties.isEmpty { hashed.append(object.key) }
        for key in object.referencedKeys { referrers[key, default: []].append(object.key) }
      }
    }
    for key in hashed { decisions[key] = nil }
    var undecided: [String] = backup.conflicts.map(\.key).filter { decisions[$0] == nil }
    var waiting = 0
    while let key = undecided.popLast() {
      for referrer in referrers[key] ?? [] where decisions.removeValue(forKey: referrer) != nil {
        undecided.append(referrer)
        waiting += 1
      }
    }
    let reasons: [(Int, String)] = [
      (hashed.count, "a write would lose a blobHash; import them again at consistency level ALL"),
      (waiting, "they refer to conflicts that stay open"),
    ]
    for (count, reason) in reasons where count > 0 {
      repair.host.log("warning: \(Phrase.count(count, "object")) cannot be kept, because \(reason)")
    }
  }

  /// Writes the kept objects, and then deletes the others.
  func apply(_ inquiries: [String: ReplicaInquiry], _ consent: ClusterRepair.Consent) throws {
    let decided: [Conflict] = backup.conflicts.filter { decisions[$0.key] != nil }
    var kept: [String: String] = [:]
    var deleted: [Conflict] = []
    for conflict in try stillHeld(decided, inquiries) {
      if case .keep(let service) = decisions[conflict.key] {
        kept[conflict.key] = service
      } else {
        deleted.append(conflict)
      }
    }
    guard !decided.isEmpty else { return }
    try backup.folder.record(kept: kept, deleted: deleted.map(\.key))
    repair.host.log(
      "keeping \(Phrase.count(kept.count, "object")), and deleting \(Phrase.number(deleted.count)); "
        + "`\(backup.folder.restoreCommand())` brings back what that overwrites or deletes")
    if !kept.isEmpty {
      try repair.record { $0.rewrittenFolder = backup.folder.path }
      guard try repair.finishRewrite(consent) == 0 else {
        throw repair.writerFailure("an object \(Self.change)")
      }
    }
    try ConflictFolder.settle(decided.map(\.key).filter { decisions[$0] == .delete }, of: repair)
    try deleted.forEach(delete)
  }

  /// Asks the replicas again: objects expire, and other clients may write while the question is open.
  private func stillHeld(_ conflicts: [Conflict], _ inquiries: [String: ReplicaInquiry]) throws
    -> [Conflict]
  {
    var held: [Conflict] = []
    for group in Dictionary(grouping: conflicts, by: \.partition.displayName).values {
      let partition: CopyPartition = group[0].partition
      let present = try inquiries[partition.collection]?.times(
        of: group.map(\.states.id), in: partition)
      for (conflict, states) in zip(group, present ?? []) where !states.writes.isEmpty {
        guard states.lastWrite <= conflict.states.lastWrite,
          states.lastDelete <= conflict.states.lastDelete
        else { throw repair.writerFailure("the object \(states.id) \(Self.change)") }
        held.append(conflict)
      }
    }
    return held.sorted { $0.key < $1.key }
  }

  /// Gives the holders the time of the other replicas, since reads fail while those times differ.
  private func delete(_ conflict: Conflict) throws {
    let (partition, states) = (conflict.partition, conflict.states)
    let node: RepairNode = try repair.node(states.holders[0])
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
      $0.isSuccess || $0.status == 404
    }
  }
}
