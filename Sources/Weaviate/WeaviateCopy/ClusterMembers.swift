import JSON
import Weaviate

/// Which nodes of a cluster run, as one of them sees it.
///
/// Consistency level ALL means all replicas that run, so a write does not reveal a stopped one.
struct ClusterMembers {
  /// Nil if the server does not report it.
  private(set) var running: Set<String>?
  /// The members of RAFT that do not run, sorted.
  private(set) var stopped: [String] = []
  /// What the leader says of itself; nil without one.
  private(set) var leader: RaftStatistics?
  /// The numbers of the oldest version that a node names; nil if none does.
  private var oldestRelease: [Int]?

  init(on server: CopyServer) throws(CopyError) {
    guard let nodes = try Self.nodes("/v1/nodes", on: server) else { return }
    let names = Set(nodes.filter { !["UNAVAILABLE", "TIMEOUT"].contains($0.status) }.map(\.name))
    let statistics = JSONValue(try server.optional("/v1/cluster/statistics").body)?["statistics"]
    let views = (statistics?.elements ?? []).compactMap(RaftStatistics.init)
    let members = views.flatMap(\.members)
    leader = views.first { $0.leader == $0.name }
    running = names
    let releases: [[Int]] = nodes.compactMap(\.version).map { version in
      version.split { !$0.isNumber }.compactMap { Int($0) }
    }
    oldestRelease = releases.filter { !$0.isEmpty }.min { $0.lexicographicallyPrecedes($1) }
    stopped = Set(members + nodes.map(\.name)).subtracting(names).sorted()
  }

  /// Whether a node is known to be older than a release.
  func runs(before release: [Int]) -> Bool {
    oldestRelease?.lexicographicallyPrecedes(release) == true
  }

  /// Whether the nodes are known to have a release or a later one.
  func runs(atLeast release: [Int]) -> Bool { oldestRelease != nil && !runs(before: release) }

  /// Why a write cannot reach so many replicas; nil if enough nodes run, or nothing is known.
  func shortage(factor: Int) -> String? {
    guard let running, running.count < factor else { return nil }
    guard running.count + stopped.count >= factor else {
      let nodes = running.count + stopped.count
      return "its replication factor is \(factor), but the target has only \(nodes) "
        + "\(nodes == 1 ? "node" : "nodes"); create the collection there with the same "
        + "settings and "
        + "factor \(nodes), and run the same command again"
    }
    return "its replication factor is \(factor), but only \(running.count) of the target's nodes "
      + "run; start \(stopped.joined(separator: ", ")) first"
  }

  /// Why a replica may lack what was written; nil if none may.
  func replicaWarning(factor: Int) -> String? {
    guard factor > 1 else { return nil }
    guard running != nil else { return "the target does not say whether all replicas run" }
    guard !stopped.isEmpty else { return shortage(factor: factor) }
    return "replicas on \(stopped.joined(separator: ", ")) were not reached and may lack objects"
  }

  /// The shards of a collection on the nodes that a server reaches; nil if the request fails.
  static func shards(of collection: String, on server: CopyServer) throws(CopyError) -> Set<String>?
  {
    try holders(of: collection, on: server).map { Set($0.keys) }
  }

  /// The running nodes that hold each shard of a collection; nil if the request fails.
  static func holders(of collection: String, on server: CopyServer) throws(CopyError)
    -> [String: Set<String>]?
  {
    try nodes("/v1/nodes/\(collection)?output=verbose", on: server).map { nodes in
      var holders: [String: Set<String>] = [:]
      for node in nodes {
        for shard in node.shards ?? [] where shard.collection == collection {
          holders[shard.name, default: []].insert(node.name)
        }
      }
      return holders
    }
  }

  private static func nodes(_ path: String, on server: CopyServer) throws(CopyError)
    -> [NodeStatus]?
  {
    JSONValue(try server.optional(path).body)?["nodes"]?.elements.compactMap(NodeStatus.init)
  }
}
