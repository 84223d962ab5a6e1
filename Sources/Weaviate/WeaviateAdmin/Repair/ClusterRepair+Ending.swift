import Basics
import Weaviate
import WeaviateCopy

/// The end of a repair: what is lost, and what is left behind.
extension ClusterRepair {
  /// A sentence for each collection whose shards are empty on all nodes although they should not be.
  func shardLosses(_ stored: [ShardCopy], _ journal: RepairJournal, _ check: inout DataCheck) throws
    -> [String]
  {
    let sharded = try collections(on: nodes[0]).filter {
      !$0.hasTenants && $0.desiredShards ?? 1 > 1
    }
    // During a split, writes to some shards are refused; the inventory says which had objects.
    let split = journal.inventory.settings { !journal.aside.isEmpty && !journal.aside.contains($0) }
    let listed = Set(journal.inventory.shards.map(\.path))
    let (filled, names) = (Set(stored.map(\.path)), Set(nodes.compactMap(\.name)))
    let found = try sharded.compactMap { collection -> ShardLoss? in
      let holders = try placement(of: collection, on: nodes[0]).holders
      let folder = collection.name.lowercased()
      // A holder that is none of these nodes has files that were not listed.
      let empty: Int = holders.count { shard, holders in
        !filled.contains("\(folder)/\(shard)") && holders.isSubset(of: names)
          && (split[collection.name] == nil || listed.contains("\(folder)/\(shard)"))
      }
      guard empty > 0 else { return nil }
      let partition = CopyPartition(collection: collection.name)
      return ShardLoss(
        collection: collection.name, empty: empty, total: holders.count,
        objects: try compare(partition, on: [nodes[0]]).replicas[0].listed)
    }
    for loss in found where !loss.isCertain {
      check.unseen.insert("whether the empty shards of \(loss.collection) ever held objects")
    }
    return found.filter(\.isCertain).map(\.sentence)
  }

  /// Whether the running container of a node has the folder `before-repair`.
  func showsOldData(_ node: RepairNode) -> Bool {
    (try? exec(node, ["ls", "\(node.dataPath)/\(Self.asideFolder)"])) != nil
  }

  /// The warning about old data for which neither a journal nor a mark accounts; nil without any.
  func unaccountedOldData(_ journal: RepairJournal) throws -> String? {
    let marked: Set<String> =
      try journal.stage < .recovered ? [] : marks().services.union(journal.aside)
    let unmarked: [RepairNode] = nodes.filter { !marked.contains($0.service) && showsOldData($0) }
    guard !unmarked.isEmpty else { return nil }
    return RepairMark.warning(
      aboutUnmarked: unmarked.services, among: nodes.services, recover: command("recover"))
  }

  /// The files that repairs have left.
  struct Leftovers {
    /// For each node with old data, its paths in the container.
    var onNodes: [(service: String, paths: [String])] = []
    /// The folders `damaged` with a replica that could not be read when it was moved there.
    var uncompared: [(service: String, path: String)] = []
    /// Those in this folder.
    var files: [String] = []

    /// Whether there is nothing that may be removed.
    var isEmpty: Bool { onNodes.isEmpty && files.isEmpty }
  }

  func leftovers() throws -> Leftovers {
    // The journal stays: it tells later reports why nodes started with empty volumes.
    var found = Leftovers(files: [ledgerPath, "full-disk.txt"])
    // The folder of a collection with this name is nothing to remove.
    let own: [String] = try collections(on: nodes[0]).map { $0.name.lowercased() }
    for node in nodes {
      let listing: [String] = ["sh"] + Self.shell(Self.listLeftovers, in: node.dataPath)
      var names: [String] = ((try? exec(node, listing))?.lines ?? []).filter { !own.contains($0) }
      if names.contains("damaged"),
        (try? exec(node, ["sh"] + Self.shell(Self.testMarks, in: node.dataPath))) == nil
      {
        found.uncompared.append((node.service, "\(node.dataPath)/damaged"))
        names.removeAll { $0 == "damaged" }
      }
      if !names.isEmpty {
        found.onNodes.append((node.service, names.map { "\(node.dataPath)/\($0)" }))
      }
      found.files += ["\(node.service)-data.tar", node.schemaFile]
    }
    found.files.removeAll { host.size(of: $0) == nil }
    found.files += try (composeFiles() + [".env"]).flatMap { versions(of: "\($0).before") }
    return found
  }

  /// Lists these files, and how to remove each.
  ///
  /// With `keepsData` it offers no removal: the files may be the last copy of what is missing.
  /// Returns whether any of them can hold objects.
  func list(_ left: Leftovers, _ journal: RepairJournal, keepsData: Bool) throws -> Bool {
    var items: [(what: String, command: String)] = left.onNodes.map { service, paths in
      let removal: [String] = ["docker"] + prefix + ["exec", service, "rm", "-r"]
      return ("old data on \(service)", Self.shellLine(keepsData ? paths : removal + paths))
    }
    let warning = "were not compared; keep them, as they may have the only copy of some objects"
    items += left.uncompared.map { ("replicas on \($0.service) that \(warning)", $0.path) }
    let wereArchivesEmpty: Bool = journal.stage != .none && journal.inventory.shards.isEmpty
    let hasOldFiles: Bool =
      !items.isEmpty || !wereArchivesEmpty && left.files.contains { $0.hasSuffix(".tar") }
    if !left.files.isEmpty {
      let removal: [String] = keepsData ? [] : ["rm", "-r"]
      items.append(("files in this folder", Self.shellLine(removal + left.files)))
    }
    if let script = journal.restoreScript, host.size(of: script) != nil {
      let words: [String] = (keepsData ? [] : ["rm", "-r"]) + [script.folderPrefix]
      items.append(("the snapshot, with all data and the compose files", Self.shellLine(words)))
    }
    if journal.aside.isEmpty, !journal.switchedOn.isEmpty {
      host.log("note: async replication of \(journal.switchedOn.listed(max: 5)) stays on")
    }
    guard !items.isEmpty else { return false }
    let advice: String =
      keepsData || left.isEmpty && !left.uncompared.isEmpty
      ? "keep the files" : "remove each when you are sure that nothing is missing"
    host.log("the repair left these files; \(advice):")
    for item in items {
      host.log("  \(item.what):")
      host.log("    \(item.command)")
    }
    return hasOldFiles
  }

  /// A file if it exists, and those versions of it that have a time behind their name.
  private func versions(of path: String) -> [String] {
    let folder: String = path.folderPrefix
    return host.entries(of: folder.isEmpty ? "." : folder).map { folder + $0 }.sorted().filter {
      $0 == path || $0.hasPrefix("\(path).") && Int($0.dropFirst(path.count + 1)) != nil
    }
  }

  /// Fails unless each replica in `damaged` has the mark of `moveToDamaged`.
  private static let testMarks = #"""
    for f in damaged/*; do [ ! -e "$f" ] || [ -e "damaged/.${f##*/}.compared" ]; done
    """#

  private static let listLeftovers = #"""
    for f in before-repair damaged raft.broken* */*/*.broken*; do
      [ ! -e "$f" ] || echo "$f"; done | head -n 100
    """#
}
