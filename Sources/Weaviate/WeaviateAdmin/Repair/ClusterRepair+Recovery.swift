package import WeaviateCopy
import JSON
import Weaviate

/// Copying the data that was set aside back into the cluster.
extension ClusterRepair {
  /// What `recover` has to expect in the old data.
  package struct Recovery: Sendable {
    /// Whether several old clusters had a collection, so that nodes stored objects for each other.
    package var isShared = false
    /// Whether a merge may have dropped collections from every schema.
    package var hasOrphans = false
    /// The collections to copy into, although a client made them anew with other settings.
    package var accepted: [String] = []
    /// The collections whose vanished objects are copied again, and those where they stay away.
    package var copiedAgain: [String] = []
    package var keptDeleted: [String] = []
    /// The first port for the temporary nodes; nil lets the engine choose.
    package var port: Int?

    package init() {}

    /// The options with which `recover` runs like this again.
    func options(target: RepairNode) -> [String] {
      ["--to", target.service] + (isShared ? ["--shared"] : []) + (hasOrphans ? ["--orphans"] : [])
    }
  }

  /// Copies the old data of these nodes into the cluster, and settles the inventory.
  ///
  /// `copy` runs a copy and shows its report.
  package func recover(
    _ named: [RepairNode], into target: RepairNode, _ recovery: Recovery,
    copy: (ClusterCopy) -> CopyReport
  ) throws {
    try requireProject()
    let begun = try journal()
    if begun.stage >= .recovered, named.services.allSatisfy(begun.aside.contains) {
      if let note = begun.vanishedNote(serveOld: command("serve-old")) { return host.log(note) }
      return host.logProgress(
        "the old data is in the cluster, as \(journalPath) says; nothing to do")
    }
    try requireMoved(begun)
    let emptied: [RepairNode] = nodes.filter {
      named.contains($0) || begun.isOpen && begun.aside.contains($0.service)
    }
    try requireOldData(on: emptied, begun)
    try requireNames(emptied)
    try requireStartable(nodes)
    let ports: [Int]? = try recovery.port.map { try freePorts(emptied.count, from: $0) }
    let clients = try runningClients()
    try confirm(
      Self.pausePlan(clients) + "open the old data of \(emptied.list), and copy it into the cluster"
    )
    if !clients.isEmpty || !begun.isOpen { try pause(clients) }
    if begun.stage == .started, try !nodes.allSatisfy(isRunning) { try startAll() }
    try wait(for: nodes)
    try requireNoSplit(leaders(of: nodes))
    if !begun.isOpen || Set(begun.aside) != Set(emptied.services) {
      try takeLateInventory(of: emptied, asking: target)
    }
    try record {
      ($0.stage, $0.accepted) = (.started, Set($0.accepted + recovery.accepted).sorted())
    }
    try requireOldSettings(on: target, recovery)
    try recordShardsNeverStored(asking: target, owners: nodes.filter { !emptied.contains($0) })
    if recovery.isShared { try restoreShards(on: emptied, asking: target) }
    let sources = emptied.enumerated().map { OldData(repair: self, owner: $1, port: ports?[$0]) }
    defer { for source in sources { source.close() } }
    try recordAnswers(of: recovery, sources: sources)
    var rounds = try RecoveryRounds(repair: self, sources: sources, target: target)
    try rounds.run(recovery, copy: copy)
    try createEmptyCollections(on: target)
    try requireOldSettings(on: target, recovery)
    try requireSettled(asking: target)
    try copyAccess(to: target)
    try record { $0.stage = .recovered }
    host.logProgress("each collection and each shard of the inventory is accounted for")
  }

  /// Opens the old data of nodes and leaves it open; `show` gets where it is, and how to close it.
  package func serveOldData(of wanted: [RepairNode], show: (String) -> Void) throws {
    try requireProject()
    let journal = try journal()
    guard !journal.isOpen else { throw refusal(ofOpenRepair: "a repair is unfinished") }
    try requireOldData(on: wanted, journal)
    try confirm("start temporary nodes on the old data of \(wanted.list)")
    let placed: [String: ShardPlacement] = (try? placements(on: readyNode())) ?? [:]
    let left: [ShardCopy] = journal.inventory.shards.filter { copy in
      journal.isLeft(copy.folder)
        && (journal.aside.contains(copy.service) || placed[copy.folder]?.holders[copy.shard] == nil)
    }
    var servedPaths: Set<String> = []
    var bases: [String] = []
    for node in wanted {
      let old = OldData(repair: self, owner: node)
      do {
        try returnDisplacedShards(in: old)
        servedPaths.formUnion(try old.open(with: left).map(\.path))
        servedPaths.formUnion(try old.servedShards(of: journal.inventory).map(\.path))
      } catch {
        old.close()
        throw error
      }
      var served = old.node
      served.service = old.container
      bases.append(printedBase(of: served))
      show(
        "\(old.node.service) is at \(printedBase(of: served)); to close it:\n  "
          + Self.shellLine(["docker", "rm", "-f", old.container]) + "\n")
    }
    if let copy = copyBackCommand(from: bases, journal) {
      show(
        "to copy back what the cluster lacks, also objects that clients have deleted:\n  \(copy)\n")
    }
    let expected = Set(
      left + journal.inventory.shards.filter { wanted.services.contains($0.service) })
    let unserved: [ShardCopy] = journal.inventory.shards.filter { copy in
      expected.contains(copy) && !servedPaths.contains(copy.path)
    }
    if !unserved.isEmpty {
      show("warning: none of them serves \(unserved.summary); keep these files\n")
    }
  }

  private func requireOldData(on emptied: [RepairNode], _ begun: RepairJournal) throws {
    for node in emptied where try !hasOldData(node) {
      throw refusal(
        .noOldData, "\(node.service) has no folder \(Self.asideFolder)",
        next: begun.isOpen && begun.aside.contains(node.service)
          ? "Give it the volume that it had when the repair began, and run {command} again"
          : "Name only nodes that were set aside")
    }
  }

  /// Fails if `set-aside` has begun and not ended: nodes with their old data would merge.
  func requireMoved(_ journal: RepairJournal) throws {
    guard journal.isOpen, journal.stage < .moved else { return }
    throw refusal(toSetAside: journal, "the data is not set aside yet")
  }

  func refusal(toSetAside journal: RepairJournal, _ reason: String) -> RepairError {
    refusal(
      .notSetAside, reason,
      next: "Run `\(command("set-aside --yes", journal.aside))`, and continue with {repair}")
  }

  /// The inventory of data that was set aside without one.
  private func takeLateInventory(of emptied: [RepairNode], asking target: RepairNode) throws {
    var inventory = Inventory()
    // No service has this name, so the cluster's collections count as kept.
    inventory.schemas[""] = try require(target, "/v1/schema")["classes"]?.elements
    let shards: [ShardCopy] = try nodes.flatMap { node in
      try emptied.contains(node)
        ? storedShards(of: node, in: Self.asideFolder) : liveShards(of: node)
    }
    inventory.shards = inventory.withoutDamaged(shards)
    try record {
      ($0.stage, $0.aside, $0.inventory) = (.started, emptied.services, inventory)
      ($0.read, $0.restored) = ([], [])
      $0.generation += 1
    }
  }

  /// Fails if a collection that was set aside is in the cluster with other settings.
  func requireOldSettings(on target: RepairNode, _ recovery: Recovery) throws {
    let journal = try journal()
    let kept = journal.inventory.settings { !journal.aside.contains($0) }
    let old = journal.inventory.settings()
    for current in try require(target, "/v1/schema")["classes"]?.elements ?? [] {
      guard let name = current["class"]?.string, kept[name] == nil,
        !journal.accepted.contains(name), !journal.isLeft(name)
      else { continue }
      let differences = Inventory.differences(
        of: current, from: old[name] ?? [], nodes: nodes.count)
      guard !differences.isEmpty else { continue }
      let words: [String] = recovery.options(target: target)
      let again = command("recover --yes", words + ["--into-existing", name] + journal.aside)
      throw refusal(
        .otherSettings,
        "the cluster has \(name) with other settings than before: "
          + "\(differences.prefix(10).joined(separator: "; ")). Auto-schema does that when a "
          + "client writes during the repair",
        next: "Stop that client. To keep all objects, with the new settings, run `\(again)`, and "
          + "continue with {repair}. \(journalPath) has the old settings")
    }
  }

  /// Notes the shards of an old cluster's replicated collections that lay outside and hold nothing.
  ///
  /// Nodes that do not know a collection acknowledge its writes without storing them.
  func recordShardsNeverStored(asking node: RepairNode, owners: [RepairNode]) throws {
    let inventory = try journal().inventory
    let stored = Set(inventory.shards.map(\.path))
    let known = inventory.settings(on: owners.services.contains)
    for collection in try collections(on: node)
    where collection.factor > 1 && !collection.hasTenants && known[collection.name] != nil {
      let placement = try placement(of: collection, on: node)
      let knowing = nodes.filter { inventory.names(on: $0.service).contains(collection.name) }
      let shards: [String] = Array(placement.holders.keys)
      let empty = shards.filter { !stored.contains("\(collection.name.lowercased())/\($0)") }
      let foreign: Int = empty.count { shard in
        !knowing.contains { placement.serves(shard, on: $0.name) }
      }
      guard foreign > 0, empty.count < shards.count else { continue }
      try recordLoss(
        "\(collection.name) has lost whatever was written to \(foreign) of its \(shards.count) "
          + "shards during the split, which no node stored")
    }
  }

  /// Creates the collections without objects that only a saved schema still names.
  private func createEmptyCollections(on target: RepairNode) throws {
    let inventory = try journal().inventory
    let present = Set(try collections(on: target).map(\.name))
    let filled = Set(inventory.shards.map(\.folder))
    let absent: [CollectionSettings] = inventory.settings().sorted { $0.key < $1.key }
      .filter { !present.contains($0.key) && !filled.contains($0.key.lowercased()) }
      .compactMap { $0.value.first.flatMap(CollectionSettings.init) }
    for settings in absent {
      host.log("creating \(settings.name), which had no objects")
      try require(target, "/v1/schema", .post, body: settings.creation(without: []).line)
    }
    // A reference needs the collection that it refers to.
    for settings in absent {
      let references = settings.partition.references
      for reference in settings.properties where references[reference["name"]?.string ?? ""] != nil
      {
        try require(target, "/v1/schema/\(settings.name)/properties", .post, body: reference.line)
      }
    }
  }
}

extension CopyReport {
  /// Whether the target has every object that the sources listed, in that version or a later one.
  ///
  /// It says nothing of shards that no source serves: the inventory accounts for those.
  package var isRecovered: Bool {
    stopped == nil && gaps.isEmpty
      && collections.allSatisfy { collection in
        collection.failure == nil && !collection.hasUnseenTenants && collection.unlisted.isEmpty
          && collection.tally.failed == 0 && collection.tally.different <= collection.tally.kept
      }
  }
}
