import Synchronization
import Weaviate
import WeaviateCopy

/// Comparing replicas by ids and versions; no decision of a repair rests on a count.
extension ClusterRepair {
  func reader(of node: RepairNode, seconds: Double = .infinity) throws -> NodeReader {
    var reader = try NodeReader(
      base: base(of: node), bearer: acceptedKey(of: node), transport: transport, seconds: seconds)
    reader.isInterrupted = { [host] in host.isInterrupted }
    reader.maxResults = maxResults
    return reader
  }

  func listing(of partition: CopyPartition, on node: RepairNode) throws -> ObjectListing {
    ObjectListing(try reader(of: node), collection: partition.collection, tenant: partition.tenant)
  }

  /// A copy with the key that each node accepts.
  func copyJob(from sources: [RepairNode], to targets: [RepairNode]) throws -> ClusterCopy {
    var job = ClusterCopy(
      from: try sources.map(base), to: try targets.map(base), transport: transport,
      sleep: { [host] in host.pause($0) }, isInterrupted: { [host] in host.isInterrupted })
    for node in sources + nodes { job.ownBearers[try base(of: node)] = try acceptedKey(of: node) }
    return job
  }

  /// Compares all objects, and visits those that differ; one that a client changes does not count.
  @discardableResult
  func compare(
    _ partition: CopyPartition, on compared: [RepairNode],
    visit: (ReplicaDifference) throws -> Void = { _ in }
  ) throws -> ReplicaComparison {
    let listings: [ObjectListing] = try compared.map { try listing(of: partition, on: $0) }
    let factor: Int = try compared.count > 1 ? factor(of: partition.collection, on: compared[0]) : 1
    var walk = ReplicaWalk(
      services: compared.services, listings: listings,
      hasRemoteShards: factor > 1 && factor < nodes.count)
    do {
      while !walk.comparison.hasReachedEnd { try walk.advance().forEach(visit) }
    } catch let reason as TestResult.Reason {
      guard !host.isInterrupted else { throw RepairError.interrupted }
      let failed: Int? = listings.firstIndex { $0.failure != nil }
      let service: String = failed.map { compared[$0].service } ?? "a node"
      let message: String = failed.flatMap { listings[$0].failure } ?? reason.rawValue
      throw RepairError.unexpected("\(service) cannot list \(partition.displayName): \(message)")
    }
    return walk.comparison
  }

  private func factor(of collection: String, on node: RepairNode) throws -> Int {
    if let known = memory.factors.withLock({ $0[collection] }) { return known }
    let factors = Dictionary(
      try collections(on: node).map { ($0.name, $0.factor) }, uniquingKeysWith: max)
    memory.factors.withLock { $0 = factors }
    return factors[collection] ?? 1
  }

  /// What each node lacks or holds in an older version; nil if the replicas agree.
  func replicaProblem(of partition: CopyPartition, on compared: [RepairNode]? = nil) throws
    -> Pending?
  {
    let comparison: ReplicaComparison = try compare(partition, on: compared ?? nodes)
    let count: Int = comparison.missingCopies + comparison.outdatedCopies
    guard count > 0 else { return nil }
    return Pending(
      "the replicas of \(partition.displayName) differ (\(comparison.phrase))", count: count)
  }

  /// Compares the replicas that would fill another; nil unless all are open, and one has objects.
  func compareSources(of collection: CollectionSchema, on others: [RepairNode]) throws
    -> ReplicaComparison?
  {
    let partition = CopyPartition(collection: collection.name)
    guard collection.canBeRefilled, try others.allSatisfy({ try isOpen(partition, on: $0) }) else {
      return nil
    }
    let comparison: ReplicaComparison = try compare(partition, on: others)
    return comparison.replicas.contains { $0.listed > 0 } ? comparison : nil
  }

  /// Whether the other nodes agree, and have all content that this one can still list.
  func othersHold(_ collection: CollectionSchema, of node: RepairNode) throws -> Bool {
    let others: [RepairNode] = nodes.filter { $0 != node }
    let partition = CopyPartition(collection: collection.name)
    do {
      guard try compareSources(of: collection, on: others)?.idsDiffer == false else { return false }
      guard try isOpen(partition, on: node) else { return true }
      var isAhead = false
      try compare(partition, on: [node] + others) { difference in
        // Another node may only pass on what this one holds, so all of them must have the version.
        if difference.versions[0] == difference.newest { isAhead = true }
      }
      return try !isAhead && contentObstacle(in: collection) == nil
    } catch RepairError.failed {
      return false
    }
  }

  /// Whether a node can open all shards of a partition, which a count or a listing needs.
  func isOpen(_ partition: CopyPartition, on node: RepairNode) throws -> Bool {
    try node.isOn("DISABLE_GRAPHQL")
      ? send(node, partition.pagePath(after: "", limit: 1)).status == 200
      : upperBound(of: partition, on: node) != nil
  }
}
