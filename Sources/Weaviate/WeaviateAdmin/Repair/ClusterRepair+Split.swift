import JSON
import Weaviate

/// The first half of joining a split cluster: the data of some nodes is set aside.
extension ClusterRepair {
  static let asideFolder = "before-repair"

  /// Takes the inventory, stops clients and nodes, takes a snapshot, and moves some data into `before-repair`.
  ///
  /// The collections in `leaving` will not be copied back.
  package func setAside(_ wanted: [RepairNode], leaving: [String] = []) throws {
    try requireProject()
    try requireRestartable(nodes, atOnce: true)
    try requireDataSurvives(.recreation, of: nodes)
    let earlier = try journal()
    if earlier.stage == .finished, try isWhole(settingAside: wanted) ?? hasBegun(earlier) {
      return host.log("the repair in \(journalPath) is finished; nothing to do")
    }
    var journal = earlier
    /// The nodes whose folder `before-repair` is settled, and has to make room for a new one.
    var settled: [RepairNode] = []
    let goesOn: Bool = try earlier.isOpen && hasBegun(earlier)
    let isApart: Bool = try goesOn && mayHaveOwnHistory(earlier)
    // Once the old data is copied, nodes that are apart need a new inventory.
    let isNewRound: Bool = isApart && earlier.stage == .recovered
    if goesOn, !isNewRound, wanted.services.allSatisfy(earlier.aside.contains) {
      journal.leave(leaving)
      if isApart { (journal.stage, journal.restored) = (.stopped, []) }
      guard journal.stage < .moved else {
        if options.isConfirmed { try record { $0 = journal } }
        return host.logProgress("the data of \(wanted.list) is set aside")
      }
    } else {
      if goesOn { try requireCopied(earlier) }
      if goesOn || earlier.stage == .finished { settled = try nodes(earlier.aside) }
      guard let planned = try plan(settingAside: wanted, leaving: leaving, settled: settled) else {
        if options.isConfirmed { try record { $0.stage = .none } }
        return host.logProgress("the data of \(wanted.list) is set aside")
      }
      journal = planned
      // The snapshot from before the first round stays the way back.
      if goesOn { journal.restoreScript = earlier.restoreScript }
    }
    let (moved, clients) = (try nodes(journal.aside), try runningClients())
    let warnings: [String] =
      try options.isConfirmed
      ? journal.inventory.warnings(aside: moved) : forecast(settingAside: moved)
    for warning in warnings { host.log(warning) }
    try confirm(
      Self.pausePlan(clients) + "save the schemas, stop \(nodes.list), and move the data of "
        + "\(moved.list) into \(Self.asideFolder)")
    for node in settled where moved.contains(node) {
      try script("[ ! -e $1 ] || mv $1 $1.$(date +%s)", on: node, [Self.asideFolder])
    }
    if !goesOn { host.remove(ledgerPath) }
    journal.generation = earlier.generation + 1 + (earlier.vanished.restarts.values.max() ?? 0)
    journal.vanished = VanishedObjects(counts: journal.vanished.counts, ids: journal.vanished.ids)
    try record { $0 = journal }
    try pause(clients)
    if journal.stage == .listed { try saveSchemas() } else { try addCollectionsMadeSince() }
    let restoreScript: String? = try stopForSnapshot(after: earlier)
    if journal.stage == .listed {
      // Only the files of a stopped node are complete.
      let shards: [ShardCopy] = try nodes.flatMap { try storedShards(of: $0) }
      try record {
        $0.restoreScript = restoreScript
        ($0.stage, $0.inventory.shards) = (.stopped, $0.inventory.withoutDamaged(shards))
      }
    }
    let listed: [ShardCopy] = try self.journal().inventory.shards
    var present: [ShardCopy] = try moved.flatMap { try moveAside($0, expecting: listed) }
    if journal.stage != .listed {
      present += try nodes.filter { !moved.contains($0) }.flatMap { try storedShards(of: $0) }
    }
    try record {
      $0.stage = .moved
      $0.inventory.shards += Self.missing($0.inventory.withoutDamaged(present), in: listed)
    }
    let inventory = try self.journal().inventory
    host.logProgress(
      "all nodes are stopped; \(journalPath) lists \(inventory.settings().count) collections and "
        + "\(inventory.shards.count) shards with objects")
  }

  /// Whether the volumes are those of an open repair, and not new ones.
  private func hasBegun(_ journal: RepairJournal) throws -> Bool {
    try journal.stage == .stopped || nodes(journal.aside).contains(where: hasOldData)
  }

  /// Whether a start could merge the RAFT history of an emptied node with the kept one.
  ///
  /// Until all nodes were seen as one cluster, any history counts unless they show that now. After
  /// that, it takes nodes that name several leaders or hold different collections.
  func mayHaveOwnHistory(_ journal: RepairJournal) throws -> Bool {
    guard journal.isOpen, journal.stage >= .moved, !journal.aside.isEmpty else { return false }
    if journal.stage == .moved {
      let emptied: [RepairNode] = try nodes(journal.aside)
      guard try emptied.contains(where: { try script("ls", on: $0).contains("raft") }) else {
        return false
      }
      for node in nodes where try isRunning(node) { _ = try waitUntil("ready", node, within: 60) }
      return try !nodes.allSatisfy { try isReady($0) } || isWhole(settingAside: []) != true
    }
    // A node that has just started lacks collections for some seconds.
    let problem: String? = try poll(for: 30) {
      let ready: [RepairNode] = try nodes.filter { try isReady($0) }
      let schemas: [[JSONValue]] = try ready.compactMap { try ownSchema(of: $0)?.classes }
      let names = Set(schemas.map { classes in Set(classes.map { $0["class"]?.string }) })
      return try names.count > 1 || leaders(of: ready).count > 1
        ? "the nodes are not one cluster" : nil
    }
    return problem != nil
  }

  /// Adds the collections that clients made while somebody had started the nodes.
  private func addCollectionsMadeSince() throws {
    for node in nodes {
      let known = Set(try journal().inventory.settings().keys)
      let made: [JSONValue] = (try ownSchema(of: node)?.classes ?? []).filter {
        !known.contains($0["class"]?.string ?? "")
      }
      if !made.isEmpty { try record { $0.inventory.schemas[node.service, default: []] += made } }
    }
  }

  func hasOldData(_ node: RepairNode) throws -> Bool {
    try script("ls", on: node).contains(Self.asideFolder)
  }

  /// Fails unless the data that an open repair has set aside is in the cluster.
  private func requireCopied(_ journal: RepairJournal) throws {
    let isCopied: Bool = journal.inventory.shards.allSatisfy {
      !journal.aside.contains($0.service) || journal.read.contains($0.key)
        || journal.restored.contains($0.key) || journal.isLeft($0.folder)
    }
    guard journal.stage < .started || !isCopied else { return }
    let kept: String = nodes.services.first { !journal.aside.contains($0) } ?? nodes[0].service
    let next: String =
      journal.stage < .started
      ? "logtriage fix --apply" : command("recover --yes", ["--to", kept] + journal.aside)
    throw refusal(
      .oldDataNotCopied,
      "more nodes can be set aside only when the old data of "
        + "\(journal.aside.joined(separator: ", ")) is copied",
      next: "Run `\(next)`, and then {command} again")
  }

  /// The schema that a node holds itself; nil if it does not send it.
  func ownSchema(of node: RepairNode) throws -> (classes: [JSONValue], text: String)? {
    let response = try send(node, "/v1/schema", headers: ["consistency: false"])
    guard response.status == 200, let classes = JSONValue(response.body)?["classes"] else {
      return nil
    }
    return (classes.elements, String(decoding: response.body, as: UTF8.self))
  }

  /// Reads the schemas again, now that no client changes them.
  private func saveSchemas() throws {
    for node in nodes {
      guard let schema = try ownSchema(of: node) else {
        if try journal().inventory.schemas[node.service] == nil {
          host.log("warning: \(node.service) does not return its schema")
        }
        continue
      }
      try record { $0.inventory.schemas[node.service] = schema.classes }
      try keepOlder(node.schemaFile)
      try host.write(schema.text, to: node.schemaFile)
    }
  }

  /// Returns the shards that are aside now.
  private func moveAside(_ node: RepairNode, expecting shards: [ShardCopy]) throws -> [ShardCopy] {
    let lines = try script(
      "\(Self.moveAside)\ncd \(Self.asideFolder)\n\(ShardCopy.listing)", on: node)
    let aside: [ShardCopy] = ShardCopy.all(in: lines, of: node.service)
    let missing = Self.missing(shards.filter { $0.service == node.service }, in: aside)
    guard missing.isEmpty else {
      throw RepairError.failed(
        "\(Self.asideFolder) lacks \(missing.summary)",
        next: "Do not start the nodes until it is there. If the volumes are new, end the repair "
          + "with `\(try abandonment())`")
    }
    return aside
  }

  /// What is aside already is the old data; a file of the same name was made by a start since.
  ///
  /// Such shards join the old ones under a new name, to be copied back too. The rest goes to `.since`.
  private static let moveAside = #"""
    mkdir -p before-repair; now=$(date +%s)-$$; since=before-repair/.since/$now
    for f in * .[!.]*; do [ "$f" != before-repair ] && [ -e "$f" ] || continue
      [ -e "before-repair/$f" ] || { mv "./$f" before-repair/; continue; }
      for s in "$f"/*; do
        [ ! -d "$s/lsm/objects" ] || [ -z "$(find "./$s/lsm/objects" -type f -size +0)" ] ||
          mv "./$s" "before-repair/$s-since-$now"; done
      mkdir -p "$since"; mv "./$f" "$since/"; done
    """#

  /// Restores the shards that emptied nodes stored for the nodes that kept their data.
  ///
  /// A shard that has objects by now stays; its old copy is read like all other old data.
  func restoreShards(on emptied: [RepairNode], asking target: RepairNode) throws {
    let pending = try emptied.filter {
      try !script("ls -A", on: $0, in: Self.asideFolder).contains(".shards-restored")
    }
    guard !pending.isEmpty else { return }
    try requireRestartable(nodes, atOnce: true)
    let (shards, placements) = (try journal().inventory.shards, try placements(on: target))
    host.logProgress("stopping all nodes to restore shards on \(pending.list)")
    try stop(nodes)
    for node in pending {
      let own: [ShardCopy] = shards.filter {
        $0.service == node.service && placements[$0.folder]?.serves($0.shard, on: node.name) == true
      }
      let restored = Set(try script(Self.restore, on: node, reading: own.map(\.path)))
      try record { $0.restored.formUnion(own.filter { restored.contains($0.path) }.map(\.key)) }
      try script("touch .shards-restored", on: node, in: Self.asideFolder)
      host.logProgress(
        "restored \(restored.count) of \(own.count) shards in place on \(node.service)")
    }
    try startAll()
  }

  /// A shard is put in place by a rename, so that no node ever opens half of it.
  private static let restore = #"""
    list=before-repair/.restored; touch $list
    while read -r d; do
      [ ! -d "$d/lsm/objects" ] || [ -z "$(find "./$d/lsm/objects" -type f -size +0)" ] || continue
      rm -rf .restoring; cp -a "before-repair/$d" .restoring
      rm -rf "./$d"; mkdir -p "./${d%/*}"; mv .restoring "./$d"; echo "$d" >> $list
    done; cat $list
    """#
}
