/// How the replicas of one partition of the target can be read, one by one and without a repair.
///
/// No response says which of several shards holds an id. A node that is asked by name for a shard
/// that it lacks fails after seconds, and an old release may create that shard. So only nodes with
/// all shards are named. A read at ONE needs no such knowledge: a node prefers its own replica.
struct ReplicaLayout {
  /// One way to a replica.
  struct Route {
    let server: CopyServer
    /// Nil for the replica that the server chooses.
    var node: String?

    /// The replica in a message.
    var label: String { node.map { "the replica on \($0)" } ?? "a replica behind \(server.base)" }
  }

  let routes: [Route]
  /// Whether the routes reach every replica of every object.
  let isComplete: Bool
  /// Every node with one of the shards, if asking the wrong one only costs time; else none.
  private(set) var slowRoutes: [Route] = []

  /// The oldest release that is known to refuse a read of a shard that it does not hold.
  private static let firstRefusingRelease: [Int] = [1, 36]

  /// The layout of a partition that has one replica.
  init(only server: CopyServer) {
    routes = [Route(server: server)]
    isComplete = true
  }

  /// `holders` has the nodes of each shard, and `servers` the addresses of the target.
  init(holders: [Set<String>], factor: Int, servers: [CopyServer], members: ClusterMembers) {
    func named(_ nodes: Set<String>) -> [Route] {
      servers.prefix(1).flatMap { server in nodes.sorted().map { Route(server: server, node: $0) } }
    }
    let anyShard = Set(holders.joined())
    let allShards: Set<String> = holders.reduce(anyShard) { $0.intersection($1) }
    guard allShards.count < factor else {
      routes = named(allShards)
      isComplete = true
      return
    }
    routes = named(allShards) + servers.map { Route(server: $0) }
    isComplete = members.stopped.isEmpty && servers.count >= members.running?.count ?? .max
    if members.runs(atLeast: Self.firstRefusingRelease) { slowRoutes = named(anyShard) }
  }
}
