import Basics
import Findings
import Weaviate
import WeaviateCopy

/// Comparing the properties and vectors of replicas; equal ids and times do not prove them equal.
extension ClusterRepair {
  /// How the replicas differ in one of so many partitions; nil if they do not.
  func contentProblem(
    of partition: CopyPartition, in collection: CollectionSchema, among partitions: Int,
    _ check: inout DataCheck
  ) throws -> Pending? {
    let subject: String = "the content of \(partition.displayName)"
    let replicas = try replicaContents(of: partition, in: collection, &check.content.placements)
    var tally = ContentTally()
    do {
      tally =
        try check.content.isSample
        ? ContentTally(sampling: ContentSample.size(forEachOf: partitions), of: replicas)
        : compareAll(replicas, of: partition)
      check.results[subject] = tally.isUntested ? .unknown(.noAnswer) : nil
    } catch {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      check.results[subject] = .unknown(error)
    }
    check.content.tallies[partition.displayName] = (collection, tally)
    guard let found = problem(in: tally, of: partition, check.content.noun) else { return nil }
    check.next[found.pending.phrase] = found.next
    return found.pending
  }

  /// Why no replica may be given up: it may have the last whole copy of an object.
  ///
  /// It compares all objects that every replica has, and fails unless each can be read.
  func contentObstacle(in collection: CollectionSchema) throws -> (pending: Pending, next: String)?
  {
    let partition = CopyPartition(collection: collection.name)
    var placements: [String: ShardPlacement] = [:]
    let replicas = try replicaContents(of: partition, in: collection, &placements)
    let all: ContentTally = try reading(partition) { try compareAll(replicas, of: partition) }
    return problem(in: all, of: partition, "object")
  }

  private func problem(in tally: ContentTally, of partition: CopyPartition, _ noun: String)
    -> (pending: Pending, next: String)?
  {
    let isCurable: Bool = !tally.partial.isEmpty
    let ids: [String] = isCurable ? tally.partial : tally.different
    guard let example = ids.first else { return nil }
    let start: String =
      isCurable ? "a replica lacks properties or vectors" : "the replicas differ in the content"
    let phrase: String =
      "\(start) of \(ids.count) of \(tally.size.counting(noun)) of \(partition.displayName), such "
      + "as \(example)"
    let step: String =
      isCurable
      ? "Run `\(command("fill --read --yes"))`"
      : "Import the objects of \(partition.displayName) again at consistency level ALL"
    return (
      Pending(phrase, count: ids.count), "Keep any old data. \(step), and then run {command} again"
    )
  }

  private func compareAll(_ replicas: ReplicaContents, of partition: CopyPartition)
    throws(TestResult.Reason) -> ContentTally
  {
    try ContentTally(ofAll: replicas) { count in
      host.log("\(partition.displayName): compared the content of \(count) objects so far")
    }
  }

  /// Turns the reason why replicas cannot be read into the failure of the command.
  private func reading<Value>(_ partition: CopyPartition, _ work: () throws -> Value) throws
    -> Value
  {
    do {
      return try work()
    } catch let reason as TestResult.Reason {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      throw RepairError.unexpected(
        "the content of \(partition.displayName) cannot be compared: \(reason.rawValue)")
    }
  }

  /// The ways to all replicas of a partition; no node is asked by name for a shard that it lacks.
  private func replicaContents(
    of partition: CopyPartition, in collection: CollectionSchema,
    _ placements: inout [String: ShardPlacement]
  ) throws -> ReplicaContents {
    func route(_ node: RepairNode, name: String?) throws -> ReplicaContents.Route {
      let listing = ObjectListing(
        try reader(of: node), collection: partition.collection, tenant: partition.tenant)
      return ReplicaContents.Route(listing, name: name)
    }
    guard nodes.count > 1, collection.factor > 1 else {
      return ReplicaContents([try route(nodes[0], name: nil)])
    }
    let placed: ShardPlacement =
      try placements[collection.name] ?? placement(of: collection, on: nodes[0])
    placements[collection.name] = placed
    let holders: [Set<String>] =
      partition.tenant.map { [placed.holders[$0] ?? []] } ?? Array(placed.holders.values)
    let routes: [ReplicaContents.Route] = try nodes.map { node in
      let holdsAll: Bool = !holders.isEmpty && holders.allSatisfy { $0.contains(node.name ?? "") }
      return try route(node, name: holdsAll ? node.name : nil)
    }
    return ReplicaContents(routes)
  }

  // MARK: Partial objects

  /// An object of which a replica has only a part.
  private struct PartialObject {
    let id: String
    let partition: CopyPartition
    let replicas: ReplicaContents
  }

  /// Compares the content of all objects, and writes again those that a replica has only in part.
  ///
  /// A client's search leaves them on a replica that is behind, with the time of the whole copy, so
  /// no read repairs them. Nothing shows for certain since when a replica was behind.
  func completePartialObjects(in collections: [CollectionSchema]) throws {
    let partial: [PartialObject] = try collections.flatMap(partialObjects)
    guard !partial.isEmpty else { return }
    let clients: [String: String] = try runningClients()
    let names: String = partial.map(\.partition.displayName).distinct().listed(max: 10)
    let consent: Consent = try confirm(
      Self.pausePlan(clients, until: "the objects are whole")
        + "write again \(partial.count.counting("object")) of \(names) whose properties or vectors "
        + "a replica lacks")
    let folder: String = SavedObjectFiles.folders("\(project)-whole-objects-", of: self).next
    let files = SavedObjectFiles(at: folder, with: self)
    try run {
      // A client's write between the read and the write would be lost.
      try pause(clients, until: "the objects are whole")
      try files.save(partial) { object in
        let outcome = try reading(object.partition) { try object.replicas.compare(object.id) }
        guard case .partial(let whole) = outcome else { return nil }
        return whole.response
      }
      let count: Int = try write(files, to: .complete, consent).verified
      host.remove(folder)
      host.log("completed \(count.counting("object")) on all replicas")
    } finally: {
      try resumeClientsUnlessRepairing()
    }
  }

  private func partialObjects(in collection: CollectionSchema) throws -> [PartialObject] {
    var placements: [String: ShardPlacement] = [:]
    return try partitions(of: collection, on: nodes[0]).flatMap { partition -> [PartialObject] in
      let replicas = try replicaContents(of: partition, in: collection, &placements)
      do {
        let all: ContentTally = try reading(partition) { try compareAll(replicas, of: partition) }
        return all.partial.map { PartialObject(id: $0, partition: partition, replicas: replicas) }
      } catch RepairError.failed(let reason, _) {
        // That must not hold up the steps that open its shards again.
        host.log("warning: \(reason)")
        return []
      }
    }
  }
}
