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
    try requireFinishedStart()
    guard try !areAddressesSwapped() else {
      throw RepairError.failed(
        "the repair is not complete: nodes have each other's IP address",
        next: "Run `\(command("readdress --yes"))`, and then {command} again")
    }
    try endMoveOfSplitCluster(journal)
    var check = DataCheck()
    let wholeness = try waitUntilWhole(&check)
    // The replicas agree, so no strategy can bring a deleted object back.
    try record { $0.awaitsProtection = false }
    try restoreDeletionStrategies()
    try requireNoUnfinishedRewrite()
    try requireSamples(of: journal)
    try updateVanished()
    if journal.isOpen { try requireSettled(asking: nodes[0]) }
    let stored: [ShardCopy]? =
      try orphans ? nodes.flatMap(liveShards) : try? nodes.flatMap(liveShards)
    if stored == nil { check.results["the folder of the shards"] = .unknown(.unreadable) }
    let strays = try shardsInNoSchema(stored ?? [], journal)
    let recovery: String =
      "To get it back, run `\(command("set-aside --yes", nodes.services))`, and continue with "
      + "{fix}"
    if orphans, let strays { throw refusal(.collectionInNoSchema, strays, next: recovery) }
    // What seems lost may only be set aside.
    let unaccounted: String? = try unaccountedOldData(journal)
    var emptied: [String] = []
    if let stored, unaccounted == nil { emptied = try shardLosses(stored, journal, &check) }
    var verdict = ClusterVerdict(
      nodeCount: nodes.count, compared: check.content.compared, isSample: !check.content.hasSeenAll)
    try addShortfalls(wholeness, check, journal, to: &verdict)
    try releaseClients(journal, &verdict)
    try record {
      $0.verifiedLosses = emptied + (strays.map { ["\($0), whose files remain"] } ?? [])
      if $0.isOpen { ($0.stage, $0.ended) = (.finished, Int(host.now)) }
    }
    if unaccounted == nil { try recordLostParts(named: lost) }
    let ended: RepairJournal = try self.journal()
    verdict.losses = ended.losses + ended.doubtfulLosses
    if let unaccounted { verdict.shortfalls.append(unaccounted) }
    let vanished: String? = ended.vanishedNote(serveOld: command("serve-old"))
    if let vanished { verdict.shortfalls.append(vanished) }
    let undecided: [String] = try ConflictFolder.vanished(of: self)
    verdict.shortfalls += undecided + ended.guessedSettings
    verdict.remarks += check.unlisted.sorted().prefix(10).map(ReadCheck.remark)
    let holders: [String] = verdict.losses.isEmpty ? [] : nodes.filter(showsOldData).services
    if !holders.isEmpty {
      verdict.wayBack = RepairMark.wayBack(from: holders, serveOld: command("serve-old"))
    }
    if !emptied.isEmpty {
      verdict.next =
        holders.isEmpty
        ? "Import the objects of the lost shards again"
        : "Copy the old data back, and import only what is missing then"
    }
    if strays != nil { verdict.next = RepairError.advice(recovery) }
    let onlyInOldData: String? = try objectsOnlyInOldData(journal)
    if let onlyInOldData { verdict.remarks.append(onlyInOldData) }
    let isInDoubt: Bool =
      !verdict.losses.isEmpty || unaccounted != nil || vanished != nil || onlyInOldData != nil
      || !undecided.isEmpty
    verdict.remarks += check.content.vectorRemarks
    let leftovers: Leftovers = check.leftovers ?? Leftovers()
    let keepsData: Bool =
      isInDoubt || !journal.left.isEmpty || !ended.guessedSettings.isEmpty
      || !leftovers.isEmpty && !check.content.allowsRemoval
    verdict.hasOldFiles = try list(leftovers, journal, keepsData: keepsData)
    check.unseen.formUnion(try blindSpots(journal))
    if verdict.isSample {
      check.unseen.insert("the properties and vectors of objects outside the sample")
    }
    for part in check.unseen.sorted() { host.log("not checked: \(part)") }
    for note in wholeness.notes { host.log("note: \(note)") }
    return verdict
  }

  /// What no check of `verify` can show, each as a phrase.
  private func blindSpots(_ journal: RepairJournal) throws -> [String] {
    var phrases: [String] = [
      "whether an object that no replica holds was deleted or lost",
      "up to three partly indexed objects in each vector index",
    ]
    guard journal.isOpen, !journal.aside.isEmpty else { return phrases }
    if try collections(on: nodes[0]).contains(where: \.hasTenants) {
      phrases.append("whether objects of tenants have vanished since they were copied")
    }
    return phrases
  }

  /// Writes the lost parts to the journal: the logs that show them go with their containers.
  private func recordLostParts(named: [String]) throws {
    let found = isComposed ? host.diagnose(project) : (certain: [], doubtful: [])
    for part in named + found.certain { try recordLoss("data of \(part) is lost") }
    let doubtful: [String] = found.doubtful.map { "data of \($0) may be lost" }
    try record { $0.doubtfulLosses = ($0.doubtfulLosses + doubtful).distinct() }
  }

  /// Starts the clients that the repair stopped, if their users, roles and aliases are as before.
  private func releaseClients(_ journal: RepairJournal, _ verdict: inout ClusterVerdict) throws {
    let access: MissingAccess = try missingAccess(journal)
    let (lacking, redirected) = (access.lacking, access.redirected)
    let stopped = try Set(journal.clients.values).subtracting(runningClients().values).sorted()
    let waits: Bool =
      (journal.isOpen || journal.awaitsAccess) && !stopped.isEmpty
      && !(lacking + redirected).isEmpty
    try record { journal in
      journal.awaitsAccess = waits
      journal.awaited = waits ? Array((redirected + lacking).prefix(20)) : []
      if waits, access.needsNewKeys { journal.hasNewKeys = true }
    }
    verdict.remarks += lacking + access.withheld
    if journal.isOpen { verdict.shortfalls += redirected } else { verdict.remarks += redirected }
    // A writer would fill queues that the end of the rebuild has to wait for.
    if journal.rebuilding.isEmpty { try resumeClients() }
    guard waits else { return }
    verdict.shortfalls.append("the clients (\(stopped.listed(max: 10))) stay stopped")
    let keys: String =
      access.needsNewKeys ? "put each new key into the settings of its clients, " : ""
    verdict.next =
      "Restore these users, roles and aliases, \(keys)and run `\(command("verify"))`, which then starts the "
      + "clients. If they need none of them, run `\(startCommand(stopped))`"
  }

  private func addShortfalls(
    _ wholeness: Wholeness, _ check: DataCheck, _ journal: RepairJournal,
    to verdict: inout ClusterVerdict
  ) throws {
    let isRepair: Bool = journal.isOpen
    // The doubt about what was filled and cannot be tested has to outlast the journal.
    for node in nodes where isRepair && journal.aside.contains(node.service) {
      damage(of: node) { $0.suspectAll() }
    }
    let open: [OpenIndex] = try testOfIndexes()
    let gaps = open.filter(\.reading.isGap).sorted { $0.reading.missing > $1.reading.missing }
    let unfiltered: [OpenIndex] = open.filter { $0.reading.result == .unknown(.unfiltered) }
    let undecided: [OpenIndex] =
      isRepair ? open.filter { !$0.reading.isGap } : suspects(among: open)
    try record { journal in
      journal.unmended = journal.unmended.filter { name, _ in
        open.contains { $0.reading.name == name }
      }
    }
    let untested: [String] = check.results.compactMap { subject, result in
      result.reason.map { "\(subject) was not tested: \($0.rawValue)" }
    }.sorted()
    verdict.shortfalls =
      wholeness.faults.map(Wholeness.phrase)
      + (gaps + unfiltered + undecided.filter { !unfiltered.contains($0) }).phrases
      + (isRepair ? untested : [])
    if !isRepair {
      verdict.remarks += untested
      for note in open.filter({ !$0.reading.isGap && !undecided.contains($0) }).phrases {
        host.log("note: \(note)")
      }
    }
    let otherTests: [IndexReading] =
      isRepair ? check.results.values.map(IndexReading.init(ofAll:)) : []
    let step: DecidingStep? = (undecided.map(\.reading) + otherTests).compactMap(decidingStep).min()
    let schema: [CollectionSchema] = try collections(on: nodes[0])
    if !journal.rebuilding.isEmpty {
      verdict.shortfalls.append("a rebuild of vector indexes is not finished")
      verdict.next = "Run `\(command("rebuild-index --yes"))`"
    } else if !wholeness.faults.isEmpty {
      verdict.next = "Run `logtriage`, which shows the repair"
    } else if let first = unfiltered.first {
      verdict.next = wayOn(fromDamagedFilter: first, in: schema)
    } else if gaps.contains(where: { !journal.isBeyondRepair($0.reading, in: schema) }) {
      verdict.next = "Run `\(command("rebuild-index --yes"))`"
    } else if !gaps.isEmpty {
      verdict.next = "No rebuild helps; run `logtriage`, which shows what is left to do"
    } else if let step {
      verdict.next = advice(step)
    }
    if let note = journal.leftNote(command: command("serve-old --yes")) {
      verdict.shortfalls.append(note)
    }
  }

  private func wayOn(fromDamagedFilter index: OpenIndex, in schema: [CollectionSchema]) -> String {
    let name: String = index.reading.collection
    guard schema.contains(where: { $0.name == name && $0.canBeRefilled }) else {
      return "Import the objects of \(name) into a new collection, and keep this one until then"
    }
    let refill = command("repair-shards --yes", ["--collection", name, index.node.service])
    return "Pause the programs that write, and run `\(refill)`"
  }

  /// Tests all indexes; where a queue or a late answer leaves damage open, once more after a wait.
  private func testOfIndexes() throws -> [OpenIndex] {
    let open: [OpenIndex] = try openIndexes(through: nodes)
    guard
      suspects(among: open).contains(where: {
        [.queued, .noAnswer].contains($0.reading.result.reason)
      })
    else { return open }
    _ = try follow(idleFor: 120, queueBacklog)
    return try openIndexes(through: nodes)
  }

  /// Waits while replicas fill, and two minutes for anything else.
  private func waitUntilWhole(_ check: inout DataCheck) throws -> Wholeness {
    let problem: String? = try follow(idleFor: 120) {
      try wholeness().obstacle.map { Pending($0) } ?? dataProblem(&check)
    }
    if let problem { throw try unverified(problem, next: check.next[problem]) }
    // A node that has just started can lack a shard or a module for some seconds.
    var result: Wholeness?
    _ = try poll(for: 10) {
      result = try wholeness()
      return result?.obstacle ?? result?.faults.first.map(Wholeness.phrase)
    }
    guard let result, result.obstacle == nil else { throw try unverified(result?.obstacle ?? "") }
    return result
  }

  /// Asks the nodes what a report asks them, with more time.
  private func wholeness() throws -> Wholeness {
    let endpoints = try nodes.map {
      NodeEndpoint(service: $0.service, node: $0.name, base: try base(of: $0))
    }
    var query = NodeQuery(endpoints, transport: transport)
    query.timeout = 60
    // `dataProblem` compares all ids.
    query.comparisonSeconds = 0
    query.maxResults = maxResults
    for (node, endpoint) in zip(nodes, endpoints) {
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
    host.log(leaders.isEmpty ? "no node reports a leader" : "the only leader is \(leaders[0])")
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
