import WeaviateCopy
import Basics
import Findings
import JSON
import Weaviate

/// What a repair finds out before its first change; each refusal names a way on.
extension ClusterRepair {
  /// Fails unless these nodes come back with their data after a stop.
  ///
  /// With `atOnce` they stop together, and the caller chooses the order of their start.
  func requireRestartable(_ nodes: [RepairNode], atOnce: Bool = false) throws {
    try requireStartable(nodes)
    if !atOnce, !hasConfirmedPlan, !nodes.isEmpty { try planStart(of: nodes) }
    for image in nodes.map(\.image).distinct() where !image.isEmpty {
      do { try docker(["image", "inspect", image]) } catch RepairError.failed {
        let pull: String = Self.shellLine(["docker", "pull", image])
        throw refusal(
          .imageMissing, "the engine lacks the image of a node",
          next: "Run `\(pull)`, and then {command} again")
      }
    }
    try requireDataSurvives(.stop, of: nodes)
  }

  /// Fails if a running node does not answer, because its collections could not be listed.
  private func requireAnswers() throws {
    for node in nodes {
      let problem: String? = try poll(for: options.isConfirmed ? 30 : 0) {
        guard try !isReady(node, "live") else { return nil }
        // The files of a node that is stopped or keeps crashing are read instead.
        let state: JSONValue? = try inspection(of: node)?["State"]
        guard state?["Running"]?.bool == true, state?["Restarting"]?.bool != true else {
          return nil
        }
        return "\(node.service) is running, but does not answer on its port \(node.innerPort)"
      }
      guard let problem else { continue }
      let stop: String = dockerLine(["stop"] + grace([node]) + [node.service])
      throw refusal(
        .nodeSilent, "\(problem), so its collections cannot be listed",
        next: "If it listens on another port, name that with --port in its command. If it hangs, "
          + "run `\(stop)`. Then run {command} again")
    }
  }

  /// Fails if the compose file names an older minor release than a container has, or a taken port.
  func requireStartable(_ nodes: [RepairNode]) throws {
    func release(_ image: String) -> ArraySlice<Int>? {
      ImageReference(image).version.flatMap { SoftwareVersion($0) }?.numbers.prefix(2)
    }
    for node in nodes {
      let container = try inspection(of: node)
      try requireFreePorts(of: node, container: container)
      guard let used = container?["Config"]?["Image"]?.string,
        let newer = release(used), release(node.image)?.lexicographicallyPrecedes(newer) == true
      else { continue }
      throw refusal(
        .imageOlder,
        "the compose file gives \(node.service) the older image \(node.image), which can "
          + "destroy the data of a newer release",
        next: "Set its image back to \(used), and run {command} again")
    }
  }

  /// Whether the nodes are one working cluster with the same collections; nil if they do not tell.
  func isWhole(settingAside wanted: [RepairNode]) throws -> Bool? {
    var found = Inventory()
    for node in nodes { found.schemas[node.service] = try ownSchema(of: node)?.classes }
    let responding = nodes.filter { found.schemas[$0.service] != nil }
    guard let first = responding.first else { return nil }
    guard try leaders(of: nodes).count < 2, try responding.allSatisfy({ try isReady($0) }),
      Set(responding.services.map(found.names)).count == 1
    else { return false }
    // Only a repair that keeps no node brings back a collection that is in no schema.
    if wanted.count == nodes.count {
      found.shards = found.withoutDamaged(try responding.flatMap(liveShards))
      guard found.orphans(outside: []).isEmpty else { return false }
    }
    let members: Int = try statistics(of: first).map(\.members.count).max() ?? 0
    return max(responding.count, members) >= nodes.count ? true : nil
  }

  /// The journal of a repair that can be finished; nil if the data was moved by other means.
  func plan(settingAside wanted: [RepairNode], leaving: [String], settled: [RepairNode]) throws
    -> RepairJournal?
  {
    try requireAnswers()
    let shards: [ShardCopy] = try nodes.flatMap(reachableShards)
    let listings: [[String]] = try wanted.map { try script("ls -A", on: $0) }
    if listings.allSatisfy({ $0 == [Self.asideFolder] }) { return nil }
    // A node that keeps its data gets a new container too, and with it a new host name.
    try requireNames(
      nodes.filter { wanted.contains($0) || config["services"]?[$0.service]?["hostname"] == nil })
    for (node, entries) in zip(wanted, listings) {
      guard entries.contains(Self.asideFolder), !settled.contains(node) else { continue }
      throw try refusal(ofForeignFolderOn: node, settingAside: wanted)
    }
    let earlier = try journal()
    guard try isWhole(settingAside: wanted) != true else {
      throw refusal(
        .notNeeded,
        "the nodes are one cluster with the same collections, so this repair is not needed",
        next: "Run `\(try earlier.isOpen ? abandonment() : command("verify"))`")
    }
    // A run that was killed while it stopped the nodes knows more than they tell now.
    var journal = earlier.stage == .listed ? earlier : RepairJournal()
    (journal.stage, journal.aside) = (.listed, wanted.services)
    (journal.clients, journal.switchedOn) = (earlier.clients, earlier.switchedOn)
    (journal.notedLosses, journal.doubtfulLosses) = (earlier.notedLosses, earlier.doubtfulLosses)
    journal.deletionStrategies = earlier.deletionStrategies
    journal.uncheckedTenants = earlier.uncheckedTenants
    journal.rewrittenFolder = earlier.rewrittenFolder
    if earlier.isOpen { journal.left = earlier.left }
    journal.leave(leaving)
    // Nodes that an open repair has emptied no longer list their users.
    for service in earlier.aside where earlier.isOpen && earlier.stage >= .moved {
      journal.inventory.access[Self.earlierPrefix + service] = earlier.inventory.access[service]
    }
    let leaders = try survey(into: &journal)
    journal.inventory.shards = journal.inventory.withoutDamaged(shards)
    try requireUnion(journal, leaders: leaders)
    let schema = journal.inventory.schemas.values.joined().compactMap(CollectionSchema.init)
    for room in try rooms(for: schema, settingAside: wanted) where room.needed > room.usable {
      throw refusal(
        .noRoom, "the repair needs \(room.phrase)", next: "Free disk space, and run {command} again"
      )
    }
    return journal
  }

  /// The refusal for old data that no journal accounts for; only a whole cluster can take it in.
  private func refusal(ofForeignFolderOn node: RepairNode, settingAside wanted: [RepairNode]) throws
    -> RepairError
  {
    let (folder, suffix) = ("\(node.dataPath)/\(Self.asideFolder)", ".\(Int(host.now))")
    let keeping: String = [
      ["cp", "\(node.service):\(folder)", "\(node.service)-\(Self.asideFolder)\(suffix)"],
      ["exec", "-T", node.service, "mv", folder, folder + suffix],
    ].map(dockerLine).joined(separator: " && ")
    let recovery: String = command("recover --yes", ["--to", node.service] + wanted.services)
    let way: String =
      try isWhole(settingAside: wanted) == true
      ? "Copy its objects into the cluster with `\(recovery)`"
      : "This repair will not read it. Keep a copy here and rename it with `\(keeping)`"
    return refusal(
      .forgottenFolder,
      "\(node.service) has the folder \(Self.asideFolder) from a repair that is not in progress in this folder",
      next: "\(way), and run {command} again")
  }

  /// Adds the nodes' schemas to a journal, and returns the leader of each service that has one.
  private func survey(into journal: inout RepairJournal) throws -> [String: String] {
    var leaders: [String: String] = [:]
    var clusters: [String: Set<String>] = [:]
    journal.inventory.access.merge(try listedAccess()) { $1 }
    for node in nodes {
      if let own = try ownSchema(of: node) { journal.inventory.schemas[node.service] = own.classes }
      guard let own = try ownStatistics(of: node), !own.leader.isEmpty else { continue }
      leaders[node.service] = own.leader
      if !journal.aside.contains(node.service) { journal.voters = own.voters }
      for name in journal.inventory.names(on: node.service) {
        clusters[name, default: []].insert(own.leader)
      }
    }
    if clusters.values.contains(where: { $0.count > 1 }) { journal.isShared = true }
    // After a kill, the nodes that still run know less than all did.
    journal.startOrder = try startOrder().orFuller(journal.startOrder)
    journal.wereAllApart = Set(leaders.values).count == nodes.count
    return leaders
  }

  /// Fails unless the nodes that keep their data agree, and can take the objects of the others.
  private func requireUnion(_ journal: RepairJournal, leaders: [String: String]) throws {
    func way(_ aside: [String], leaving: [String] = []) -> String {
      let words: [String] = (journal.left + leaving).flatMap { ["--leave", $0] } + aside
      return "`\(command("set-aside --yes", words))`, and continue with {fix}"
    }
    let inventory = journal.inventory
    let kept = nodes.services.filter { !journal.aside.contains($0) && inventory.schemas[$0] != nil }
    if Set(kept.map(inventory.names)).count > 1 || Set(kept.compactMap { leaders[$0] }).count > 1 {
      let best = kept.max { inventory.names(on: $0).count < inventory.names(on: $1).count }
      throw refusal(
        .keptNodesDiffer,
        "\(kept.joined(separator: ", ")) would keep their data, but differ in their leader "
          + "or collections",
        next: "Keep one of them: run \(way(nodes.services.filter { $0 != best }))")
    }
    let orphans = inventory.orphans(outside: journal.aside)
    guard orphans.isEmpty else {
      throw refusal(
        .collectionInNoSchema,
        "no node that would keep its data knows the collection of \(orphans.summary)",
        next: "To get it back, set all nodes aside with \(way(nodes.services))")
    }
    let existing = inventory.settings(on: kept.contains)
    for (name, all) in inventory.settings(on: journal.aside.contains).sorted(by: { $0.key < $1.key }
    )
    where !journal.isLeft(name) {
      let target = existing[name]?.first.flatMap(CollectionSettings.init)
      let sources = all.compactMap(CollectionSettings.init)
      let hasObjects: Bool = inventory.shards.contains { $0.folder == name.lowercased() }
      for source in sources {
        let other = target ?? sources[0]
        let type: String? = hasObjects ? source.typeConflict(with: other) : nil
        if let reason = source.blocker ?? source.conflict(with: other) ?? type {
          throw refusal(
            .collectionNotCopyable, "\(name) cannot be copied into the cluster: \(reason)",
            next: "To repair the rest and keep its files in \(Self.asideFolder), run "
              + way(journal.aside, leaving: [name]))
        }
        guard hasObjects, let target,
          let path = CollectionCopy.unguessable(source, in: target).first
        else { continue }
        throw refusal(
          .nestedPropertyMissing,
          "\(name) lacks the nested property \(path) on \(kept.joined(separator: ", ")), and "
            + "no request adds it",
          next: "To copy all objects into a collection with all properties, set all nodes aside "
            + "with \(way(nodes.services))")
      }
    }
  }
}
