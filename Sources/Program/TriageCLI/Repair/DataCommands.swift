import WeaviateCopy
import WeaviateAdmin
import WeaviateTriage

/// `logtriage cluster save`.
enum ClusterSaveCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step(
    "save", "save the data of nodes as SERVICE-data.tar",
    operands: .words("SERVICE", 0...100),
    options: [
      OptionSyntax(
        "--from-container", summary: "the data is not on a volume; leave the nodes stopped")
    ],
    discussion:
      "A running node is stopped while it is saved, unless its data is on a tmpfs. The archive "
      + "must hold each shard of the node. An older archive is renamed.",
    example: "--yes node1")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.save(repair.nodes(words.operands), fromContainer: words.has("--from-container"))
  }
}

/// `logtriage cluster load`.
enum ClusterLoadCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step(
    "load", "unpack saved data into the volume of a node",
    operands: .words("SERVICE", 1...1),
    options: [
      OptionSyntax("--into", .text("PATH"), summary: "the folder in the container")
    ],
    discussion: "Unpacks SERVICE-old.tar if it exists, else SERVICE-data.tar. It refuses if the "
      + "folder holds a node's data.",
    example: "--into /var/lib/weaviate --yes node1")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.load(repair.node(words.operands[0]), into: words.required("--into"))
  }
}

/// `logtriage cluster set-aside`.
enum ClusterSetAsideCommand: RepairCommand {
  static let syntax = step(
    "set-aside", "stop all nodes, and move the data of some aside",
    operands: .words("SERVICE", 1...100),
    options: [
      OptionSyntax(
        "--leave", .text("COLLECTION"), isRepeatable: true,
        summary: "do not copy it back; its files stay")
    ],
    discussion: "Lists each collection and each shard with objects in PROJECT-SERVICE-repair.json, "
      + "stops the project's clients, saves each schema as schema-PORT.json, stops all nodes, and "
      + "moves the data of the named ones into the folder before-repair of their volumes. Nothing "
      + "is deleted. The other nodes are saved as SERVICE-data.tar. It refuses a cluster that "
      + "needs no repair, and a repair that could not be finished. `cluster verify` starts the "
      + "clients again.",
    example: "--yes node2 node3")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.setAside(repair.nodes(words.operands), leaving: words.all("--leave"))
  }

  static func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String] {
    try repair.forecast(settingAside: repair.nodes(words.operands))
  }
}

/// `logtriage cluster recover`.
enum ClusterRecoverCommand: RepairCommand {
  static let syntax = step(
    "recover", "copy the data that was set aside into the cluster",
    operands: .words("SERVICE", 1...100),
    options: [
      OptionSyntax("--to", .text("SERVICE"), summary: "a node that kept its data"),
      OptionSyntax("--shared", summary: "nodes stored shards for each other: put those back first"),
      OptionSyntax("--orphans", summary: "rebuild collections that are in no schema"),
      OptionSyntax(
        "--into-existing", .text("COLLECTION"), isRepeatable: true,
        summary: "copy into it, although it was made anew with other settings"),
      OptionSyntax(
        "--port", .integer("PORT", 1...65_000),
        summary: "first port of the temporary nodes (default: any)"),
    ],
    discussion:
      "Opens before-repair of each named node as a temporary node, and copies from all in "
      + "one run, so that the newest version of an object wins. It fails unless each "
      + "collection and each shard that set-aside listed is in the cluster, or was read and "
      + "compared. What clients wrote meanwhile stays.",
    example: "--to node1 --yes node2 node3")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    var recovery = ClusterRepair.Recovery()
    recovery.isShared = words.has("--shared")
    recovery.hasOrphans = words.has("--orphans")
    recovery.accepted = words.all("--into-existing")
    recovery.port = words["--port"].flatMap { Int($0) }
    let target = try repair.node(words.required("--to"))
    try repair.recover(repair.nodes(words.operands), into: target, recovery) { copy in
      let progress = CopyProgress(columns: nil)
      let report = copy.run(progress.update)
      output.text += CopyPage(report, copy, width: 80, isRecovery: true).text
      return report
    }
  }
}

/// `logtriage cluster serve-old`.
enum ClusterServeOldCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step(
    "serve-old", "open the data that a repair has set aside",
    operands: .words("SERVICE", 1...100),
    discussion: "Starts a temporary node on before-repair of each named node, and prints its "
      + "address and the command that removes it.",
    example: "--yes node2")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.serveOldData(of: repair.nodes(words.operands)) { output.text += $0 }
  }
}

/// `logtriage cluster rebuild-index`.
enum ClusterRebuildIndexCommand: RepairCommand {
  static let syntax = step(
    "rebuild-index", "rebuild vector indexes that miss objects",
    operands: .words("SERVICE", 0...100),
    options: [
      OptionSyntax(
        "--collection", .text("NAME"), isRepeatable: true,
        summary: "only this collection, even if no test can decide on it")
    ],
    discussion:
      "Tests the indexes, stops the project's clients, recreates the nodes that hold a gap "
      + "with ASYNC_INDEXING, rebuilds, and recreates them without when all queues are empty. Vector "
      + "search in these collections finds nothing meanwhile. A replica that no rebuild mends is "
      + "moved aside and filled again. No object and none of your files is changed.",
    example: "--yes")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.rebuildIndexes(
      through: repair.nodes(words.operands), named: words.all("--collection"))
  }

  static func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String] {
    try repair.forecastOfRebuild(
      through: repair.nodes(words.operands), named: words.all("--collection"))
  }
}

/// `logtriage cluster copy-raft`.
enum ClusterCopyRaftCommand: RepairCommand {
  static let syntax = step(
    "copy-raft", "replace a damaged RAFT state by that of another node",
    operands: .words("SERVICE", 1...1),
    options: [
      OptionSyntax("--from", .text("SERVICE"), summary: "a node that works")
    ],
    discussion:
      "The damaged state is kept as raft.broken. Do not change the schema while this runs.",
    example: "--from node1 --yes node2")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.copyRaft(
      to: repair.node(words.operands[0]), from: repair.node(words.required("--from")))
  }
}

/// `logtriage cluster repair-shards`.
enum ClusterRepairShardsCommand: RepairCommand {
  static let syntax = step(
    "repair-shards", "move damaged files of shards aside",
    operands: .words("SERVICE", 0...100),
    options: [
      OptionSyntax(
        "--segment", .text("PATH"), isRepeatable: true, summary: "a damaged segment file"),
      OptionSyntax(
        "--whole-collection", summary: "move a replica's collection, as 1.37 and later need"),
      OptionSyntax("--lengths", summary: "rename damaged proplengths files"),
      OptionSyntax(
        "--collection", .text("NAME"), summary: "make its indexes on the named node anew"),
    ],
    discussion: "A replica is moved into the folder damaged only if the other nodes agree on its "
      + "count. Of a last copy only the damaged segment is moved, or the vector index is "
      + "rebuilt. Without an option, the logs say which vector indexes are damaged.",
    example: "--lengths --yes node2")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    let (nodes, files) = (try repair.nodes(words.operands), words.all("--segment"))
    if words.has("--lengths") { return try repair.repairLengths(on: nodes) }
    if let name = words["--collection"] {
      guard words.operands.count == 1 else { throw UsageError("--collection needs one SERVICE") }
      return try repair.repairCollection(name, on: nodes[0])
    }
    if files.isEmpty { return try repair.repairVectorIndexes() }
    try repair.repairSegments(files, on: nodes, movesCollection: words.has("--whole-collection"))
  }
}

/// `logtriage cluster repair-disk`.
enum ClusterRepairDiskCommand: RepairCommand {
  static let syntax = step(
    "repair-disk", "bring back nodes whose disk was full",
    operands: .words("SERVICE", 0...100),
    discussion: "Run it before you free space: it notes the full nodes in full-disk.txt and stops. "
      + "Run it again when there is room: it restarts them, and replaces replicas or rebuilds "
      + "vector indexes that were half written. If space is already free, name the nodes.",
    example: "--yes")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.repairFullDisk(words.operands.map(repair.node))
  }
}
