import JSON
import Weaviate

/// Where the shards of one collection are, as a node describes it.
struct ShardPlacement: Equatable, Sendable {
  /// By shard, the names of the nodes that hold it; empty where the node does not say.
  var holders: [String: Set<String>] = [:]

  /// Whether a node of this name serves the shard, as far as that is known.
  func serves(_ shard: String, on name: String?) -> Bool {
    guard let names = holders[shard] else { return false }
    return names.isEmpty || name.map(names.contains) ?? true
  }
}

/// Finding out what the volumes hold, and what the cluster serves of it.
extension ClusterRepair {
  /// The shards with objects that the running container of a node sees.
  func liveShards(of node: RepairNode) throws -> [ShardCopy] {
    let command: [String] = ["sh"] + Self.shell(ShardCopy.listing, in: node.dataPath)
    // A running node removes files while they are listed.
    let output: String = try (try? exec(node, command)) ?? exec(node, command)
    return ShardCopy.all(in: output.lines, of: node.service)
  }

  /// The shards with objects that a new container with the node's volumes sees.
  func storedShards(of node: RepairNode, in folder: String = ".") throws -> [ShardCopy] {
    ShardCopy.all(in: try script(ShardCopy.listing, on: node, in: folder), of: node.service)
  }

  /// The shards of a node as its own container sees them, if a new container sees them too.
  func reachableShards(of node: RepairNode) throws -> [ShardCopy] {
    guard try isRunning(node) else { return try storedShards(of: node) }
    let own = try liveShards(of: node)
    guard !own.isEmpty else { return [] }
    let missing = Self.missing(own, in: try shardsInNewContainer(of: node))
    guard missing.isEmpty else {
      throw refusal(
        .onNoVolume,
        "a new container of \(node.service) would lack \(missing.summary). The data is "
          + "outside volumes, or the compose file names another one by now",
        next: "Save it with `\(command("save --from-container --yes"))`; {fix} "
          + "then puts it on the volume")
    }
    return own
  }

  /// Like `storedShards`, for a data path that may not exist in a new container.
  func shardsInNewContainer(of node: RepairNode) throws -> [ShardCopy] {
    let script = "[ -d \"$1\" ] || exit 0; cd \"$1\"; shift\n\(ShardCopy.listing)"
    let output: String = try runWithVolumes(
      node, "sh", Self.shell(script, in: ".", [node.dataPath]))
    return ShardCopy.all(in: output.lines, of: node.service)
  }

  static func missing(_ expected: [ShardCopy], in found: [ShardCopy]) -> [ShardCopy] {
    let keys = Set(found.map(\.key))
    return expected.filter { !keys.contains($0.key) }
  }

  /// Asks in three ways: old versions have no sharding state, and `/v1/nodes` omits idle shards.
  func placement(of collection: CollectionSchema, on node: RepairNode) throws -> ShardPlacement {
    var holders: [String: Set<String>] = [:]
    let state = try send(
      node, "/v1/replication/sharding-state?collection=\(collection.name)", isOptional: true)
    for shard in JSONValue(state.body)?["shardingState"]?["shards"]?.elements ?? [] {
      let names: [String] = (shard["replicas"]?.elements ?? []).compactMap(\.string)
      holders[shard["shard"]?.string ?? "", default: []].formUnion(names)
    }
    let list = JSONValue(try send(node, "/v1/nodes/\(collection.name)?output=verbose").body)
    for status in NodeStatus.all(in: list) {
      for shard in status.shards ?? [] where shard.collection == collection.name {
        holders[shard.name, default: []].insert(status.name)
      }
    }
    if collection.hasTenants {
      for tenant in try require(node, "/v1/schema/\(collection.name)/tenants").elements {
        holders[tenant["name"]?.string ?? "", default: []].formUnion([])
      }
    }
    return ShardPlacement(holders: holders.filter { TenantList.isPlain($0.key) })
  }

  /// The placement of each collection by its folder, after one read that makes missing shards.
  func placements(on node: RepairNode) throws -> [String: ShardPlacement] {
    var result: [String: ShardPlacement] = [:]
    for collection in try collections(on: node) {
      if !collection.hasTenants {
        _ = try send(node, "/v1/objects?class=\(collection.name)&limit=1")
      }
      result[collection.name.lowercased()] = try placement(of: collection, on: node)
    }
    return result
  }

  /// The shards of the inventory that were not read, and that the cluster does not serve in place.
  func unsettledShards(asking target: RepairNode) throws -> [ShardCopy] {
    let journal = try journal()
    let unread = journal.inventory.shards.filter {
      !journal.read.contains($0.key) && !journal.isLeft($0.folder)
    }
    guard !unread.isEmpty else { return [] }
    let placements = try placements(on: target)
    var served: [ShardCopy] = []
    for node in nodes where unread.contains(where: { $0.service == node.service }) {
      let isKept: Bool = !journal.aside.contains(node.service)
      served += try liveShards(of: node).filter { copy in
        (isKept || journal.restored.contains(copy.key))
          && placements[copy.folder]?.serves(copy.shard, on: node.name) == true
      }
    }
    return Self.missing(unread, in: served)
  }

  /// Fails unless each collection and each shard of the inventory is accounted for.
  func requireSettled(asking target: RepairNode) throws {
    let present = Set(try collections(on: target).map(\.name))
    let journal = try journal()
    let absent: [String] = journal.inventory.settings().keys.filter {
      !present.contains($0) && !journal.isLeft($0)
    }
    let shards = try unsettledShards(asking: target)
    var problems: [String] = absent.sorted().map { "the cluster lacks the collection \($0)" }
    if !shards.isEmpty {
      problems.append("the cluster does not serve, and no object was read from, \(shards.summary)")
    }
    guard !problems.isEmpty else { return }
    throw RepairError.failed(
      "not all old data is in the cluster: \(problems.joined(separator: "; "))",
      next: "Keep the volumes and the archives in this folder. "
        + "\(try wayWithout(absent + shards.map(\.folder)))")
  }

  /// How to finish the repair without some collections, whose files stay.
  func wayWithout(_ collections: [String]) throws -> String {
    let aside: [String] = try journal().aside
    let words: [String] = Set(collections).sorted().flatMap { ["--leave", $0] } + aside
    let line: String = try aside.isEmpty ? abandonment() : command("set-aside --yes", words)
    return "To continue without this data, which keeps its files, run `\(line)`"
  }

  /// The shell command that ends an open repair by hand.
  func abandonment() throws -> String {
    let removal: String = Self.shellLine(["rm", "-f", journalPath])
    return try (markRemovals() + [clientStart(), removal].compactMap { $0 }).joined(
      separator: " && ")
  }
}
