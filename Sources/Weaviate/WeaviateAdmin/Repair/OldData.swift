import Basics
import WeaviateCopy
import JSON
import Weaviate

/// The folder `before-repair` of one node, opened by a temporary standalone node.
final class OldData {
  let repair: ClusterRepair
  let owner: RepairNode
  /// Nil lets the engine choose.
  private let port: Int?
  private var base: String?

  init(repair: ClusterRepair, owner: RepairNode, port: Int? = nil) {
    (self.repair, self.owner, self.port) = (repair, owner, port)
  }

  private static let folder = ClusterRepair.asideFolder
  /// A node that has just become ready can lack a leader for some seconds.
  private static let listingSeconds = 20.0
  var container: String { "\(repair.project)-\(Self.folder)-\(owner.service)" }

  /// The temporary node, for requests.
  var node: RepairNode {
    var node = owner
    node.service = "the old data of \(owner.service)"
    node.base = base
    return node
  }

  /// Starts the node twice: the start under another name makes the shards of others readable.
  func open() throws {
    let name = try repair.name(of: owner)
    repair.host.logProgress("opening \(node.service)")
    for name in ["old", name] {
      close()
      var settings: [String] = [
        "PERSISTENCE_DATA_PATH=\(owner.dataPath)/\(Self.folder)", "CLUSTER_HOSTNAME=\(name)",
        "CLUSTER_JOIN=", "RAFT_JOIN=", "RAFT_BOOTSTRAP_EXPECT=1",
        "RAFT_ENABLE_ONE_NODE_RECOVERY=true", "RAFT_FORCE_ONE_NODE_RECOVERY=true",
      ]
      // A rebuilt collection has factor 1.
      if owner.environment["REPLICATION_MINIMUM_FACTOR"] != nil {
        settings.append("REPLICATION_MINIMUM_FACTOR=1")
      }
      let publish = "--publish=127.0.0.1:\(port.map(String.init) ?? ""):\(owner.innerPort)"
      try repair.composeRun(
        owner, ["-d", "--name", container, publish] + settings.flatMap { ["-e", $0] })
      try waitUntilOpen()
    }
  }

  /// Opens it with those of some shards that other nodes stored for it, and returns all that it serves.
  func open(with shards: [ShardCopy]) throws -> [ShardCopy] {
    try open()
    let slots: [String: ShardGathering.Slots] = shards.isEmpty ? [:] : try slots()
    let own = shards.filter { ShardGathering.isServed($0, by: owner.service, slots: slots) }
    let gathering = ShardGathering(slots: slots, held: own, candidates: shards, usesAnySlot: false)
    guard !gathering.moves.isEmpty else { return own }
    close()
    try repair.gather(gathering, into: owner, aside: repair.journal().aside)
    try open()
    return own + gathering.moves.map(\.copy)
  }

  private func waitUntilOpen() throws {
    var isReady = false
    _ = try repair.poll {
      let inspection = JSONValue(try repair.docker(["container", "inspect", container]).utf8)
      base = repair.route(to: inspection?.elements.first ?? .null, port: owner.innerPort)
      isReady = try repair.isReady(node)
      guard !isReady else { return nil }
      let running = try repair.docker(["ps", "--quiet", "--filter", "name=\(container)"])
      return running.lines.isEmpty ? nil : "\(node.service) is not open"
    }
    guard !isReady else { return }
    let logs = EngineCall(arguments: ["logs", "--tail", "10", container], joinsErrors: true)
    for line in (try? repair.host.docker(logs))?.lines ?? [] { repair.host.log("  \(line)") }
    throw RepairError.failed(
      "\(node.service) does not open; its last lines are above",
      next: "Keep the folder \(Self.folder). Fix the error in those lines, and run this command "
        + "again")
  }

  /// Removes the temporary container, if there is one.
  func close() { _ = try? repair.docker(["rm", "-f", container], isCleanup: true) }

  @discardableResult
  private func runScript(_ script: String, _ arguments: String...) throws -> [String] {
    let command = ClusterRepair.shell(script, in: "\(owner.dataPath)/\(Self.folder)", arguments)
    return try repair.docker(["exec", container, "sh"] + command).lines
  }

  // MARK: What it holds

  /// The folders whose shards a rebuild has moved to `FOLDER.lost`.
  func rebuiltFolders() throws -> Set<String> {
    let listing = ClusterRepair.shell("ls", in: "\(owner.dataPath)/\(Self.folder)")
    let names: [String] = try repair.exec(owner, ["sh"] + listing).lines
    return Set(names.filter { $0.hasSuffix(".lost") }.map { String($0.dropLast(5)) })
  }

  /// By folder, the shards that the open node serves; each collection is read once for that.
  func slots() throws -> [String: ShardGathering.Slots] {
    let (placements, rebuilt) = (try repair.placements(on: node), try rebuiltFolders())
    var result: [String: ShardGathering.Slots] = [:]
    for collection in try repair.collections(on: node) {
      let folder = collection.name.lowercased()
      let placement = placements[folder] ?? ShardPlacement()
      result[folder] = ShardGathering.Slots(
        names: Set(placement.holders.keys.filter { placement.serves($0, on: owner.name) }),
        hasTenants: collection.hasTenants, isRebuilt: rebuilt.contains(folder))
    }
    return result
  }

  /// The shards that the open node serves, including those that it took from other volumes.
  func servedShards(of inventory: Inventory) throws -> [ShardCopy] {
    let slots: [String: ShardGathering.Slots] = try slots()
    let rebuilt: [ShardCopy] = inventory.shards.filter { slots[$0.folder]?.isRebuilt == true }
    let stored: [ShardCopy] = try repair.storedShards(of: owner, in: Self.folder)
    return (stored + rebuilt).filter {
      ShardGathering.isServed($0, by: owner.service, slots: slots)
    }
  }

  /// Adds the users of the open node to the inventory, and its settings if the real node sent none.
  func recordSettings() throws {
    // In a merged cluster, only this node lists the users whose keys the real one accepted.
    var access: AccessList?
    _ = try repair.poll(for: Self.listingSeconds) {
      access = try repair.access(of: node)
      return access == nil ? "\(node.service) does not list its users" : nil
    }
    if let access { try repair.record { $0.inventory.access[owner.service] = access } }
    guard try repair.journal().inventory.schemas[owner.service] == nil else { return }
    let rebuilt = try rebuiltFolders()
    let all: [JSONValue] = try repair.require(node, "/v1/schema")["classes"]?.elements ?? []
    let original = all.filter { !rebuilt.contains($0["class"]?.string?.lowercased() ?? "") }
    try repair.record { $0.inventory.schemas[owner.service] = original }
  }

  /// Whether the node has loaded every shard of a collection, and lists no object in any.
  func holdsOnlyDeletes(_ name: String) throws -> Bool {
    guard let collection = try repair.collections(on: node).first(where: { $0.name == name }) else {
      return true
    }
    let (active, inactive) = try repair.tenants(of: collection, on: node)
    guard inactive == 0 else { return false }
    for partition in active {
      guard try repair.isOpen(partition, on: node),
        try repair.compare(partition, on: [node]).replicas[0].listed == 0
      else { return false }
    }
    let list = JSONValue(try repair.send(node, "/v1/nodes/\(name)?output=verbose").body)
    let shards: [NodeStatus.Shard] = NodeStatus.all(in: list).flatMap { $0.shards ?? [] }
    return !shards.isEmpty && shards.allSatisfy { $0.isLoaded == true }
  }

  // MARK: Collections that cannot be listed

  /// Makes collections readable that lack replicas, and with `orphans` those that no schema names.
  ///
  /// The shards are kept in `FOLDER.lost`, and copied into a new collection with factor 1.
  /// `FOLDER.pending` marks the work, so that an interrupted run is finished by the next one.
  func makeReadable(orphans: Bool, target: RepairNode) throws {
    let response = try repair.send(node, "/v1/schema")
    guard let known = CollectionSettings.all(response.body) else {
      throw RepairError.unexpected(
        "\(node.service) does not return its schema: \(response.message)")
    }
    let pending = try runScript("ls").filter { $0.hasSuffix(".pending") }.map {
      String($0.dropLast(8))
    }
    let folders = try runScript(ClusterRepair.listCollections) + pending
    let journal = try repair.journal()
    let inventory = journal.inventory
    let filled = Set(inventory.shards.filter { $0.service == owner.service }.map(\.folder))
    // The cluster knows the collections that clients made while the repair was open.
    let current: [JSONValue] = try repair.require(target, "/v1/schema")["classes"]?.elements ?? []
    let saved: [CollectionSettings] = (inventory.settings().values.compactMap(\.first) + current)
      .compactMap(CollectionSettings.init)
    for folder in Set(folders).sorted() where NodeQuery.isPlain(folder) && !journal.isLeft(folder) {
      if let settings = known.values.first(where: { $0.name.lowercased() == folder }) {
        guard try pending.contains(folder) || lacksReplicas(settings) else { continue }
        let creation = settings.creation(without: [])
        try create(settings, on: target)
        let shards = try runScript(Self.keepCopy, folder).count
        try repair.require(node, "/v1/schema/\(settings.name)", .delete)
        try rebuild(settings.name, shards: shards, settings: creation)
      } else if orphans || filled.contains(folder) || pending.contains(folder) {
        if let settings = saved.first(where: { $0.name.lowercased() == folder }) {
          // Tenants cannot be rebuilt; another temporary node may serve them.
          guard !settings.schema.hasTenants else { continue }
          try create(settings, on: target)
          let shards = try runScript(Self.keepOriginal, folder).count
          try rebuild(settings.name, shards: shards, settings: settings.creation(without: []))
          continue
        }
        guard let name = try runScript(Self.findName, folder).first, NodeQuery.isPlain(name) else {
          throw RepairError.failed(
            "no schema and no RAFT log names the collection of the folder \(folder) in "
              + node.service, next: try repair.wayWithout([folder]))
        }
        let shards = try runScript(Self.keepOriginal, folder).count
        let guess: String =
          "the settings of \(name) were in no schema; it has factor 1 and guessed properties now"
        try repair.record { $0.guessedSettings = ($0.guessedSettings + [guess]).distinct() }
        let creation = JSONValue.object(["class": .string(name), "vectorizer": .string("none")])
        try rebuild(name, shards: shards, settings: creation)
      }
    }
  }

  /// Gives the cluster a collection with its real factor, not with that of the rebuilt one.
  private func create(_ settings: CollectionSettings, on target: RepairNode) throws {
    guard try !repair.collections(on: target).contains(where: { $0.name == settings.name }) else {
      return
    }
    try repair.require(target, "/v1/schema", .post, body: settings.creation(without: []).line)
  }

  /// Whether a listing fails with `resolve node name "node3" to host`.
  private func lacksReplicas(_ settings: CollectionSettings) throws -> Bool {
    guard settings.schema.factor > 1, !settings.schema.hasTenants else { return false }
    let response = try repair.send(node, "/v1/objects?class=\(settings.name)&limit=1")
    return response.status != 200 && response.message.contains("resolve node name")
  }

  private func rebuild(_ name: String, shards: Int, settings: JSONValue) throws {
    repair.host.log("rebuilding \(name) in \(node.service) from \(shards) shard folders")
    var members = settings.members
    members["replicationConfig"] = .object(["factor": .number(1)])
    members["shardingConfig"] = .object(["desiredCount": .number(Double(shards))])
    try repair.require(node, "/v1/schema", .post, body: JSONValue.object(members).line)
    // The first read creates the shard folders.
    try repair.require(node, "/v1/objects?class=\(name)&limit=1")
    close()
    try repair.script(Self.fillShards, on: owner, in: Self.folder, [name.lowercased()])
    try open()
  }

  private static let keepCopy = #"""
    [ -e $1.lost ] || { rm -rf $1.part; cp -a $1 $1.part; mv $1.part $1.lost; }
    touch $1.pending; ls -d $1.lost/*/
    """#

  private static let keepOriginal = #"""
    touch $1.pending; [ -e $1.lost ] || mv $1 $1.lost; ls -d $1.lost/*/
    """#

  /// Folders are in lower case, so the spelling of a name comes from the RAFT log.
  private static let findName = #"""
    grep -ahois "\"class\":\"$1\"" raft/raft.db .since/*/raft/raft.db | head -n 1 | cut -d '"' -f 4
    """#

  private static let fillShards = #"""
    f=$1; set -- $f/*/; for old in $f.lost/*/; do
      [ -d "$1" ]; rm -r "$1"; cp -a "${old%/}" "${1%/}"; shift; done; rm $f.pending
    """#
}
