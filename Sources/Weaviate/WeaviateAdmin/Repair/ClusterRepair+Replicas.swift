import Findings
import WeaviateCopy
import JSON
import Weaviate

/// Filling replicas, and letting shards take writes again.
extension ClusterRepair {
  /// Makes the replicas that are behind catch up, and asks the user about conflicts.
  package func fill() throws {
    let settled: SettledCollections = try startFill()
    guard try isWorkingCluster() else { return }
    var filled: Set<String> = []
    if options.isConfirmed,
      let problem = try follow(idleFor: 120, { try? fillBacklog(skipping: &filled) })
    {
      host.log("note: \(problem)")
    }
    try compareAgain(after: settled)
  }

  /// Collections whose replicas are alike keep their settings.
  ///
  /// From 1.38 on a server reports async replication as on, so nothing is sent to it.
  private func startFill() throws -> SettledCollections {
    let node = try readyNode()
    try finishStart()
    let replicated = try collections(on: node).filter { $0.factor > 1 }
    let journal: RepairJournal = try journal()
    let emptied: [String] = journal.isOpen ? journal.aside : []
    if nodes.contains(where: { $0.isOn("ASYNC_REPLICATION_DISABLED") }) {
      let settled = try settleDifferences(in: replicated) { _ in emptied }
      try readAtAll(replicated, settled) { _ in true }
      return settled
    }
    let off = replicated.filter { !$0.isAsync && (try? areAlike($0)) != true }.map(\.name)
    if !off.isEmpty {
      try confirm(
        "enable async replication (background sync), and leave it on, in \(off.joined(separator: ", "))"
      )
    }
    let others: [CollectionSchema] = try checkable(replicated.filter { !off.contains($0.name) })
    let settled = try settleDifferences(in: replicated.filter { off.contains($0.name) } + others) {
      _ in emptied
    }
    if off.isEmpty {
      host.logProgress("the replicas agree, or async replication is already syncing them")
    }
    for collection in replicated where off.contains(collection.name) {
      let name: String = collection.name
      // Async replication would decide conflicts; a single replica with data has none.
      guard
        try settled.cleared.contains(name) || emptied.count + 1 >= nodes.count
          || onlyHasClosedReplica(collection)
      else {
        host.log("warning: async replication of \(name) stays off until its replicas are compared")
        continue
      }
      let before: String = try settingsText(of: name, on: node)
      let after = before.replacing(#""asyncEnabled":false"#, with: #""asyncEnabled":true"#)
      if after == before {
        // Servers before 1.26 have no such setting.
        try readAtAll([collection], settled) { _ in true }
      } else {
        try record { $0.switchedOn = Set($0.switchedOn + [name]).sorted() }
        try require(node, "/v1/schema/\(name)", .put, body: after)
      }
    }
    return settled
  }

  /// Whether one replica is closed, as after damage, the others at most lag, and no delete can be undone.
  ///
  /// It refuses if the others have a conflict, since no write reaches all replicas then.
  private func onlyHasClosedReplica(_ collection: CollectionSchema) throws -> Bool {
    let partition = CopyPartition(collection: collection.name)
    let closed: [String] = try nodes.filter { try !isOpen(partition, on: $0) }.services
    guard closed.count == 1 else { return false }
    if try mayDiffer(collection, without: closed, retryingUntil: 0) {
      guard !collection.hasTenants else { return false }
      try ReplicaInquiry(collection, with: self, without: closed).forEachDifference(in: partition) {
        states in
        guard states.kind == .conflict else { return }
        throw refusal(
          toRepair: collection.name, readingFrom: nodes.filter { !closed.contains($0.service) },
          "\(closed[0]) cannot open \(collection.name), and its other replicas have a conflict")
      }
    }
    return try !journal().isExposed(collection) || appliesStrategyAtOnce() == true
  }

  /// Returns the collections that need no async replication from `fill`; none if the nodes are apart.
  ///
  /// Their check must not hold up the steps that bring the nodes back.
  private func checkable(_ selfFilling: [CollectionSchema]) throws -> [CollectionSchema] {
    guard !selfFilling.isEmpty else { return [] }
    let problem: String? = try poll(for: options.isConfirmed ? 60 : 0) {
      try isWorkingCluster() ? nil : "the nodes are not one ready cluster"
    }
    guard let problem else { return selfFilling }
    host.log(
      "warning: \(problem), so the replicas were not compared; async replication can decide conflicts"
    )
    return []
  }

  private func isWorkingCluster() throws -> Bool {
    try nodes.allSatisfy { try isReady($0) } && leaders(of: nodes).count < 2
      && !areAddressesSwapped()
  }

  /// The objects that replicas lack or have in older versions; partitions without any join `filled`.
  func fillBacklog(skipping filled: inout Set<String>) throws -> Pending? {
    var lacking = 0
    for collection in try collections(on: nodes[0]) where collection.factor > 1 {
      for partition in try partitions(of: collection, on: nodes[0])
      where !filled.contains(partition.displayName) {
        var missing = 0
        // `verify` names a partition that cannot be listed.
        guard (try? compare(partition, on: nodes) { _ in missing += 1 }) != nil else { continue }
        if missing == 0 { filled.insert(partition.displayName) }
        lacking += missing
      }
    }
    return lacking == 0
      ? nil : Pending("replicas differ in \(Phrase.count(lacking, "object"))", count: lacking)
  }

  /// Rebuilds the indexes that a cancelled round of the fill left short.
  ///
  /// What stands in the way is left to the next steps of the repair; `verify` names what remains.
  package func finishFill() throws {
    guard options.isConfirmed, try isWorkingCluster() else { return }
    let hasGap: Bool = try openIndexes(through: nodes).contains(where: \.reading.isGap)
    guard try hasGap || !journal().rebuilding.isEmpty else { return }
    // A slow node may still index the last objects, so the rebuild tests again after a pause.
    host.pause(min(10, options.timeout ?? .infinity))
    do {
      try rebuildIndexes(through: nodes, named: [])
    } catch RepairError.refused(_, let reason, _) {
      host.log("note: \(reason)")
    }
  }

  /// Whether all replicas of a collection are known to hold the same objects.
  private func areAlike(_ collection: CollectionSchema) throws -> Bool {
    let (active, inactive) = try tenants(of: collection, on: nodes[0])
    // A node that still loads lets its peers answer, so the files have to agree too.
    let files = try nodes.flatMap(liveShards).filter { $0.folder == collection.name.lowercased() }
    let copies: [[ShardCopy]] = Array(Dictionary(grouping: files, by: \.shard).values)
    return try inactive == 0
      && copies.allSatisfy { $0.count >= min(collection.factor, nodes.count) }
      && active.allSatisfy { try replicaProblem(of: $0) == nil }
  }

  /// Repairs the collections whose replicas differ in their ids, versions or content, at once.
  ///
  /// `emptied` has, by collection, the services whose replica the caller has just emptied.
  package func readRepair(emptied: [String: [String]] = [:]) throws {
    try wait(for: nodes)
    try finishStart()
    let all = try collections(on: nodes[0]).filter { $0.factor > 1 }
    let settled = try settleDifferences(in: all) { emptied[$0] ?? [] }
    try readAtAll(all.filter { !settled.alike.contains($0.name) }, settled) {
      try replicaProblem(of: $0) != nil
    }
    try compareAgain(after: settled)
  }

  /// Brings the replicas of the chosen partitions to the newest version of each object.
  private func readAtAll(
    _ collections: [CollectionSchema], _ settled: SettledCollections,
    where isChosen: (CopyPartition) throws -> Bool
  ) throws {
    let chosen = try collections.flatMap { try partitions(of: $0, on: readyNode()) }.filter(
      isChosen)
    guard !chosen.isEmpty else { return host.logProgress("no replica is behind") }
    let names = Set(chosen.map(\.collection)).sorted().joined(separator: ", ")
    let reader = RepairingReader(
      self, try confirm("read \(names) at consistency ALL, which repairs replicas"))
    for collection in collections {
      let inquiry = ReplicaInquiry(collection, with: self)
      let isCleared: Bool = settled.cleared.contains(collection.name)
      for partition in chosen where partition.collection == collection.name {
        guard try reader.repairLag(of: partition, inquiry, readsPages: isCleared) else { continue }
        throw RepairError.failed(
          "the replicas of \(partition.displayName) have a new conflict",
          next: "Run `\(command("fill --read --yes"))`")
      }
    }
  }

  // MARK: Read-only shards

  /// The read-only shards of all nodes, each as `COLLECTION/shards/SHARD`.
  private func readOnlyShards() throws -> [String] {
    let all = try members(asking: readyNode()).flatMap { member in member.shards ?? [] }
    let shards = all.filter { shard in
      shard.indexingStatus == "READONLY" && TenantList.isPlain(shard.collection + shard.name)
    }
    return Set(shards.map { "\($0.collection)/shards/\($0.name)" }).sorted()
  }

  package func waitUntilWritable() throws {
    let problem = try poll(for: 120) {
      let count = try readOnlyShards().count
      return count == 0 ? nil : "\(count) shards are read-only"
    }
    if let problem {
      throw RepairError.failed(
        problem, next: "Free disk space or memory, and run `\(command("writable --yes"))`")
    }
    host.log("no shard is read-only")
  }

  /// Sets read-only shards to READY, but only if every disk is below its limit.
  package func makeWritable() throws {
    let full = try nodes.filter { node in
      let use = try disk(of: node)
      return use.used * 100 / max(1, use.total) >= node.readOnlyPercentage ?? .max
    }
    guard full.isEmpty else {
      throw refusal(
        .diskFull, "the disk of \(full.list) is still above DISK_USE_READONLY_PERCENTAGE",
        next: (["Free disk space, and run {command} again"] + (try full.compactMap(remountAdvice)))
          .joined(separator: ". "))
    }
    let shards = try readOnlyShards()
    if !shards.isEmpty { try confirm("set \(shards.count) shards to READY") }
    let body = JSONOutput.members(["status": "READY"]).line
    for shard in shards { try require(readyNode(), "/v1/schema/\(shard)", .put, body: body) }
    try waitUntilWritable()
  }

  /// Recreates nodes, which resets their shards; on a tmpfs it only sets the shards to READY.
  package func recreateWritable(_ wanted: [RepairNode]) throws {
    let onDisk = try wanted.filter { try !disk(of: $0).isInMemory }
    try requireStartable(onDisk)
    try planStart(of: onDisk)
    try requireDataSurvives(.recreation, of: onDisk)
    if !onDisk.isEmpty { try confirm("apply the compose file to \(onDisk.list)") }
    try protectFromMissedDeletes(starting: onDisk)
    for node in onDisk { try up([node], alone: true) }
    try rejoin(onDisk)
    try onDisk.count < wanted.count ? makeWritable() : waitUntilWritable()
  }

  /// How to enlarge a node's tmpfs while it runs; nil for a real disk.
  func remountAdvice(_ node: RepairNode) throws -> String? {
    let use = try disk(of: node)
    guard use.isInMemory else { return nil }
    let mount = try inspection(of: node)?["Mounts"]?.elements
      .first { $0["Destination"]?.string == use.mountPoint }
    guard let source = mount?["Source"]?.string, source.hasPrefix("/"), !source.contains("'")
    else { return "The data of \(node.service) is on a tmpfs, so do not restart it" }
    return "To double the tmpfs of \(node.service) without emptying it, run as root: "
      + "`mount -o remount,size=\(use.total * 2)k '\(source)'`"
  }
}
