import JSON
import Weaviate
import WeaviateCopy

/// Asks the replicas of one collection what they hold and have deleted, which repairs nothing.
///
/// The request goes to a node's CLUSTER_DATA_BIND_PORT. Old servers answer it by creating a missing
/// shard or loading a tenant, so only the holders of a shard are asked, and only about active tenants.
final class ReplicaInquiry {
  /// Why there is no answer yet.
  private struct Silence: Error {
    var reason: String
  }

  /// A node as its running container is set up.
  private struct Member {
    var settings: RepairNode
    var name: String?
    var dataBase: String
  }

  let collection: CollectionSchema
  private let repair: ClusterRepair
  /// The nodes that are asked.
  private let nodes: [RepairNode]
  private var knownMembers: [Member]?
  private var knownPlacement: ShardPlacement?
  private var knownReliable: [String]?

  private static let maxIDsPerRequest = 1000

  init(_ collection: CollectionSchema, with repair: ClusterRepair, without closed: [String] = []) {
    self.collection = collection
    self.repair = repair
    nodes = repair.nodes.filter { !closed.contains($0.service) }
  }

  /// Whether every node holds every shard of a partition.
  func isOnEveryNode(_ partition: CopyPartition) throws -> Bool {
    let shards: [String: Set<String>] = try shards(of: partition)
    let count: Int = repair.nodes.count
    return collection.factor >= count && !shards.isEmpty
      && shards.values.allSatisfy { $0.count == count }
  }

  /// The ways to the replicas of a partition; no node is asked by name for a shard that it lacks.
  func contents(of partition: CopyPartition, on nodes: [RepairNode]) throws -> ReplicaContents {
    let isReplicated: Bool = nodes.count > 1 && collection.factor > 1
    let holders: [Set<String>] = isReplicated ? Array(try shards(of: partition).values) : []
    return ReplicaContents(
      try (isReplicated ? nodes : [nodes[0]]).map { node in
        let holdsAll: Bool = !holders.isEmpty && holders.allSatisfy { $0.contains(node.name ?? "") }
        return .init(try repair.listing(of: partition, on: node), name: holdsAll ? node.name : nil)
      })
  }

  /// Compares the content of all objects, and visits the states of each lag or conflict.
  func forEachDifference(in partition: CopyPartition, _ visit: (ReplicaStates) throws -> Void)
    throws
  {
    let services: [String] = nodes.services
    var walk = ContentWalk(try nodes.map { try repair.listing(of: partition, on: $0) })
    var reported = 0
    func nextPage() throws -> [ContentWalk.Difference]? {
      do { return try walk.advance() } catch { throw repair.failure(error, comparing: partition) }
    }
    while let page = try nextPage() {
      // If every node lists its own replica of an object, none has deleted it.
      let isOwn: Bool = try !page.isEmpty && isOnEveryNode(partition)
      let ids: [String] = page.filter { !isOwn || $0.versions.contains(nil) }.map(\.id)
      let asked = Dictionary(zip(ids, try times(of: ids, in: partition))) { first, _ in first }
      for (id, listed) in page {
        var states: ReplicaStates = asked[id] ?? ReplicaStates(id: id)
        for (service, version) in zip(services, listed) {
          guard let version, asked[id] == nil || states.writes[service] == version.written else {
            continue
          }
          states.set(version, of: service)
        }
        _ = try read(
          states.holders.filter { states.versions[$0] == nil }, into: &states, in: partition)
        if states.holdersByContent.count > 1 { states.reliable = try reliableServices() }
        if states.kind != .alike { try visit(states) }
      }
      guard walk.count >= reported + 5_000 else { continue }
      reported = walk.count
      repair.host.log("\(partition.displayName): checked \(reported) objects")
    }
  }

  /// Reads the versions of some holders singly, and returns the response of each.
  func read(_ holders: [String], into states: inout ReplicaStates, in partition: CopyPartition)
    throws -> [String: [UInt8]]
  {
    var responses: [String: [UInt8]] = [:]
    for service in holders {
      let path: String = HTTPRequest.readOnlyPath(
        ofObject: states.id, in: partition.collection, tenant: partition.tenant,
        includesVector: true, node: try members().first { $0.settings.service == service }?.name)
      var version: ObjectVersion?
      responses[service] = try repair.sendUntilAnswered(repair.node(service), path) { response in
        version = ObjectVersion(response)
        return version != nil || response.status == 404
      }.body
      states.set(version, of: service)
    }
    return responses
  }

  /// The writes and deletes of some ids, in their order; it refuses unless all replicas answer.
  func times(of ids: [String], in partition: CopyPartition) throws -> [ReplicaStates] {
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
      var knowing: [Int] = ids.map { _ in 0 }
      let holders: [Member] = try names.sorted().map { name in
        guard let member = try members().first(where: { $0.name == name }) else {
          throw refusal("no service is known for the node \(name)", partition)
        }
        return member
      }.filter { nodes.services.contains($0.settings.service) }
      for member in holders {
        let digests: [ReplicaDigest] = try digests(of: ids, in: shard, on: member)
        guard names.count >= replicaCount || digests.allSatisfy({ $0 == .neverHeld }) else {
          throw Silence(
            reason: "only \(names.count) of \(replicaCount) replicas of shard \(shard) are listed")
        }
        for (index, digest) in digests.enumerated() where digest != .neverHeld {
          states[index].add(digest, of: member.settings.service)
          knowing[index] += 1
          states[index].isLacked = knowing[index] < holders.count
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
    let status: String = response.status == 0 ? "fails" : "answers \(response.status)"
    let reason = response.isDenied ? "it refuses the CLUSTER_BASIC_AUTH settings" : response.message
    throw Silence(reason: "\(port) \(status): \(reason)")
  }

  /// By shard, the names of its nodes; a tenant's shard has the tenant's name.
  private func shards(of partition: CopyPartition) throws -> [String: Set<String>] {
    let placement: ShardPlacement =
      try knownPlacement ?? repair.placement(of: collection, on: repair.readyNode())
    knownPlacement = placement
    return partition.tenant.map { [$0: placement.holders[$0] ?? []] } ?? placement.holders
  }

  private func reliableServices() throws -> [String] {
    let trusted: [String] = repair.options.answer.trusted
    knownReliable = try knownReliable ?? (trusted.isEmpty ? repair.outages().stayedUp : trusted)
    return knownReliable ?? []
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
