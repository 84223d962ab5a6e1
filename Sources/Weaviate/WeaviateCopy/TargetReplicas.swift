import Weaviate

/// Reads single objects of one collection from each replica of the target.
///
/// A read above ONE would repair replicas, and so could delete or revive an object.
final class TargetReplicas {
  /// What one replica has under an id.
  struct Replica {
    let label: String
    /// Nil if it has deleted the object, or never had it.
    let object: StoredObject?
  }

  let target: CopySide
  let factor: Int
  /// Whether the collection is older than this copy, whose own writes reach all replicas.
  let mayDisagree: Bool
  private let collection: String
  private let servers: [CopyServer]
  /// Whether posting an id deletes its object on all replicas if one of them has a delete.
  private let deletesOnConflict: Bool
  /// The running nodes of each shard, as they were last listed.
  private var holders: [String: Set<String>] = [:]
  private var latest: (tenant: String?, layout: ReplicaLayout)?

  /// Older releases keep the deletion strategy of their start, whatever the schema shows.
  private static let firstReleaseWithCurrentStrategy: [Int] = [1, 28, 5]

  /// `servers` are the addresses of the target, beginning with its own.
  init(of settings: CollectionSettings, on target: CopySide, servers: [CopyServer]) {
    let existing: CollectionSchema? = target.collections[settings.name]?.schema
    self.target = target
    self.servers = servers
    collection = settings.name
    factor = (existing ?? settings.schema).factor
    mayDisagree = existing?.factor ?? 1 > 1
    deletesOnConflict =
      existing?.deletionStrategy == "DeleteOnConflict"
      || target.members.runs(before: Self.firstReleaseWithCurrentStrategy)
  }

  /// Makes the next read list the shards again.
  func forgetLayout() {
    holders = [:]
    latest = nil
  }

  func layout(of partition: CopyPartition) throws(CopyError) -> ReplicaLayout {
    guard factor > 1 else { return ReplicaLayout(only: target.server) }
    if let latest, latest.tenant == partition.tenant { return latest.layout }
    if partition.tenant.flatMap({ holders[$0]?.count }) ?? 0 < factor {
      holders = try ClusterMembers.holders(of: collection, on: target.server) ?? [:]
    }
    let layout = ReplicaLayout(
      holders: partition.tenant.map { [holders[$0] ?? []] } ?? Array(holders.values),
      factor: factor, servers: servers, members: target.members)
    latest = (partition.tenant, layout)
    return layout
  }

  // MARK: Reading

  /// For each of some objects of one partition, what the replicas within reach have.
  func read(_ objects: [ObjectVersions]) throws(CopyError) -> [[Replica]] {
    guard let partition = objects.first?.partition else { return [] }
    var result: [[Replica]] = objects.map { _ in [] }
    for route in try layout(of: partition).routes {
      let found: [StoredObject?] = try route.server.objects(
        objects.map(\.id), in: partition, on: route.node)
      for (index, object) in found.enumerated() {
        result[index].append(Replica(label: route.label, object: object))
      }
    }
    return result
  }

  /// The objects with the newest version that a replica within reach has now.
  func refresh(_ objects: [ObjectVersions]) throws(CopyError) -> [ObjectVersions] {
    zip(objects, try read(objects)).map { object, replicas in
      var refreshed: ObjectVersions = object
      refreshed.target = StoredObject.newest(of: replicas.compactMap(\.object))
      return refreshed
    }
  }

  // MARK: Before a write

  /// Whether a replica out of reach may have a newer version that the object's write would destroy.
  func isRisky(_ object: ObjectVersions) throws(CopyError) -> Bool {
    let overwrites: Bool =
      object.target == nil ? deletesOnConflict : object.isReplaceable && !object.hasValues
    guard mayDisagree, overwrites else { return false }
    return try !layout(of: object.partition).isComplete
  }

  /// Why objects that are risky cannot be written; nil if the other replicas can be asked.
  func obstacle(in partition: CopyPartition) throws(CopyError) -> String? {
    guard try layout(of: partition).slowRoutes.isEmpty else { return nil }
    return "not all replicas on the target can be read, and one may have a newer version than the "
      + "source; start all of its nodes, and name each with --to"
  }

  /// The same objects, of which the risky ones are confirmed.
  func confirmRisky(_ objects: [ObjectVersions]) throws(CopyError) -> [ObjectVersions] {
    var risky: [Int] = []
    for index in objects.indices where try isRisky(objects[index]) { risky.append(index) }
    var result: [ObjectVersions] = objects
    for (index, object) in zip(risky, try confirm(risky.map { objects[$0] })) {
      result[index] = object
    }
    return result
  }

  /// The objects with the newest version of all replicas; fails unless all of them answer.
  func confirm(_ objects: [ObjectVersions]) throws(CopyError) -> [ObjectVersions] {
    guard let partition = objects.first?.partition else { return [] }
    let layout: ReplicaLayout = try layout(of: partition)
    guard mayDisagree, !layout.isComplete else { return try refresh(objects) }
    if let obstacle = try obstacle(in: partition) {
      throw CopyError(message: obstacle, isPartial: true)
    }
    target.server.notify(
      .waiting("asking each node by name, which is slow; name all nodes with --to to avoid that"))
    let responses: [[HTTPResponse]] = layout.slowRoutes.map { route in
      route.server.getOnce(objects.map { partition.objectPath($0.id, on: route.node) })
    }
    var result: [ObjectVersions] = objects
    for (index, object) in objects.enumerated() {
      let answers: [HTTPResponse] = responses.map { $0[index] }
      let held: [StoredObject] = answers.filter { $0.status == 200 }.compactMap { answer in
        StoredObject(JSONPieces(answer.body), in: partition)
      }
      guard held.count + answers.count(where: { $0.status == 404 }) >= factor else {
        throw CopyError(
          message: "not all replicas of \(partition.label(object.id)) answer; run the same command "
            + "again when all nodes are ready", isPartial: true)
      }
      result[index].target = StoredObject.newest(of: held)
    }
    return result
  }
}
