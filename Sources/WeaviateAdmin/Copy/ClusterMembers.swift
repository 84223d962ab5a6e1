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

  init(on server: CopyServer) throws(CopyError) {
    guard let nodes = try Self.nodes("/v1/nodes", on: server) else { return }
    let names = Set(nodes.filter { !["UNAVAILABLE", "TIMEOUT"].contains($0.status) }.map(\.name))
    let statistics = JSONValue(try server.optional("/v1/cluster/statistics").body)?["statistics"]
    let members = (statistics?.elements ?? []).compactMap(RaftStatistics.init).flatMap(\.members)
    running = names
    stopped = Set(members + nodes.map(\.name)).subtracting(names).sorted()
  }

  /// Why a write cannot reach so many replicas; nil if enough nodes run, or nothing is known.
  func shortage(factor: Int) -> String? {
    guard let running, running.count < factor else { return nil }
    return "its replication factor is \(factor), but only \(running.count) of the target's nodes "
      + "run; start \(stopped.isEmpty ? "the others" : stopped.joined(separator: ", ")) first"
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
    try nodes("/v1/nodes/\(collection)?output=verbose", on: server).map { nodes in
      Set(nodes.flatMap { $0.shards ?? [] }.filter { $0.collection == collection }.map(\.name))
    }
  }

  private static func nodes(_ path: String, on server: CopyServer) throws(CopyError)
    -> [NodeStatus]?
  {
    JSONValue(try server.optional(path).body)?["nodes"]?.elements.compactMap(NodeStatus.init)
  }
}
