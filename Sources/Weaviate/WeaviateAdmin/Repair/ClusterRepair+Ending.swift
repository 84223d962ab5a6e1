import JSON
import Weaviate

/// The end of a repair: what is lost, and what is left behind.
extension ClusterRepair {
  /// The collections whose shards are empty on all nodes although they should not be.
  func shardLosses(_ check: inout DataCheck) throws -> [ShardLoss] {
    let sharded = try collections(on: nodes[0]).filter {
      check.counts[$0.name] ?? 0 > 0 && $0.desiredShards ?? 1 > 1
    }
    guard !sharded.isEmpty else { return [] }
    guard let stored = try? nodes.flatMap(liveShards) else {
      check.unseen.insert("the files of the shards, which cannot be listed")
      return []
    }
    let (filled, names) = (Set(stored.map(\.path)), Set(nodes.compactMap(\.name)))
    let found = try sharded.compactMap { collection -> ShardLoss? in
      let holders = try placement(of: collection, on: nodes[0]).holders
      let folder = collection.name.lowercased()
      // A holder that is none of these nodes has files that were not listed.
      let empty: Int = holders.count { shard, holders in
        !filled.contains("\(folder)/\(shard)") && holders.isSubset(of: names)
      }
      return ShardLoss(
        collection: collection.name, empty: empty, total: holders.count,
        objects: check.counts[collection.name] ?? 0)
    }
    for loss in found where !loss.isLikely {
      check.unseen.insert("whether the empty shards of \(loss.collection) ever held objects")
    }
    return found.filter(\.isLikely)
  }

  /// A sentence for each folder of old data that the journal does not account for.
  func unaccountedOldData(_ journal: RepairJournal) -> [String] {
    nodes.filter { node in
      (journal.stage < .recovered || !journal.aside.contains(node.service))
        && (try? exec(node, ["ls", "\(node.dataPath)/\(Self.asideFolder)"])) != nil
    }.map { "no journal here says that \(Self.asideFolder) of \($0.service) was copied back" }
  }

  /// Lists what repairs left in the volumes and this folder or switched on, and how to undo each.
  func listLeftovers(_ journal: RepairJournal) throws {
    var items: [(what: String, command: String)] = []
    // The journal stays: it tells later reports why nodes started with empty volumes.
    var files: [String] = [ledgerPath, "full-disk.txt"]
    // The folder of a collection with this name is nothing to remove.
    let own: [String] = try collections(on: nodes[0]).map { $0.name.lowercased() }
    for node in nodes {
      let listing: [String] = ["sh"] + Self.shell(Self.leftovers, in: node.dataPath)
      let names: [String] = ((try? exec(node, listing))?.lines ?? []).filter { !own.contains($0) }
      let removal: [String] = ["rm", "-r"] + names.map { "\(node.dataPath)/\($0)" }
      if !names.isEmpty {
        let words: [String] = ["docker"] + prefix + ["exec", node.service] + removal
        items.append(("old data on \(node.service)", Self.shellLine(words)))
      }
      files += ["\(node.service)-data.tar"] + (node.port.map { ["schema-\($0).json"] } ?? [])
    }
    files = files.filter { host.size(of: $0) != nil }
    if !files.isEmpty {
      items.append(("files in this folder", Self.shellLine(["rm", "-r"] + files)))
    }
    for name in journal.switchedOn where NodeQuery.isPlain(name) {
      let command = try settingCommand(
        name, replacing: #""asyncEnabled":true"#, by: #""asyncEnabled":false"#)
      items.append(("async replication of \(name), which keeps its replicas alike", command))
    }
    guard !items.isEmpty else { return }
    host.log("left behind or switched on; remove each when you are sure that nothing is missing:")
    for item in items {
      host.log("  \(item.what):")
      host.log("    \(item.command)")
    }
  }

  private static let leftovers = #"""
    for f in before-repair damaged raft.broken* */*/*.broken*; do
      [ ! -e "$f" ] || echo "$f"; done | head -n 100
    """#
}
