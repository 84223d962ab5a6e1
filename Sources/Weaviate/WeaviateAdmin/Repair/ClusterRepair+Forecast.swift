import Basics
import Findings
import Weaviate
import WeaviateCopy

/// What a repair will copy, and the room that it needs; none of this changes anything.
extension ClusterRepair {
  /// The kilobytes that a repair needs on one file system, and those that it may use there.
  struct Room {
    var place: String
    var needed: Int
    var usable: Int

    var phrase: String {
      "about \(Phrase.number(needed >> 10 + 1)) MB \(place)"
        + (needed < usable / 10 ? "" : " (\(Phrase.number(max(0, usable) >> 10)) MB can be used)")
    }
  }

  /// What the user has to know before these nodes are set aside.
  package func forecast(settingAside wanted: [RepairNode]) throws -> [String] {
    let journal = try journal()
    guard !journal.isOpen else { return journal.inventory.warnings(aside: wanted) }
    var (copied, replicated) = (0, [String: Int]())
    var (schema, uncounted) = ([CollectionSchema](), [String]())
    var inventory = Inventory(access: try listedAccess())
    for node in nodes {
      inventory.schemas[node.service] = try ownSchema(of: node)?.classes
      let own: [CollectionSchema]? = inventory.schemas[node.service]?.compactMap(
        CollectionSchema.init)
      if own == nil { uncounted.append(node.service) }
      for collection in own ?? [] where NodeQuery.isPlain(collection.name) {
        schema.append(collection)
        guard wanted.contains(node) || collection.factor > 1 else { continue }
        let parts = try? tenants(of: collection, on: node)
        let counts: [Int] = try (parts?.active ?? []).compactMap {
          try upperBound(of: $0, on: node)
        }
        if parts?.inactive != 0 || counts.count != parts?.active.count {
          uncounted.append(collection.name)
        }
        let sum: Int = counts.reduce(0, +)
        if wanted.contains(node) { copied += sum } else { replicated[collection.name] = sum }
      }
    }
    let more: String =
      uncounted.isEmpty ? "" : ", and those of \(uncounted.distinct().listed(max: 3)) (not counted)"
    let room: [String] = try rooms(for: schema, settingAside: wanted).map(\.phrase)
    let objects: Int = replicated.values.reduce(copied, +)
    let downtime: String =
      "Downtime: all nodes stop for the first steps, and the clients until the end"
      + (objects < 100_000 && more.isEmpty ? "" : " (hours for a million objects)")
      + ". Pause all other programs that use Weaviate."
    let work: String =
      "The repair writes up to \(Phrase.count(objects, "object"))\(more). An incomplete index is "
      + "rebuilt. It needs \(room.joined(separator: ", and "))."
    var leaders: [String: String] = [:]
    for node in nodes { leaders[node.service] = try? self.leaders(of: [node]).first }
    return [downtime, work] + inventory.warnings(aside: wanted, leaders: leaders)
  }

  /// What the user has to know before replicas are filled.
  package func forecastOfFill() -> [String] {
    let rebuild: String =
      "If search misses objects after the replicas have caught up, the vector index is rebuilt: "
      + "the clients stop, "
      + "that node restarts twice, and its search finds nothing meanwhile."
    let deletes: String =
      "If the replicas differ, the clients are stopped while they are compared, and you are asked "
      + "about conflicts. Async replication that is already on can decide them before that."
    var filled: Set<String> = []
    guard (try? leaders(of: nodes).count) == 1, let backlog = try? fillBacklog(skipping: &filled),
      let rooms = try? rooms(for: collections(on: nodes[0]), settingAside: [])
    else { return [deletes, rebuild] }
    let room: String = rooms.map(\.phrase).joined(separator: ", and ")
    return ["The \(backlog.phrase), which need \(room).", deletes, rebuild]
  }

  /// The room for copies, new replicas and a snapshot; volumes on one file system add up.
  func rooms(for schema: [CollectionSchema], settingAside aside: [RepairNode]) throws -> [Room] {
    let sizes: [[ShardCopy]] = try nodes.map(shardSizes)
    let all: [ShardCopy] = Array(sizes.joined())
    let isCopied: Bool = !aside.isEmpty && !options.waivesSnapshot && restoreScript == nil
    let snapshot: Int = isCopied ? all.bytes : 0
    let indexFiles: [ShardCopy] = try nodes.flatMap(comingIndexFiles)
    let grown: [ShardCopy] = all.adding(indexFiles)
    let disks: [(node: RepairNode, use: DiskUse)] = try nodes.map { ($0, try disk(of: $0)) }
    var rooms: [Room] = disks.map(\.use).distinct(by: \.device).map { use in
      let sharing: [RepairNode] = disks.filter { $0.use.device == use.device }.map(\.node)
      let growth: [Int] = sharing.map { node in
        grown.growth(on: node.service, of: nodes.count, schema, aside: aside.services)
          + indexFiles.filter { $0.service == node.service }.bytes
      }
      let limit: Int = sharing.compactMap(\.readOnlyPercentage).min() ?? 100
      // The engine does not say where snapshots lie; the same free space is taken as the sign.
      let holdsFolder: Bool = abs(use.available - (host.freeKilobytes ?? 0)) < use.available / 100
      return Room(
        place: "on the disk of \(sharing.list), which turns read-only at \(limit)%",
        needed: (growth.reduce(0, +) + (holdsFolder ? snapshot : 0)) >> 10,
        usable: min(use.available, use.total * limit / 100 - use.used))
    }
    if snapshot > 0, let free = host.freeKilobytes {
      rooms.append(Room(place: "for a snapshot", needed: snapshot >> 10, usable: free))
    }
    return rooms
  }

  /// One entry for each HNSW index of a node that gets its first snapshot file at the next start.
  ///
  /// That file has at least one block of 4 MB, however small the index is; also old data gets it
  /// when a temporary node opens it.
  private func comingIndexFiles(on node: RepairNode) throws -> [ShardCopy] {
    guard let release = release(of: node), VersionRange(">=1.36")?.contains(release) == true else {
      return []
    }
    return try script(ShardCopy.indexesWithoutSnapshot, on: node).compactMap { line in
      let fields: [String] = line.split(separator: "/").map(String.init)
      guard fields.count == 3 else { return nil }
      return ShardCopy(service: node.service, folder: fields[0], shard: fields[1], bytes: 4 << 20)
    }
  }

  /// The shards of a node with the size of all their files, indexes included.
  private func shardSizes(on node: RepairNode) throws -> [ShardCopy] {
    // `du` fails when a running node removes a file, and prints the sum all the same.
    let listing = #"for s in */*; do [ ! -d "$s/lsm" ] || du -sk "$s" || true; done"#
    return try script(listing, on: node).compactMap { line in
      let fields: [String] = line.split { $0 == "\t" || $0 == "/" }.map(String.init)
      guard fields.count == 3, let size = UInt32(fields[0]) else { return nil }
      return ShardCopy(
        service: node.service, folder: fields[1], shard: fields[2], bytes: Int(size) << 10)
    }
  }
}

extension Inventory {
  /// What joining the nodes changes or cannot carry over, as sentences.
  ///
  /// The nodes that stay are one side, and so are nodes with the same one of several `leaders`.
  func warnings(aside: [RepairNode], leaders: [String: String] = [:]) -> [String] {
    var sentences: [String] = accessWarnings(aside: aside)
    let isSplit: Bool = Set(leaders.values).count > 1
    let sides: [String?: [String]] = Dictionary(grouping: schemas.keys) { service in
      isSplit ? leaders[service] ?? service : aside.services.contains(service) ? service : nil
    }
    let names: [String] = sides.values.flatMap { side in settings(on: side.contains).keys }
    let shared: [String] = Dictionary(grouping: names, by: \.self).filter { $0.value.count > 1 }
      .keys.sorted()
    if !shared.isEmpty {
      sentences.append(
        "Collections with the same name are merged (\(shared.listed(max: 5))). An object that only "
          + "one side has deleted comes back, and a role covers the objects of all sides.")
    }
    if aside.contains(where: { $0.hasRBAC && $0.isOn("AUTHENTICATION_OIDC_ENABLED") }) {
      sentences.append("Roles of OIDC groups are not copied; assign them again after the repair.")
    }
    return sentences
  }
}

extension ShardCopy {
  /// Prints the folder of each HNSW index that has no snapshot file.
  static let indexesWithoutSnapshot: String = """
    for i in */*/*.hnsw.commitlog.d; do
      set -- "$i"/*.snapshot "${i%.commitlog.d}".snapshot.d/*.snapshot
      [ ! -d "$i" ] || [ -e "$1" ] || [ -e "$2" ] || echo "$i"
    done
    """
}

extension [ShardCopy] {
  /// These shards, each larger by the files that it will get.
  func adding(_ files: [ShardCopy]) -> [ShardCopy] {
    let byShard: [ShardCopy.Key: [ShardCopy]] = Dictionary(grouping: files, by: \.key)
    return map { shard in
      var grown: ShardCopy = shard
      grown.bytes += byShard[shard.key]?.bytes ?? 0
      return grown
    }
  }

  /// The bytes that one node gets until it holds its share of each collection among these shards.
  func growth(on service: String, of nodes: Int, _ schema: [CollectionSchema], aside: [String])
    -> Int
  {
    let byFolder = Dictionary(grouping: schema) { $0.name.lowercased() }
    return Dictionary(grouping: self, by: \.folder).map { folder, copies -> Int in
      let factor: Int = Swift.min(nodes, byFolder[folder]?.map(\.factor).max() ?? 1)
      guard factor > 1 || copies.contains(where: { aside.contains($0.service) }) else { return 0 }
      let shards: [ShardCopy] = copies.sorted { $0.bytes > $1.bytes }.distinct(by: \.shard)
      let held: Int = (shards.count * Swift.max(1, factor) + nodes - 1) / nodes
      let kept: Int = aside.contains(service) ? 0 : copies.filter { $0.service == service }.bytes
      return Swift.max(0, Array(shards.prefix(held)).bytes - kept)
    }.reduce(0, +)
  }
}
