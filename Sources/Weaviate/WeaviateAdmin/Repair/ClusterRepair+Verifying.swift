import JSON
import Weaviate

/// The checks before and after a repair; they change no data.
extension ClusterRepair {
  /// Fails unless the nodes form one cluster that has all its data; then it ends the repair.
  ///
  /// Replicas fill in bursts, so it waits as long as the problem changes within two minutes.
  /// `lost` are the parts that a report has found lost; without any, a new diagnosis is asked.
  /// `result` takes the last word on the repair, also where a loss is a failure.
  package func verify(orphans: Bool, lost: [String], result: inout String) throws {
    let journal = try journal()
    guard !journal.isOpen || journal.stage == .recovered else {
      throw refusal(
        ofOpenRepair: "the repair is not complete: the old data of "
          + "\(journal.aside.joined(separator: ", ")) is not in the cluster yet")
    }
    try wait(for: nodes)
    guard try !areAddressesSwapped() else {
      throw RepairError.failed(
        "the repair is not complete: nodes have each other's IP address",
        next: "Run `\(command("readdress --yes"))`, and then this command again")
    }
    try endMoveOfSplitCluster(journal)
    var check = DataCheck()
    var (last, since) = ("", host.now)
    let problem = try poll {
      guard let found = try clusterProblem() ?? dataProblem(&check) else { return nil }
      if found != last { (last, since) = (found, host.now) }
      guard host.now - since < 120 else { throw try unverified(found) }
      return found
    }
    if let problem { throw try unverified(problem) }
    if journal.isOpen { try requireSettled(asking: nodes[0]) }
    if orphans { try requireNoOrphans() }
    let losses = try shardLosses(&check)
    try resumeClients()
    if journal.isOpen { try record { ($0.stage, $0.ended) = (.finished, Int(host.now)) } }
    let parts: [String] = lost.isEmpty && isComposed ? host.lostParts(of: project) : lost
    let sentences: [String] =
      journal.losses + parts.map { "data of \($0) is lost" } + losses.map(\.sentence)
      + unaccountedOldData(journal)
    // What a repair left behind may be the last copy of what is missing.
    if sentences.isEmpty { try listLeftovers(journal) }
    for part in check.unseen.sorted() { host.log("not looked at: \(part)") }
    result = conclusion(sentences) + "\n"
    // A loss that the nodes show is a failure; one that the journal has was announced.
    guard losses.contains(where: \.isCertain) else { return }
    throw RepairError.failed("shards are lost", next: "Import their objects again")
  }

  /// Closes the journal of data that has reached its volumes, so that the split can be repaired next.
  private func endMoveOfSplitCluster(_ journal: RepairJournal) throws {
    guard journal.isOpen, journal.aside.isEmpty,
      try poll(for: 10, { try leaders(of: nodes).count > 1 ? "the leaders differ" : nil }) != nil,
      Self.missing(journal.inventory.shards, in: try nodes.flatMap(liveShards)).isEmpty
    else { return }
    try resumeClients()
    try record { $0.stage = .none }
    throw RepairError.failed(
      "the data is on the volumes now, but the nodes follow different leaders",
      next: "Run `logtriage fix --apply`, which repairs that next")
  }

  private func conclusion(_ losses: [String]) -> String {
    let result: String =
      nodes.count == 1
      ? "the node is ready, and its objects can be read"
      : "one cluster of \(nodes.count) nodes, replicas agree, objects can be read"
    guard !losses.isEmpty else { return "verified: \(result)" }
    return "warning: \(result), but \(losses.joined(separator: "; ")). Keep the old data and the "
      + "archives; only they, a backup or an import bring back what is missing"
  }

  private func unverified(_ problem: String) throws -> RepairError {
    // While a repair is open, a report has no other cause.
    let option = try journal().causeID.map { " --ignore \($0)" } ?? ""
    return .failed(
      "the repair is not complete: \(problem)", next: "Run `logtriage\(option)` to see why")
  }

  /// Fails if the nodes follow different leaders, because joining them would lose collections.
  package func requireNoSplit() throws {
    let leaders = try leaders(of: nodes)
    try requireNoSplit(leaders)
    host.log(leaders.isEmpty ? "no node names a leader" : "the only leader is \(leaders[0])")
  }

  func requireNoSplit(_ leaders: [String]) throws {
    guard leaders.count > 1 else { return }
    throw refusal(
      .clusterSplit,
      "the nodes follow different leaders (\(leaders.joined(separator: ", "))), and "
        + "joining them would lose collections",
      next: "Repair the split cluster with `logtriage fix --apply`")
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

  /// Fails if a node has objects of a collection that is in no schema.
  private func requireNoOrphans() throws {
    var found = Inventory()
    let schema: [JSONValue]? = try ownSchema(of: readyNode())?.classes
    for node in nodes { found.schemas[node.service] = schema }
    found.shards = found.withoutDamaged(try nodes.flatMap(liveShards))
    let orphans = found.orphans(outside: [])
    guard !orphans.isEmpty else { return }
    throw refusal(
      .collectionInNoSchema, "no schema has the collection of \(orphans.summary)",
      next: "To get it back, run `\(command("set-aside --yes", nodes.services))`, and go on "
        + "with `logtriage fix --apply`")
  }

  /// Prints the folders that hold shards.
  static let listCollections = #"""
    for c in *; do for s in "$c"/*/lsm; do [ ! -d "$s" ] || { echo "$c"; break; }; done; done
    """#
}
