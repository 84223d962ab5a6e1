import WeaviateAdmin

/// `logtriage cluster wait`.
enum ClusterWaitCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step("wait", operands: .words("SERVICE", 0...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.wait(for: repair.nodes(words.operands))
    if words.has("--writable") { try repair.waitUntilWritable() }
    output.text = "ready\n"
  }
}

/// `logtriage cluster verify`.
enum ClusterVerifyCommand: RepairCommand {
  static let syntax = step("verify")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    if words.has("--no-split") {
      try repair.requireNoSplit()
    } else if words.has("--names") {
      try repair.requireFittingNames()
    } else {
      output.verdict = try repair.verify(orphans: words.has("--orphans"), lost: words.all("--lost"))
    }
  }
}

/// `logtriage cluster up`.
enum ClusterUpCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step("up", operands: .words("SERVICE", 0...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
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
}

/// `logtriage cluster start`.
enum ClusterStartCommand: RepairCommand {
  static let syntax = step("start", operands: .words("SERVICE", 1...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.start(
      first: repair.node(words.required("--first")), majority: repair.nodes(words.operands),
      kept: repair.node(words.required("--kept")))
  }
}

/// `logtriage cluster restart`.
enum ClusterRestartCommand: RepairCommand {
  static let syntax = step("restart")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.rollingRestart()
  }
}

/// `logtriage cluster rejoin`.
enum ClusterRejoinCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step("rejoin", operands: .words("SERVICE", 0...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.rejoin(repair.nodes(words.operands))
  }
}

/// `logtriage cluster readdress`.
enum ClusterReaddressCommand: RepairCommand {
  static let syntax = step("readdress")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.readdress(isCertain: words.has("--now"))
  }
}

/// `logtriage cluster fill`.
enum ClusterFillCommand: RepairCommand {
  static let syntax = step("fill")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try words.has("--read") ? repair.readRepair() : repair.fill()
    try repair.finishFill()
  }

  static func forecast(_ repair: ClusterRepair, _ words: CommandWords) throws -> [String] {
    repair.forecastOfFill()
  }
}

/// `logtriage cluster writable`.
enum ClusterWritableCommand: RepairCommand {
  static let syntax = step("writable", operands: .words("SERVICE", 0...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    guard !words.operands.isEmpty else { return try repair.makeWritable() }
    try repair.recreateWritable(repair.nodes(words.operands))
  }
}
