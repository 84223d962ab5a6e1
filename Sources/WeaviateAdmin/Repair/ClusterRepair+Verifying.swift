import JSON
import Weaviate

/// The checks before and after a repair; they change no data.
extension ClusterRepair {
  /// Fails unless the nodes form one cluster that has all its data; then it ends the repair.
  ///
  /// Replicas fill in bursts, so it waits as long as the problem changes within two minutes.
  package func verify(orphans: Bool = false) throws {
    let journal = try journal()
    guard !journal.isOpen || journal.stage == .recovered else {
      throw RepairError.failed(
        "the repair is not complete: the old data of \(journal.aside.joined(separator: ", ")) is "
          + "not in the cluster yet. Run its script again, or end it with `\(try abandonment())`")
    }
    try wait(for: nodes)
    var check = DataCheck()
    var (last, since) = ("", host.now)
    let problem = try poll {
      guard let found = try clusterProblem() ?? dataProblem(&check) else { return nil }
      if found != last { (last, since) = (found, host.now) }
      guard host.now - since < 120 else { throw Self.unverified(found) }
      return found
    }
    if let problem { throw Self.unverified(problem) }
    if journal.isOpen { try requireSettled(asking: nodes[0]) }
    if orphans { try requireNoOrphans() }
    let losses = try shardLosses(&check)
    try resumeClients()
    if journal.isOpen { try record { $0.stage = .finished } }
    try listLeftovers(journal)
    for part in check.unseen.sorted() { host.log("not looked at: \(part)") }
    try conclude(
      journal.losses + losses.map(\.sentence), isLost: losses.contains(where: \.isCertain))
  }

  /// The last word; a loss that the nodes show is a failure, one that the journal has was announced.
  private func conclude(_ losses: [String], isLost: Bool) throws {
    let result: String =
      nodes.count == 1
      ? "the node is ready, and its objects can be read"
      : "one cluster of \(nodes.count) nodes, replicas agree, objects can be read"
    guard !losses.isEmpty else { return host.log("verified: \(result)") }
    let text: String =
      "\(result), but \(losses.joined(separator: "; ")). Only a backup or an import brings back "
      + "what is lost"
    guard !isLost else { throw RepairError.failed(text) }
    host.log("warning: \(text)")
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

  /// Fails if a node has the folder of a collection that is in no schema.
  private func requireNoOrphans() throws {
    let known = Set(try collections(on: readyNode()).map { $0.name.lowercased() })
    for node in nodes {
      let folders = try exec(node, ["sh"] + Self.shell(Self.listCollections, in: node.dataPath))
      guard let orphan = folders.lines.first(where: { !known.contains($0) && $0 != "damaged" })
      else { continue }
      throw RepairError.failed(
        "\(node.service) has the folder \(orphan), whose collection is in no schema. To get it "
          + "back, remove \(journalPath), give each folder \(Self.asideFolder) another name, and run "
          + "`\(command("set-aside --yes", nodes.services))` and then the script again")
    }
  }

  /// Prints the folders that hold shards.
  static let listCollections = #"""
    for c in *; do for s in "$c"/*/lsm; do [ ! -d "$s" ] || { echo "$c"; break; }; done; done
    """#
}
