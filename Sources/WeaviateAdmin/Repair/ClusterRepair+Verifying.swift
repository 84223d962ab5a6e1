import JSON
import Weaviate

/// The checks before and after a repair; they change nothing.
extension ClusterRepair {
  /// Fails unless the nodes form one cluster whose replicas agree and whose objects can be read.
  ///
  /// Replicas fill in bursts, so it waits as long as the problem changes within two minutes.
  package func verify() throws {
    try wait(for: nodes)
    var (last, since) = ("", host.now)
    let problem = try poll {
      guard let found = try clusterProblem() ?? dataProblem() else { return nil }
      if found != last { (last, since) = (found, host.now) }
      guard host.now - since < 120 else { throw Self.unverified(found) }
      return found
    }
    if let problem { throw Self.unverified(problem) }
    host.log(
      nodes.count == 1
        ? "verified: the node is ready, and its objects can be read"
        : "verified: one cluster of \(nodes.count) nodes, replicas agree, objects can be read")
  }

  private static func unverified(_ problem: String) -> RepairError {
    .failed("the repair is not complete: \(problem). Run `logtriage` to see why")
  }

  /// Fails if the nodes follow different leaders, because joining them would lose collections.
  package func requireNoSplit() throws {
    let leaders = try leaders(of: nodes)
    guard leaders.count < 2 else {
      throw RepairError.failed(
        "the nodes follow different leaders (\(leaders.joined(separator: ", "))), and joining them "
          + "would lose collections; run `logtriage` for the repair of a split cluster")
    }
    host.log(leaders.isEmpty ? "no node names a leader" : "the only leader is \(leaders[0])")
  }

  private func clusterProblem() throws -> String? {
    var leaders: Set<String> = []
    var schemas: Set<Set<String>> = []
    for node in nodes {
      guard try isReady(node) else { return "\(node.service) is not ready" }
      let members = try statistics(of: node)
      leaders.formUnion(members.map(\.leader))
      let list = JSONValue(try send(node, "/v1/nodes").body)?["nodes"]?.elements ?? []
      let seen = list.compactMap(NodeStatus.init).count { $0.status == "HEALTHY" }
      guard seen >= nodes.count else {
        return "\(node.service) sees \(seen) of \(nodes.count) nodes as healthy"
      }
      let schema = try send(node, "/v1/schema", headers: ["consistency: false"])
      guard let collections = CollectionSettings.all(schema.body) else {
        return "\(node.service) does not send its schema: \(schema.message)"
      }
      schemas.insert(Set(collections.keys))
    }
    if leaders.contains("") { return "a node has no leader" }
    if leaders.count > 1 { return "the nodes follow different leaders" }
    return schemas.count > 1 ? "the nodes have different collections" : nil
  }

  private func dataProblem() throws -> String? {
    for collection in try collections(on: nodes[0]) {
      for partition in try partitions(of: collection, on: nodes[0]) {
        if let problem = try problem(of: partition) { return problem }
      }
    }
    return nil
  }

  private func problem(of partition: CopyPartition) throws -> String? {
    var counts: [Int] = []
    for node in nodes {
      let page = try send(
        node, "/v1/objects?class=\(partition.collection)&limit=1\(partition.tenantQuery)")
      guard page.status == 200 else {
        return "\(node.service) cannot read \(partition.displayName): \(page.message)"
      }
      guard !node.isOn("DISABLE_GRAPHQL") else {
        host.log(
          "\(partition.displayName) is not counted on \(node.service): DISABLE_GRAPHQL is set")
        continue
      }
      guard let count = try count(partition, on: node) else {
        return "\(node.service) cannot count \(partition.displayName)"
      }
      // The count comes from the index of ids, which can outlive the objects.
      if count > 0, JSONValue(page.body)?["objects"]?.elements.isEmpty ?? true {
        return
          "\(node.service) counts \(count) objects in \(partition.displayName), but none can be read; "
          + "if that stays so, only a backup has them"
      }
      counts.append(count)
    }
    guard let maxCount = counts.max(), maxCount != counts.min() else { return nil }
    // While clients write, each node has to reach what the fullest one held a moment ago.
    guard try nodes.contains(where: { try count(partition, on: $0) ?? 0 < maxCount }) else {
      return nil
    }
    let numbers = zip(nodes, counts).map { "\($0.service) \($1)" }.joined(separator: ", ")
    return "the replicas of \(partition.displayName) differ (\(numbers))"
  }

  /// Fails if a node has the folder of a collection that is in no schema.
  package func requireNoOrphans() throws {
    let known = Set(try collections(on: readyNode()).map { $0.name.lowercased() })
    for node in nodes {
      let folders = try exec(node, ["sh"] + Self.shell(Self.listCollections, in: node.dataPath))
      guard let orphan = folders.lines.first(where: { !known.contains($0) }) else { continue }
      throw RepairError.failed(
        "\(node.service) has the folder \(orphan), whose collection is in no schema. To get it "
          + "back, rename each before-repair folder, and run `logtriage cluster set-aside` for "
          + "all nodes, `docker compose up -d`, and `logtriage cluster recover --orphans`")
    }
  }

  /// Prints the folders that hold shards.
  static let listCollections = #"""
    for c in *; do for s in "$c"/*/lsm; do [ ! -d "$s" ] || { echo "$c"; break; }; done; done
    """#
}
