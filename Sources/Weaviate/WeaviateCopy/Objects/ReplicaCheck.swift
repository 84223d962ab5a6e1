import Weaviate

/// Asks each replica of the target, through one address, whether it has the compared version.
struct ReplicaCheck {
  let target: CopyServer
  let factor: Int
  /// The nodes that hold all shards of the current partition.
  private var nodes: [String] = []
  /// The running nodes of each shard, as they were last listed.
  private var holders: [String: Set<String>] = [:]
  /// The number of objects that each node lacks or has in an older version.
  private var behind: [String: Int] = [:]
  /// Why a node could not be asked.
  private var problems: [String: String] = [:]
  private var repaired = 0
  private var isPartial = false

  init(target: CopyServer, factor: Int) {
    self.target = target
    self.factor = factor
  }

  /// Finds the nodes to ask; a node without the shard answers only after seconds, with an error.
  mutating func begin(_ partition: CopyPartition) throws(CopyError) {
    guard factor > 1 else { return }
    if holders[partition.tenant ?? ""] == nil {
      holders = try ClusterMembers.holders(of: partition.collection, on: target) ?? [:]
    }
    // No response says which of several shards holds an id.
    let lists = partition.tenant.map { [holders[$0] ?? []] } ?? Array(holders.values)
    nodes = lists.dropFirst().reduce(lists.first ?? []) { $0.intersection($1) }.sorted()
    if nodes.count < factor { isPartial = true }
  }

  /// Checks one page; a replica that is behind gets a read at ALL, which repairs it.
  mutating func check(_ page: [ObjectVersions]) {
    let objects = page.filter { $0.target != nil }
    for node in nodes where problems[node] == nil {
      let lacking = lacking(objects, on: node)
      guard !lacking.isEmpty else { continue }
      _ = target.getOnce(lacking.map { $0.partition.repairPath($0.id) })
      let left = self.lacking(lacking, on: node).count
      repaired += lacking.count - left
      if left > 0 { behind[node, default: 0] += left }
    }
  }

  private mutating func lacking(_ objects: [ObjectVersions], on node: String) -> [ObjectVersions] {
    let responses = target.getOnce(objects.map { $0.partition.replicaPath($0.id, on: node) })
    if let failed = responses.first(where: { ![200, 404].contains($0.status) }) {
      problems[node] = failed.message
    }
    return zip(objects, responses).filter { object, response in
      guard response.status == 200 else { return response.status == 404 }
      let replica = StoredObject(JSONPieces(response.body), in: object.partition)
      return replica?.updated ?? 0 < object.target?.updated ?? 0
    }.map(\.0)
  }

  /// The replicas that are behind, or could not be asked.
  var gaps: [String] {
    behind.sorted { $0.key < $1.key }.map { node, count in
      "the replica on \(node) lacks \(count) objects or has an older version of them; run the "
        + "same command again when that node is ready"
    }
      + problems.sorted { $0.key < $1.key }.map { node, problem in
        "the replica on \(node) could not be compared: \(problem)"
      }
  }

  /// What was repaired, and what was not looked at.
  var remarks: [String] {
    var remarks: [String] = []
    if repaired > 0 {
      remarks.append("\(repaired) objects were brought to a replica that was behind")
    }
    if isPartial {
      remarks.append("not all \(factor) replicas of each object were compared, but at least one")
    }
    return remarks
  }
}
