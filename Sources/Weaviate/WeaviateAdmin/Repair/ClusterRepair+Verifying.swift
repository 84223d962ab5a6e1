import Basics
import Findings
import JSON
import Weaviate

/// The checks before and after a repair; they change no data.
extension ClusterRepair {
  /// Fails unless the nodes form one cluster that has all its data; then it ends the repair.
  ///
  /// `lost` are the parts that a report has found lost; a new diagnosis may find more.
  package func verify(orphans: Bool, lost: [String]) throws -> ClusterVerdict {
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
        next: "Run `\(command("readdress --yes"))`, and then {command} again")
    }
    try endMoveOfSplitCluster(journal)
    var check = DataCheck()
    let wholeness = try waitUntilWhole(&check)
    if journal.isOpen { try requireSettled(asking: nodes[0]) }
    let stored: [ShardCopy]? =
      try orphans ? nodes.flatMap(liveShards) : try? nodes.flatMap(liveShards)
    if stored == nil { check.unseen.insert("the files of the shards, which cannot be listed") }
    let strays = try shardsInNoSchema(stored ?? [], journal)
    let recovery: String =
      "To get it back, run `\(command("set-aside --yes", nodes.services))`, and continue with "
      + "{fix}"
    if orphans, let strays { throw refusal(.collectionInNoSchema, strays, next: recovery) }
    let emptied: [String] = try stored.map { try shardLosses($0, journal, &check) } ?? []
    var verdict = ClusterVerdict(nodeCount: nodes.count, remarks: try missingAccess(journal))
    // A writer would fill queues that the end of the rebuild has to wait for.
    if journal.rebuilding.isEmpty { try resumeClients() }
    try record {
      $0.verifiedLosses = emptied + (strays.map { ["\($0), whose files remain"] } ?? [])
      if $0.isOpen { ($0.stage, $0.ended) = (.finished, Int(host.now)) }
    }
    try recordLostParts(named: lost)
    let ended: RepairJournal = try self.journal()
    verdict.losses = ended.losses + ended.doubtfulLosses + unaccountedOldData(journal)
    try addShortfalls(wholeness, journal, to: &verdict)
    if !emptied.isEmpty { verdict.next = "Import the objects of the lost shards again" }
    if strays != nil { verdict.next = RepairError.advice(recovery) }
    verdict.hasOldFiles = try listLeftovers(
      journal, keepsData: !verdict.losses.isEmpty || !journal.left.isEmpty)
    for part in check.unseen.sorted() { host.log("not checked: \(part)") }
    for note in wholeness.notes { host.log("note: \(note)") }
    return verdict
  }

  /// Writes the lost parts to the journal: the logs that show them go with their containers.
  private func recordLostParts(named: [String]) throws {
    let found = isComposed ? host.lostParts(of: project) : (certain: [], doubtful: [])
    for part in named + found.certain { try recordLoss("data of \(part) is lost") }
    let doubtful: [String] = found.doubtful.map { "data of \($0) may be lost" }
    try record { $0.doubtfulLosses = ($0.doubtfulLosses + doubtful).distinct() }
  }

  private func addShortfalls(
    _ wholeness: Wholeness, _ journal: RepairJournal, to verdict: inout ClusterVerdict
  ) throws {
    let otherFaults: [Finding] = wholeness.faults.filter { $0.id != "weaviate/api/index-gap" }
    let (gaps, unproven) = try indexesAtFault(wholeness)
    // With factor 1, every node shows the gap of any node.
    let phrases: [String] = (gaps + unproven).map(\.reading.sentence).distinct().map { sentence in
      let seeing = (gaps + unproven).filter { $0.reading.sentence == sentence }.map(\.node)
      return "\(sentence) (\(seeing.list))"
    }
    verdict.shortfalls = otherFaults.map(Wholeness.phrase) + phrases.prefix(10)
    let schema: [CollectionSchema] = try collections(on: nodes[0])
    if !journal.rebuilding.isEmpty {
      verdict.shortfalls.append("a rebuild of vector indexes is not finished")
      verdict.next = "Run `\(command("rebuild-index --yes"))`"
    } else if !otherFaults.isEmpty {
      verdict.next = "Run `logtriage`, which shows the repair"
    } else if gaps.contains(where: { !journal.isBeyondRepair($0.reading, in: schema) }) {
      verdict.next = "Run `\(command("rebuild-index --yes"))`"
    } else if !gaps.isEmpty {
      verdict.next = "No rebuild helps; run `logtriage`, which shows what is left to do"
    } else if !unproven.isEmpty {
      let longer: String = command(
        "verify", ["--timeout", "\(min(86_400, Int(options.timeout) * 4))"])
      verdict.next = "A gap or a kill was seen earlier. Stop the clients, and run `\(longer)`"
    }
    if let note = journal.leftNote(command: command("serve-old --yes", journal.aside)) {
      verdict.shortfalls.append(note)
    }
  }

  /// The gaps, and the indexes whose test has not ruled out a gap or a kill that was seen earlier.
  private func indexesAtFault(_ wholeness: Wholeness) throws -> (
    gaps: [OpenIndex], unproven: [OpenIndex]
  ) {
    var (gaps, unproven) = ([OpenIndex](), [OpenIndex]())
    for node in nodes {
      let readings: [IndexReading]? = wholeness.indexes[node.service]
      let known: KnownDamage = try damage(of: node, after: readings)
      for reading in readings ?? [] where !reading.isComplete {
        let hadGap: Bool = known.gaps.contains { [$0.name, $0.collection].contains(reading.name) }
        if reading.isGap {
          gaps.append(OpenIndex(node: node, reading: reading))
        } else if hadGap || known.wasKilled && reading.isUndecided {
          unproven.append(OpenIndex(node: node, reading: reading))
        }
      }
    }
    return (gaps, unproven)
  }

  /// Replicas fill in bursts, so this waits as long as the problem changes within two minutes.
  private func waitUntilWhole(_ check: inout DataCheck) throws -> Wholeness {
    var (last, since) = (String?.none, host.now)
    _ = try poll {
      let found = try wholeness(testsIndexes: false).obstacle ?? dataProblem(&check)
      if found != last { (last, since) = (found, host.now) }
      return host.now - since < 120 ? found : nil
    }
    if let last { throw try unverified(last, next: check.next[last]) }
    // A node that has just started can lack a shard or a module for some seconds.
    var result: Wholeness?
    _ = try poll(for: 10) {
      result = try wholeness(testsIndexes: true)
      return result?.obstacle ?? result?.faults.first.map(Wholeness.phrase)
    }
    guard let result, result.obstacle == nil else { throw try unverified(result?.obstacle ?? "") }
    return result
  }

  /// Asks the nodes what a report asks them, with more time.
  private func wholeness(testsIndexes: Bool) throws -> Wholeness {
    let endpoints = try nodes.map {
      NodeEndpoint(service: $0.service, node: $0.name, base: try base(of: $0))
    }
    var query = NodeQuery(endpoints, transport: transport)
    (query.timeout, query.comparisonSeconds) = (60, options.timeout)
    query.indexTestSeconds = max(query.timeout, options.timeout)
    query.indexTestServices = testsIndexes ? Set(nodes.services) : []
    for (node, endpoint) in zip(nodes, endpoints) {
      // This request fails with the way on if no key may see the cluster.
      _ = try statistics(of: node)
      query.acceptedKeys[endpoint] = try acceptedKey(of: node)
    }
    let expected = nodes.map { ExpectedNode(service: $0.service, node: $0.name) }
    return Wholeness(ClusterView(expected: expected, responses: query.run().responses))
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
      next: "Run {fix}, which repairs that next")
  }

  private func unverified(_ problem: String, next: String? = nil) throws -> RepairError {
    let mayBeApart: Bool = nodes.count > 1 && !nodes.contains(where: \.hasJoin)
    if mayBeApart { host.log("note: if these are separate servers, name one with --services") }
    // While a repair is open, a report has no other cause.
    let option = try journal().causeID.map { " --ignore \($0)" } ?? ""
    return .failed(
      "the repair is not complete: \(problem)", next: next ?? "Run `logtriage\(option)` to see why")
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
      next: "Repair the split cluster with {fix}")
  }

  /// Names the objects of collections that are in no schema; nil without any.
  private func shardsInNoSchema(_ stored: [ShardCopy], _ journal: RepairJournal) throws -> String? {
    var found = Inventory()
    let schema: [JSONValue]? = try ownSchema(of: readyNode())?.classes
    for node in nodes { found.schemas[node.service] = schema }
    found.shards = found.withoutDamaged(stored).filter { !journal.isLeft($0.folder) }
    let orphans = found.orphans(outside: [])
    return orphans.isEmpty ? nil : "no schema has the collection of \(orphans.summary)"
  }

  /// Prints the folders that hold shards.
  static let listCollections = #"""
    for c in *; do for s in "$c"/*/lsm; do [ ! -d "$s" ] || { echo "$c"; break; }; done; done
    """#
}
