import WeaviateCopy
import Weaviate

/// Bringing nodes back whose disk was full.
extension ClusterRepair {
  /// The remaining work; it is kept in a file, because a disk no longer shows that it was full.
  private struct Work {
    static let path = "full-disk.txt"
    var services: [String] = []
    /// The folders of the collections that had failed writes.
    var folders: [String] = []

    var text: String {
      (services.map { "node \($0)\n" } + folders.map { "collection \($0)\n" }).joined()
    }

    init(_ text: String) {
      for fields in text.lines.map({ $0.split(separator: " ").map(String.init) })
      where fields.count == 2 {
        if fields[0] == "node" { services.append(fields[1]) } else { folders.append(fields[1]) }
      }
    }
  }

  /// Notes the full nodes; once they have room, restarts them and replaces what was half written.
  ///
  /// `named` are nodes that were full before the first run.
  package func repairFullDisk(_ named: [RepairNode]) throws {
    let stillFull = try nodes.filter { try disk(of: $0).isFull }
    let earlier = host.read(Work.path)
    var work = Work(earlier ?? "")
    if work.services.isEmpty {
      work.folders = Set(try logs(of: nodes, "--tail", "20000").compactMap(Self.fullFolder))
        .sorted()
    }
    let full = nodes.filter {
      (stillFull + named).contains($0) || work.services.contains($0.service)
    }
    work.services = full.services
    guard !full.isEmpty else {
      guard earlier == nil else { return host.log("\(Work.path) lists nothing that is left") }
      throw refusal(
        .noDiskFull, "no disk is full now", next: "Add the services that were full to this command")
    }
    try confirm("restart \(full.list) once there is free space, and replace partly written data")
    try host.write(work.text, to: Work.path)
    try requireRoom(stillFull, of: full)
    try protectFromMissedDeletes(starting: full)
    var inMemory: [RepairNode] = []
    for node in full {
      guard try disk(of: node).isInMemory else {
        try restart(node)
        continue
      }
      inMemory.append(node)
      try save([node])
      try restartHoldingVolume(ofArchived: node)
    }
    for node in full { _ = try waitUntil("ready", node, within: 60) }
    let affected = try collections(on: readyNode()).filter {
      work.folders.contains($0.name.lowercased())
    }
    // Replicas first: a rebuild can stop for settings that the user has to add.
    for collection in affected.filter({ $0.factor > 1 }) + affected.filter({ $0.factor == 1 }) {
      if collection.factor == 1, !collection.hasTenants, inMemory.isEmpty,
        rebuildsMovedIndex(full[0])
      {
        for node in full { try rebuildIndexes(of: collection.name, [], on: node) }
      } else if try full.count > 1 || !inMemory.isEmpty || !replace(collection, on: full[0]) {
        host.log(
          "warning: \(collection.name) is not replaced on \(full.list), since that is not safe; "
            + "vector search there can miss objects that were written while the disk was full")
      }
      work.folders.removeAll { $0 == collection.name.lowercased() }
      try host.write(work.text, to: Work.path)
    }
    try rejoin(nodes)
    try host.write("", to: Work.path)
  }

  /// Fails while a disk is full, and says how to make room without losing data.
  private func requireRoom(_ stillFull: [RepairNode], of full: [RepairNode]) throws {
    guard let first = stillFull.first else { return }
    try stillFull.filter { try disk(of: $0).isInMemory }.forEach { try save([$0]) }
    let advice = try stillFull.compactMap(remountAdvice)
    var text = "Free disk space, and run {command} again"
    if !advice.isEmpty, full.count == 1, try canBeRefilled(first),
      let own = try container(of: first),
      (try? requireNothingBesideData(of: own, for: first)) != nil
    {
      text +=
        ". The other nodes hold all its objects, so you can raise the size of the volume in the "
        + "compose file, run `docker compose up -d \(first.service)` and answer y"
    }
    throw refusal(
      .diskFull, "the disk of \(stillFull.list) is full",
      next: ([text] + advice).joined(separator: ". "))
  }

  private func canBeRefilled(_ node: RepairNode) throws -> Bool {
    try collections(on: readyNode()).allSatisfy { collection in
      try isOpen(CopyPartition(collection: collection.name), on: node)
        && othersHold(collection, of: node)
    }
  }

  /// Moves a replica aside if the others hold all of it and a second copy has room.
  private func replace(_ collection: CollectionSchema, on node: RepairNode) throws -> Bool {
    let folder = collection.name.lowercased()
    let isCompared: Bool = try isOpen(CopyPartition(collection: collection.name), on: node)
    guard try othersHold(collection, of: node),
      let size = try script(#"du -sk "$1" | cut -f 1"#, on: node, [folder]).first.flatMap({
        Int($0)
      }),
      try size < disk(of: node).available
    else { return false }
    host.log(
      "moving the replica of \(collection.name) on \(node.service) into the folder named damaged")
    try whileStopped(node, renews: true) {
      try moveToDamaged([folder], on: node, isCompared: isCompared)
    }
    _ = try waitUntil("ready", node, within: 60)
    return true
  }

  /// The folder of the collection in a log line about a full disk.
  ///
  /// It is `article` in `/var/lib/weaviate/article/W3OYNvk5vZFN/lsm/objects/…: no space left`.
  private static func fullFolder(in line: String) -> String? {
    guard line.contains("no space left") else { return nil }
    for parts in line.split(separator: " ").map({ $0.split(separator: "/") }) {
      let index = parts.indices.dropFirst(2).first {
        parts[$0] == "lsm" || parts[$0].hasPrefix("proplengths") || parts[$0].contains("hnsw")
      }
      if let index { return String(parts[index - 2]) }
    }
    return nil
  }
}
