import WeaviateCopy
import WeaviateAdmin
import WeaviateTriage

/// `logtriage cluster save`.
enum ClusterSaveCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step("save", operands: .words("SERVICE", 0...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.save(repair.nodes(words.operands), fromContainer: words.has("--from-container"))
  }
}

/// `logtriage cluster load`.
enum ClusterLoadCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step("load", operands: .words("SERVICE", 1...1))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.load(repair.node(words.operands[0]), into: words.required("--into"))
  }
}

/// `logtriage cluster set-aside`.
enum ClusterSetAsideCommand: RepairCommand {
  static let syntax = step("set-aside", operands: .words("SERVICE", 1...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.setAside(repair.nodes(words.operands), leaving: words.all("--leave"))
  }

  static func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String] {
    try repair.forecast(settingAside: repair.nodes(words.operands))
  }
}

/// `logtriage cluster recover`.
enum ClusterRecoverCommand: RepairCommand {
  static let syntax = step("recover", operands: .words("SERVICE", 1...100))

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
  static let syntax = step("serve-old", operands: .words("SERVICE", 1...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.serveOldData(of: repair.nodes(words.operands)) { output.text += $0 }
  }
}

/// `logtriage cluster rebuild-index`.
enum ClusterRebuildIndexCommand: RepairCommand {
  static let syntax = step("rebuild-index", operands: .words("SERVICE", 0...100))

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
  static let syntax = step("copy-raft", operands: .words("SERVICE", 1...1))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.copyRaft(
      to: repair.node(words.operands[0]), from: repair.node(words.required("--from")))
  }
}

/// `logtriage cluster repair-shards`.
enum ClusterRepairShardsCommand: RepairCommand {
  static let syntax = step("repair-shards", operands: .words("SERVICE", 0...100))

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
  static let syntax = step("repair-disk", operands: .words("SERVICE", 0...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.repairFullDisk(words.operands.map(repair.node))
  }
}
