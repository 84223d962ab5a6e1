import JSON
import Weaviate

/// The first half of joining a split cluster: the data of some nodes is set aside.
extension ClusterRepair {
  static let asideFolder = "before-repair"

  /// Takes the inventory, stops clients and nodes, and moves some data into `before-repair`.
  package func setAside(_ wanted: [RepairNode]) throws {
    guard isComposed else {
      throw RepairError.failed("nothing was changed: `recover` needs a compose project")
    }
    try requireDisks(nodes)
    var journal = try journal()
    if journal.stage == .finished, try isWhole() ?? hasBegun(journal) {
      return host.log("the repair in \(journalPath) is finished; nothing to do")
    }
    if try journal.isOpen && (journal.stage == .listed || hasBegun(journal)) {
      let added: [RepairNode] = wanted.filter { !journal.aside.contains($0.service) }
      guard added.isEmpty else {
        throw RepairError.failed(
          "the open repair keeps the data of \(added.list); run its script again, or end it with "
            + "`\(try abandonment())`")
      }
      guard journal.stage < .moved else {
        return host.log("the data of \(wanted.list) is set aside")
      }
    } else {
      guard let begun = try plan(settingAside: wanted) else {
        if options.isConfirmed { try record { $0.stage = .none } }
        return host.log("the data of \(wanted.list) is set aside")
      }
      (journal.stage, journal.aside, journal.inventory) = (.listed, wanted.services, begun)
      (journal.read, journal.restored, journal.accepted, journal.losses) = ([], [], [], [])
    }
    let (moved, clients) = (try nodes(journal.aside), try runningClients())
    try confirm(
      Self.pausePlan(clients) + "save the schemas, stop \(nodes.list), and move the data of "
        + "\(moved.list) into \(Self.asideFolder)")
    try record { $0 = journal }
    try pause(clients)
    if journal.stage == .listed { try saveSchemas() }
    try stop(nodes)
    if journal.stage == .listed {
      // Only the files of a stopped node are complete.
      let shards: [ShardCopy] = try nodes.flatMap { try storedShards(of: $0) }
      try record {
        ($0.stage, $0.inventory.shards) = (.stopped, $0.inventory.withoutDamaged(shards))
      }
    }
    let inventory = try self.journal().inventory
    for node in moved { try moveAside(node, expecting: inventory.shards) }
    try record { $0.stage = .moved }
    host.log(
      "all nodes are stopped; \(journalPath) lists \(inventory.settings().count) collections and "
        + "\(inventory.shards.count) shards with objects")
  }

  /// Whether the volumes are those of an open repair, and not new ones.
  private func hasBegun(_ journal: RepairJournal) throws -> Bool {
    try journal.stage == .stopped
      || nodes(journal.aside).contains { try script("ls", on: $0).contains(Self.asideFolder) }
  }

  /// Whether the nodes have one leader and the same collections; nil if not all of them tell.
  private func isWhole() throws -> Bool? {
    let names: [Set<String?>] = try nodes.compactMap(ownSchema).map {
      Set($0.classes.map { $0["class"]?.string })
    }
    guard try leaders(of: nodes).count < 2, Set(names).count < 2 else { return false }
    return names.count == nodes.count ? true : nil
  }

  /// The inventory, if the repair can be finished; nil if the data was moved by other means.
  private func plan(settingAside wanted: [RepairNode]) throws -> Inventory? {
    let listings: [[String]] = try wanted.map { try script("ls -A", on: $0) }
    if listings.allSatisfy({ $0 == [Self.asideFolder] }) { return nil }
    for (node, entries) in zip(wanted, listings) {
      guard node.name != nil else {
        throw RepairError.failed("\(node.service) has no CLUSTER_HOSTNAME; set it to its old name")
      }
      guard entries.contains(Self.asideFolder) else { continue }
      throw RepairError.failed(
        "nothing was changed: \(node.service) has the folder \(Self.asideFolder) of a repair that "
          + "is not open in this folder. If that repair is not finished, go on with its step "
          + "`recover`. Only if this is a new split, give \(Self.asideFolder) another name")
    }
    var inventory = Inventory()
    for node in nodes { inventory.schemas[node.service] = try ownSchema(of: node)?.classes }
    let shards: [ShardCopy] = try nodes.flatMap(reachableShards)
    inventory.shards = inventory.withoutDamaged(shards)
    let orphans = inventory.orphans(outside: wanted.services)
    guard orphans.isEmpty else {
      throw RepairError.failed(
        "nothing was changed: no node that would keep its data knows the collection of "
          + "\(orphans.summary). To get it back, set all nodes aside with "
          + "`\(command("set-aside --yes", nodes.services))`, and run the script again")
    }
    return inventory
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
      guard let schema = try ownSchema(of: node), let port = node.port else {
        if try journal().inventory.schemas[node.service] == nil {
          host.log("warning: \(node.service) does not send its schema")
        }
        continue
      }
      try record { $0.inventory.schemas[node.service] = schema.classes }
      try keepOlder("schema-\(port).json")
      try host.write(schema.text, to: "schema-\(port).json")
    }
  }

  private func moveAside(_ node: RepairNode, expecting shards: [ShardCopy]) throws {
    let lines = try script(
      "\(Self.moveAside)\ncd \(Self.asideFolder)\n\(ShardCopy.listing)", on: node)
    let missing = Self.missing(
      shards.filter { $0.service == node.service }, in: ShardCopy.all(in: lines, of: node.service))
    guard missing.isEmpty else {
      throw RepairError.failed(
        "\(Self.asideFolder) lacks \(missing.summary); do not start the nodes until it is there. "
          + "If the volumes are new, end the repair with `\(try abandonment())`")
    }
  }

  private static let moveAside = """
    mkdir -p before-repair
    for f in * .[!.]*; do [ "$f" != before-repair ] && [ -e "$f" ] || continue
      [ ! -e "before-repair/$f" ] || { echo "$f is also in before-repair already" >&2; exit 1; }
      mv "./$f" before-repair/; done
    """

  /// Restores the shards that emptied nodes stored for the nodes that kept their data.
  ///
  /// A shard that has objects by now stays; its old copy is read like all other old data.
  func restoreShards(on emptied: [RepairNode], asking target: RepairNode) throws {
    let pending = try emptied.filter {
      try !script("ls -A", on: $0, in: Self.asideFolder).contains(".shards-restored")
    }
    guard !pending.isEmpty else { return }
    try requireDisks(nodes)
    let (shards, placements) = (try journal().inventory.shards, try placements(on: target))
    host.log("stopping all nodes to restore shards on \(pending.list)")
    try stop(nodes)
    for node in pending {
      let own: [ShardCopy] = shards.filter {
        $0.service == node.service && placements[$0.folder]?.serves($0.shard, on: node.name) == true
      }
      let restored = Set(try script(Self.restore, on: node, reading: own.map(\.path)))
      try record { $0.restored.formUnion(own.filter { restored.contains($0.path) }.map(\.key)) }
      try script("touch .shards-restored", on: node, in: Self.asideFolder)
      for copy in own {
        host.log(
          restored.contains(copy.path)
            ? "restored \(copy.path) on \(node.service)"
            : "\(copy.path) on \(node.service) has taken writes since the start, and stays")
      }
    }
    try up(nodes)
    try wait(for: nodes)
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
