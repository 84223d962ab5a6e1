import WeaviateCopy
import Basics
import JSON
import Weaviate

/// Repairing shards whose files are damaged; nothing is deleted.
extension ClusterRepair {
  /// One damaged segment file that a node still has.
  private struct Segment {
    var node: RepairNode
    /// Relative to the data path: `FOLDER/SHARD/lsm/BUCKET/FILE`.
    var path: String
    var folder: String { String(path.prefix { $0 != "/" }) }
    var shard: String { path.split(separator: "/").prefix(2).joined(separator: "/") }
  }

  /// Replaces a replica with a damaged segment; without another copy it moves only that segment.
  ///
  /// From 1.37 on one damaged shard closes its collection; `movesCollection` then moves all of it.
  package func repairSegments(
    _ files: [String], on damaged: [RepairNode], movesCollection: Bool
  ) throws {
    let paths: [String] = try files.map { file in
      let parts: [String] = file.split(separator: "/").suffix(5).map(String.init)
      guard parts.count == 5, parts[2] == "lsm", !parts.contains("..") else {
        throw refusal(
          .notASegment, "\(file) does not end in FOLDER/SHARD/lsm/BUCKET/FILE",
          next: "Give the whole path of the segment, as the node's log has it")
      }
      return parts.joined(separator: "/")
    }
    let segments: [Segment] = try damaged.flatMap { node in
      try script(#"for f; do [ ! -e "$f" ] || echo "$f"; done"#, on: node, paths)
        .map { Segment(node: node, path: $0) }
    }
    guard !segments.isEmpty else { return host.log("the damaged files are no longer there") }
    try requireRestartable(damaged)
    let others = nodes.filter { !damaged.contains($0) }
    let schema = try collections(on: readyNode())
    var (replicas, lastCopies) = ([Segment](), [Segment]())
    for segment in segments {
      guard let collection = schema.first(where: { $0.name.lowercased() == segment.folder }) else {
        throw refusal(ofUnknown: segment.folder, in: schema)
      }
      let holders = Set(segments.filter { $0.shard == segment.shard }.map(\.node.service))
      if collection.factor > 1, holders.count == 1 {
        try requireCopy(of: collection, on: others)
        replicas.append(segment)
      } else if segment.path.hasPrefix("\(segment.shard)/lsm/objects/") {
        lastCopies.append(segment)
      } else {
        throw refusal(
          toRepair: collection.name, readingFrom: others, "\(segment.path) has no other copy")
      }
    }
    let plan =
      replicas.map { "the replica \($0.shard) of \($0.node.service)" }
      + lastCopies.map { "\($0.path) of \($0.node.service), whose objects are lost," }
    try confirm("move \(plan.joined(separator: " and ")) into the folder named damaged")
    try protectFromMissedDeletes(starting: damaged)
    for node in damaged {
      let own = replicas.filter { $0.node == node }
      let folders = Set(own.map { movesCollection && damaged.count == 1 ? $0.folder : $0.shard })
      guard !folders.isEmpty else { continue }
      try moveToDamaged(folders.sorted(), on: node)
      try restart(node)
    }
    for node in damaged {
      let own = lastCopies.filter { $0.node == node }.map(\.path)
      guard !own.isEmpty else { continue }
      for path in own {
        let size: String = try script(#"wc -c < "$1""#, on: node, [path]).joined()
        try recordLoss(
          "\(path.prefix { $0 != "/" }) has lost the objects in \(path) of \(node.service) "
            + "(\(size.filter(\.isNumber)) bytes), which had no other copy")
      }
      try whileStopped(node) { try script(Self.moveSegments, on: node, own) }
    }
    try rejoin(damaged)
  }

  /// Makes the indexes of a collection on one node anew, from other replicas or from its objects.
  package func repairCollection(_ name: String, on node: RepairNode) throws {
    let schema = try collections(on: readyNode())
    guard let collection = schema.first(where: { $0.name == name }) else {
      throw refusal(ofUnknown: name, in: schema)
    }
    guard collection.factor > 1 else { return try rebuildIndexes(of: name, [], on: node) }
    try requireCopy(of: collection, on: nodes.filter { $0 != node })
    let partition = CopyPartition(collection: name)
    if let problem = try replicaProblem(of: partition) {
      throw refusal(.replicasDiffer, problem.phrase, next: fillAdvice)
    }
    if let obstacle = try contentObstacle(in: collection) {
      throw refusal(.replicasDiffer, obstacle.phrase, next: fillAdvice)
    }
    let folder = name.lowercased()
    let holders = try placement(of: collection, on: node).holders
    guard !holders.isEmpty, holders.values.allSatisfy({ $0.count > 1 }) else {
      throw refusal(
        toRepair: name, readingFrom: nodes, "not every shard of \(name) has a second replica")
    }
    try requireRestartable([node])
    try confirm(
      "move the replica of \(name) on \(node.service) into the folder named damaged, and fill it again"
    )
    try whileStopped(node) { try moveToDamaged([folder], on: node, isCompared: true) }
    try rejoin([node])
    try readRepair(emptied: [name: [node.service]])
  }

  /// With `renews`, the node comes back with the settings of the compose file.
  func whileStopped(_ node: RepairNode, renews: Bool = false, _ work: () throws -> Void) throws {
    try requireDataSurvives(.stop, of: [node])
    if renews { try requireDataSurvives(.recreation, of: serversStarted(with: [node])) }
    try protectFromMissedDeletes(starting: [node])
    try run {
      try stop([node])
      try work()
    } finally: {
      try renews ? up([node]) : start([node])
    }
  }

  /// Moves replicas aside; only those whose content was compared get the mark that permits a removal.
  func moveToDamaged(_ folders: [String], on node: RepairNode, isCompared: Bool = false) throws {
    let moving = #"""
      is_compared=$1; shift; mkdir -p damaged
      for f; do name=${f##*/}; [ ! -e "damaged/$name" ] || name=$name.$(date +%s)
        mark=damaged/.$name.compared; rm -f "$mark"; mv "./$f" "damaged/$name"
        [ "$is_compared" = false ] || touch "$mark"; done
      """#
    try script(moving, on: node, ["\(isCompared)"] + folders)
  }

  private static let moveSegments = #"""
    for f; do shard=${f%/lsm/objects/*}; name=${f##*/}; to=damaged/${shard##*/}
      [ ! -e "$f" ] || { mkdir -p "$to"; mv "./${f%/*}/${name%%.*}".* "$to/"; }; done
    """#

  /// Renames the files with property lengths that are empty or cut off; a node makes them anew.
  package func repairLengths(on damaged: [RepairNode]) throws {
    try confirm("rename the damaged proplengths files of \(damaged.list)")
    try protectFromMissedDeletes(starting: damaged)
    for node in damaged {
      let renamed = try script(Self.renameLengths, on: node)
      host.log("renamed \(renamed.count) files on \(node.service)")
      if try !disk(of: node).isInMemory { try restart(node) }
    }
    try rejoin(damaged)
  }

  private static let renameLengths = #"""
    for f in */*/proplengths; do [ -e "$f" ] || continue
      [ -s "$f" ] && { [ "$(head -c 1 "$f")$(tail -c 1 "$f")" = "{}" ] ||
        [ $(($(wc -c < "$f") % 4096)) = 0 ]; } || { mv "$f" "$f.broken"; echo "$f"; }; done
    """#

  // MARK: Vector indexes

  /// Repairs the shards that stay closed because of their vector index, as the logs name them.
  package func repairVectorIndexes() throws {
    let schema = try collections(on: readyNode()).filter { !$0.hasTenants }
    var repaired: [RepairNode] = []
    for node in nodes {
      // A new container has a new log, so a file remembers the shards that lack their index.
      let progressFile = "\(node.service)-rebuild.txt"
      let unfinished = host.read(progressFile)?.lines ?? []
      let lines = try unfinished + logs(of: [node], "--tail", "20000")
      let named = lines.compactMap(Self.damagedIndex)
      for collection in schema {
        let folder = collection.name.lowercased()
        let shards = Set(named.filter { $0.folder == folder }.map(\.shard)).sorted()
        guard !shards.isEmpty else { continue }
        let isClosed = try !isOpen(CopyPartition(collection: collection.name), on: node)
        if collection.factor > 1 {
          guard isClosed else { continue }
          try requireCopy(of: collection, on: nodes.filter { $0 != node })
          try requireRestartable([node])
          try confirm(
            "move the replica of \(collection.name) on \(node.service) into the folder named damaged"
          )
          try whileStopped(node) { try moveToDamaged([folder], on: node) }
        } else {
          let isUnfinished = unfinished.contains { Self.damagedIndex(in: $0)?.folder == folder }
          guard isClosed || isUnfinished else { continue }
          let own = Set(lines.filter { Self.damagedIndex(in: $0)?.folder == folder })
          if options.isConfirmed { try host.write(own.joined(separator: "\n"), to: progressFile) }
          try rebuildIndexes(of: collection.name, shards, on: node)
          host.remove(progressFile)
        }
        if !repaired.contains(node) { repaired.append(node) }
      }
    }
    guard !repaired.isEmpty else {
      return host.log("no log names a closed shard with a damaged vector index")
    }
    try rejoin(repaired)
  }

  /// The shard in a log line about an unreadable vector index.
  ///
  /// The forms are `init shard \"my_docs_x1\": hnsw index: restore hnsw index` and
  /// `error initializing shard "a" of index "article": runtime error`.
  static func damagedIndex(in line: String) -> (folder: String, shard: String)? {
    let isPanic = line.contains("error initializing shard") && line.contains("runtime error")
    let otherCauses = [
      "permission denied", "too many open", "no space", "cannot allocate", "context canceled",
    ]
    guard isPanic || line.contains("restore hnsw index"),
      !otherCauses.contains(where: { line.contains($0) })
    else { return nil }
    let words = line.split { !$0.isAlphanumeric(or: "_") }
    for index in words.indices.dropLast(4) where words[index] == "shard" {
      let next = words[(index + 1)...(index + 4)].map(String.init)
      if next[1] == "of", next[2] == "index" { return (next[3], next[0]) }
      if next[1] == "hnsw", let separator = next[0].lastIndex(of: "_") {
        return (String(next[0][..<separator]), String(next[0][separator...].dropFirst()))
      }
    }
    return nil
  }

  /// Rebuilds the vector indexes of some shards from their objects; of all if none is named.
  func rebuildIndexes(of collection: String, _ shards: [String], on node: RepairNode) throws {
    guard rebuildsMovedIndex(node) else {
      throw refusal(
        toRepair: collection, readingFrom: [node],
        "before 1.32 a node cannot rebuild the vector index of \(collection)")
    }
    let lacking: [String] = node.lackingRebuildSettings.map { "\($0.key) to \($0.value)" }.sorted()
    guard lacking.isEmpty else {
      let reason = "\(node.service) lacks the settings to rebuild the vector index of \(collection)"
      try requireProject(because: reason)
      throw refusal(
        .rebuildDisabled, reason,
        next: "Set \(lacking.joined(separator: " and ")) for it in the compose "
          + "file, and run {command} again")
    }
    try requireRestartable([node])
    try requireDataSurvives(.recreation, of: [node])
    try confirm("rebuild the vector index of \(collection) on \(node.service)")
    var moved: [String] = []
    try whileStopped(node, renews: true) {
      moved = try script(Self.moveIndexes, on: node, in: collection.lowercased(), shards)
    }
    _ = try waitUntil("ready", node, within: 120)
    guard !moved.isEmpty else {
      throw RepairError.unexpected("\(node.service) has no log of a vector index of \(collection)")
    }
    for index in moved {
      let parts = index.split(separator: "/")
      guard parts.count == 2 else { continue }
      let vector: String? = parts[1] == "main" ? nil : String(parts[1].trimmingPrefix("vectors_"))
      try requestRebuild(of: collection, shard: String(parts[0]), vector: vector, on: node)
    }
    host.log(
      "before you remove ASYNC_INDEXING, stop the writers, and wait until `cluster verify` passes "
        + "and /v1/nodes?output=verbose shows vectorQueueLength 0 for every shard")
  }

  /// Prints each index that waits for its rebuild, as `SHARD/main` or `SHARD/vectors_NAME`.
  private static let moveIndexes = #"""
    [ $# -gt 0 ] || set -- *; for h; do
      for i in "$h"/main.hnsw.commitlog.d "$h"/vectors_*.hnsw.commitlog.d; do
        [ ! -d "$i" ] || mv "./$i" "./$i.broken.$(date +%s).$$"; done; done
    for h; do for b in "$h"/*.hnsw.commitlog.d.broken.*; do
        [ ! -d "$b" ] || echo "${b%.hnsw.commitlog.d.broken.*}"; done; done | sort -u
    """#
}
