import Diagnosis
import Findings
import WeaviateAdmin
import WeaviateCopy
import WeaviateTriage

/// Turns the words of each step into the operations of `ClusterRepair`.
extension ClusterVerb {
  /// False if it treats each node by itself, and so also serves independent servers.
  var needsOneCluster: Bool {
    ![.wait, .up, .rejoin, .save, .load, .serveOld, .restoreNames].contains(self)
  }

  /// What the user has to know before agreeing to the step; it changes nothing.
  func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String] {
    switch self {
    case .setAside:
      ((try? repair.forecast(settingAside: repair.nodes(words.operands))) ?? []) + [
        try Self.wayBack(of: repair)
      ]
    case .up, .restart: try repair.forecastOfStart()
    case .readdress where words.has("--now"): try repair.forecastOfStart()
    case .fill: repair.forecastOfFill()
    case .rebuildIndex:
      try repair.forecastOfRebuild(
        through: repair.nodes(words.operands), named: words.all("--collection"))
    default: []
    }
  }

  /// What a plan says of the way back where there is none.
  static let withoutSnapshot: String =
    "No snapshot is taken, so only a backup of your own brings the present state back."

  private static func wayBack(of repair: ClusterRepair) throws -> String {
    let command = "The result ends with the command that restores it, without later writes."
    if repair.restoreScript != nil { return "The first snapshot stays the way back. \(command)" }
    return try repair.takesSnapshot() ? "A snapshot is taken first. \(command)" : withoutSnapshot
  }

  /// Runs the step; `output` goes to standard output, also after a failure.
  func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout StepOutput) throws {
    func nodes() throws -> [RepairNode] { try repair.nodes(words.operands) }
    func node(_ option: String) throws -> RepairNode { try repair.node(words.required(option)) }
    _ = try words.list("--trust").map(repair.node)
    // The step may begin the repair, or end it.
    let earlier: String? = repair.restoreScript
    defer { output.wayBack = (repair.restoreScript ?? earlier).map { WayBack(script: $0) } }
    switch self {
    case .wait:
      try repair.wait(for: nodes())
      if words.has("--writable") { try repair.waitUntilWritable() }
      output.text = "ready\n"
    case .verify where words.has("--no-split"): try repair.requireNoSplit()
    case .verify where words.has("--names"): try repair.requireFittingNames()
    case .verify:
      output.verdict = try repair.verify(orphans: words.has("--orphans"), lost: words.all("--lost"))
    case .up where words.has("--check") || words.has("--check-others"):
      try repair.checkRecreation(
        of: words.operands.map(repair.node), isCopied: !words.has("--check"))
    case .up: try up(repair, words)
    case .start: try repair.start(first: node("--first"), majority: nodes(), kept: node("--kept"))
    case .restart: try repair.rollingRestart()
    case .rejoin: try repair.rejoin(nodes())
    case .readdress: try repair.readdress(isCertain: words.has("--now"))
    case .fill where words["--restore"] != nil:
      guard !words.has("--read"), words["--conflicts"] == nil else {
        throw UsageError("--restore cannot be combined with --read or --conflicts")
      }
      try repair.restoreObjects(from: words.required("--restore"))
    case .fill:
      try words.has("--read") ? repair.readRepair() : repair.fill()
      try repair.finishFill()
    case .writable where words.operands.isEmpty: try repair.makeWritable()
    case .writable: try repair.recreateWritable(nodes())
    case .save: try repair.save(nodes(), fromContainer: words.has("--from-container"))
    case .load: try repair.load(nodes()[0], into: words.required("--into"))
    case .setAside: try repair.setAside(nodes(), leaving: words.all("--leave"))
    case .recover: try recover(repair, words, output: &output)
    case .copyRaft: try repair.copyRaft(to: nodes()[0], from: node("--from"))
    case .repairShards: try repairShards(repair, words)
    case .repairDisk: try repair.repairFullDisk(words.operands.map(repair.node))
    case .rebuildIndex:
      try repair.rebuildIndexes(through: nodes(), named: words.all("--collection"))
    case .serveOld: try repair.serveOldData(of: nodes()) { output.text += $0 }
    case .restoreNames: try repair.restoreNames(words.operands)
    case .restoreVoters:
      let port: Int = words["--port"].flatMap { Int($0) } ?? 18_080
      try repair.restoreVoters(words.operands, in: words.required("--into"), port: port)
    case .copyCredentials: try repair.copyCredentials(from: nodes()[0])
    case .shrink: try repair.shrink(to: nodes()[0])
    }
  }

  private func up(_ repair: ClusterRepair, _ words: CommandWords) throws {
    var start = ClusterRepair.PartialStart()
    start.restarted = try words.list("--restart").map(repair.node)
    start.renewed = words.has("--no-recreate") ? [] : try words.operands.map(repair.node)
    start.isForced = words.has("--force-recreate")
    (start.builds, start.pulls) = (words.has("--build"), words.has("--pull"))
    guard !start.renewed.isEmpty || !(start.isForced || start.builds || start.pulls) else {
      throw UsageError("name the nodes to recreate")
    }
    let isWhole = !words.has("--no-recreate") && (start.restarted + start.renewed).isEmpty
    try repair.upProject(only: isWhole ? nil : start)
  }

  private func recover(_ repair: ClusterRepair, _ words: CommandWords, output: inout StepOutput)
    throws
  {
    var recovery = ClusterRepair.Recovery()
    recovery.isShared = words.has("--shared")
    recovery.hasOrphans = words.has("--orphans")
    recovery.accepted = words.all("--into-existing")
    recovery.copiedAgain = words.all("--copy-again")
    recovery.keptDeleted = words.all("--keep-deleted")
    recovery.port = words["--port"].flatMap { Int($0) }
    let target = try repair.node(words.required("--to"))
    try repair.recover(repair.nodes(words.operands), into: target, recovery) { copy in
      let report = copy.run(CopyProgress(columns: nil, host: repair.host).update)
      // A round that has found nothing to copy is no news.
      if !report.isRecovered || report.total.copied + report.total.deleted > 0 {
        output.text += CopyPage(report, copy, width: 80, isRecovery: true).text
      }
      return report
    }
  }

  private func repairShards(_ repair: ClusterRepair, _ words: CommandWords) throws {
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
