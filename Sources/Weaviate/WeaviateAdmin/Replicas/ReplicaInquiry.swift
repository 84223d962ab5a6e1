import JSON
import Weaviate
import WeaviateCopy

/// Asks the replicas of one collection what they hold and have deleted, which repairs nothing.
///
/// The request goes to a node's CLUSTER_DATA_BIND_PORT. Old servers answer it by creating a missing
/// shard or loading a tenant, so only the holders of a shard are asked, and only about active tenants.
final class ReplicaInquiry {
  /// Why there is no answer.
  private struct Silence: Error {
    var reason: String
    var isFinal: Bool = false
  }

  /// A node as its running container is set up.
  private struct Member {
    var settings: RepairNode
    var name: String?
    var dataBase: String
  }

  let collection: CollectionSchema
  private let repair: ClusterRepair
  private var knownMembers: [Member]?
  private var knownPlacement: ShardPlacement?

  private static let maxIDsPerRequest = 1000

  init(_ collection: CollectionSchema, with repair: ClusterRepair) {
    self.collection = collection
    self.repair = repair
  }

  /// Whether every node holds every shard of a partition.
  func isOnEveryNode(_ partition: CopyPartition) throws -> Bool {
    let shards: [String: Set<String>] = try shards(of: partition)
    let count: Int = repair.nodes.count
    return collection.factor >= count && !shards.isEmpty
      && shards.values.allSatisfy { $0.count == count }
  }

  /// Compares the listings, and visits the states of each object that differs.
  func forEachDifference(in partition: CopyPartition, _ visit: (ReplicaStates) throws -> Void)
    throws
  {
    var lacked: [String] = []
    try repair.compare(partition, on: repair.nodes) { difference in
      guard difference.versions.contains(nil) else {
        // Every replica lists the object, so none has deleted it.
        let times = zip(repair.nodes.services, difference.versions.compactMap { $0 })
        let writes: [String: Int] = Dictionary(times, uniquingKeysWith: max)
        return try visit(ReplicaStates(id: difference.id, writes: writes))
      }
      lacked.append(difference.id)
      guard lacked.count == Self.maxIDsPerRequest else { return }
      try states(of: lacked, in: partition).forEach(visit)
      lacked = []
    }
    try states(of: lacked, in: partition).forEach(visit)
  }

  /// The states of ids that some replica has or had, in their order; refuses unless all replicas answer.
  func states(of ids: [String], in partition: CopyPartition) throws -> [ReplicaStates] {
    try stride(from: 0, to: ids.count, by: Self.maxIDsPerRequest).flatMap { start in
      try askPatiently(Array(ids[start...].prefix(Self.maxIDsPerRequest)), in: partition)
    }
  }

  /// A node that has just started needs some seconds to list and open its shards.
  private func askPatiently(_ ids: [String], in partition: CopyPartition) throws -> [ReplicaStates]
  {
    var states: [ReplicaStates] = []
    let problem: String? = try repair.poll(for: 30) {
      do {
        states = try ask(ids, in: partition)
        return nil
      } catch let silence as Silence {
        guard !silence.isFinal else { throw refusal(silence.reason, partition) }
        (knownMembers, knownPlacement) = (nil, nil)
        return silence.reason
      }
    }
    if let problem { throw refusal(problem, partition) }
    return states
  }

  private func refusal(_ reason: String, _ partition: CopyPartition) -> RepairError {
    repair.refusal(
      .replicasSilent,
      "the replicas of \(partition.displayName) cannot be asked what they have deleted: \(reason)",
      next: "Without their answers, a repair could bring deleted objects back. Every node must be "
        + "ready, and its CLUSTER_DATA_BIND_PORT must be reachable from this machine, or with "
        + "`nc` inside its container. Then run {command} again")
  }

  /// No response says which shard an id belongs to, so each shard is asked about all ids.
  private func ask(_ ids: [String], in partition: CopyPartition) throws -> [ReplicaStates] {
    var states: [ReplicaStates] = ids.map { ReplicaStates(id: $0) }
    let replicaCount: Int = min(collection.factor, repair.nodes.count)
    for (shard, names) in try shards(of: partition).sorted(by: { $0.key < $1.key }) {
      for name in names.sorted() {
        guard let member = try members().first(where: { $0.name == name }) else {
          throw Silence(reason: "no service is known for the node \(name)", isFinal: true)
        }
        let digests: [ReplicaDigest] = try digests(of: ids, in: shard, on: member)
        guard names.count >= replicaCount || digests.allSatisfy({ $0 == .neverHeld }) else {
          throw Silence(
            reason: "only \(names.count) of \(replicaCount) replicas of shard \(shard) are listed")
        }
        for (index, digest) in digests.enumerated() {
          states[index].add(digest, of: member.settings.service)
        }
      }
    }
    if let unknown = states.first(where: { $0.writes.isEmpty && $0.deletes.isEmpty }) {
      throw Silence(reason: "no listed shard knows the object \(unknown.id)")
    }
    return states
  }

  private func digests(of ids: [String], in shard: String, on member: Member) throws
    -> [ReplicaDigest]
  {
    guard !repair.host.isInterrupted else { throw RepairError.interrupted }
    let path: String = "/replicas/indices/\(collection.name)/shards/\(shard)/objects/_digest"
    var request = HTTPRequest(
      .get, member.dataBase + path, body: JSONOutput.strings(ids).line, timeout: 60)
    request.basicCredentials = member.settings.clusterCredentials
    let response: HTTPResponse = repair.transport.response(to: request)
    if response.status == 200, let digests = ReplicaDigest.all(in: response.body, for: ids) {
      return digests
    }
    let port: String = "port \(member.settings.dataPort) of \(member.settings.service)"
    guard !response.isDenied else {
      throw Silence(
        reason: "\(port) refuses the container's CLUSTER_BASIC_AUTH settings", isFinal: true)
    }
    let status: String = response.status == 0 ? "fails" : "answers \(response.status)"
    throw Silence(reason: "\(port) \(status): \(response.message)")
  }

  /// By shard, the names of its nodes; a tenant's shard has the tenant's name.
  private func shards(of partition: CopyPartition) throws -> [String: Set<String>] {
    let placement: ShardPlacement =
      try knownPlacement ?? repair.placement(of: collection, on: repair.readyNode())
    knownPlacement = placement
    return partition.tenant.map { [$0: placement.holders[$0] ?? []] } ?? placement.holders
  }

  private func members() throws -> [Member] {
    if let knownMembers { return knownMembers }
    let members: [Member] = try repair.nodes.map { node in
      let container: JSONValue = try repair.inspection(of: node) ?? .null
      let settings = RepairNode(container: node.service, inspection: container)
      return Member(
        settings: settings,
        name: settings.name ?? node.name ?? container["Config"]?["Hostname"]?.string,
        dataBase: repair.route(to: container, port: settings.dataPort))
    }
    knownMembers = members
    return members
  }
}

extension RepairNode {
  /// The port on which other nodes reach its replicas; by default the one after the gossip port.
  fileprivate var dataPort: Int {
    func port(_ variable: String) -> Int? {
      environment[variable].flatMap { UInt16($0) }.map { Int($0) }
    }
    return port("CLUSTER_DATA_BIND_PORT") ?? (port("CLUSTER_GOSSIP_BIND_PORT") ?? 7946) + 1
  }

  /// `USER:PASSWORD` for that port; nil if it has neither.
  fileprivate var clusterCredentials: String? {
    let user: String = environment["CLUSTER_BASIC_AUTH_USERNAME"] ?? ""
    let password: String = environment["CLUSTER_BASIC_AUTH_PASSWORD"] ?? ""
    return user.isEmpty && password.isEmpty ? nil : "\(user):\(password)"
  }
}
