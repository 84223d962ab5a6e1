import Basics
import Findings
import JSON
import Weaviate
import WeaviateCopy

/// Comparing the properties and vectors of replicas; equal ids and times do not prove them equal.
extension ClusterRepair {
  /// How the replicas differ in a sample of one of so many partitions; nil if they do not.
  func contentProblem(
    of partition: CopyPartition, in collection: CollectionSchema, among partitions: Int,
    _ check: inout DataCheck
  ) throws -> Pending? {
    let subject: String = "the content of \(partition.displayName)"
    let replicas = try replicaContents(of: partition, in: collection, &check.content.placements)
    var sample = ContentCheck.Sample(collection: collection, isUntested: true)
    do {
      sample = try self.sample(of: replicas, in: collection, among: partitions)
      check.results[subject] = sample.isUntested ? .unknown(.noAnswer) : nil
    } catch {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      check.results[subject] = .unknown(error)
    }
    check.content.samples[partition.displayName] = sample
    guard let example = sample.lackingVectors.first ?? sample.different.first else { return nil }
    let isCurable: Bool = !sample.lackingVectors.isEmpty
    let count: Int = isCurable ? sample.lackingVectors.count : sample.different.count
    let phrase: String =
      "\(isCurable ? "a replica lacks the vectors" : "the replicas differ in the content") of "
      + "\(count) of \(sample.size.counting("sampled object")) of \(partition.displayName), such "
      + "as \(example)"
    check.next[phrase] =
      isCurable
      ? "Keep any old data. Run `\(command("fill --read --yes"))`, and then {command} again"
      : "Keep any old data. Import the objects of \(partition.displayName) again at consistency "
        + "level ALL, and run {command} again"
    return Pending(phrase, count: count)
  }

  private func sample(
    of replicas: ReplicaContents, in collection: CollectionSchema, among partitions: Int
  ) throws(TestResult.Reason) -> ContentCheck.Sample {
    var sample = ContentCheck.Sample(collection: collection)
    guard let listing = replicas.routes.first?.listing else { return sample }
    let size: Int = ContentSample.size(forEachOf: partitions)
    let ids: [String] =
      try replicas.routes.count > 1
      ? ContentSample.ids(size, of: listing) : ContentSample.firstIDs(size, of: listing)
    for id in ids { try sample.add(replicas.compare(id), of: id) }
    sample.isUntested = !ids.isEmpty && sample.size == 0
    return sample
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

  // MARK: Restoring vectors

  /// The partitions in whose sample a replica lacks vectors that another has.
  private func partitionsLackingVectors(in collections: [CollectionSchema]) throws
    -> [(partition: CopyPartition, replicas: ReplicaContents)]
  {
    var placements: [String: ShardPlacement] = [:]
    var damaged: [(partition: CopyPartition, replicas: ReplicaContents)] = []
    for collection in collections {
      let active: [CopyPartition] = try partitions(of: collection, on: nodes[0])
      for partition in active {
        let replicas = try replicaContents(of: partition, in: collection, &placements)
        // `verify` names a partition that cannot be read.
        let sample = try? sample(of: replicas, in: collection, among: active.count)
        if sample?.lackingVectors.isEmpty == false { damaged.append((partition, replicas)) }
      }
    }
    return damaged
  }

  /// Why no replica of a collection may be given up: it may have the last copy of a vector.
  func vectorProblem(of collection: CollectionSchema) throws -> Pending? {
    try partitionsLackingVectors(in: [collection]).isEmpty
      ? nil : Pending("a replica of \(collection.name) lacks vectors that another has")
  }

  /// Where a sample shows a replica without vectors, writes all such objects again from a whole one.
  ///
  /// The replicas have equal times, so no read repairs them.
  func restoreVectors(in collections: [CollectionSchema]) throws {
    let damaged = try partitionsLackingVectors(in: collections)
    guard !damaged.isEmpty else { return }
    let clients: [String: String] = try runningClients()
    try confirm(
      Self.pausePlan(clients, until: "the vectors are restored")
        + "write again the objects of \(damaged.map(\.partition.displayName).listed(max: 10)) "
        + "whose vectors a replica lacks")
    try run {
      // A client's write between the read and the write would be lost.
      try pause(clients)
      for (partition, replicas) in damaged { try restoreVectors(of: partition, replicas) }
    } finally: {
      let journal: RepairJournal = try journal()
      if !journal.isOpen, journal.rebuilding.isEmpty, !host.isInterrupted { try resumeClients() }
    }
  }

  private func restoreVectors(of partition: CopyPartition, _ replicas: ReplicaContents) throws {
    let settings = CollectionSettings(try require(nodes[0], "/v1/schema/\(partition.collection)"))
    guard let listing = replicas.routes.first?.listing else { return }
    var restored = 0
    do {
      var ids: [String] = try ContentSample.allIDs(after: "", of: listing)
      while let last = ids.last {
        for id in ids {
          guard case .lackingVectors(let whole) = try replicas.compare(id) else { continue }
          if let batch = settings?.batch(rewriting: whole.response, tenant: partition.tenant) {
            try require(nodes[0], "/v1/batch/objects?consistency_level=ALL", .post, body: batch)
          }
          guard case .same = try replicas.compare(id) else {
            throw RepairError.failed(
              "the vectors of \(id) in \(partition.displayName) cannot be restored",
              next: "Keep any old data, and import the objects of \(partition.displayName) again")
          }
          restored += 1
        }
        ids = try ContentSample.allIDs(after: last, of: listing)
      }
    } catch let reason as TestResult.Reason {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      throw RepairError.unexpected("\(partition.displayName) cannot be read: \(reason.rawValue)")
    }
    host.log(
      "\(partition.displayName): restored the vectors of \(Phrase.count(restored, "object"))")
  }
}
