import WeaviateAdmin

/// `logtriage cluster wait`.
enum ClusterWaitCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step(
    "wait", "wait until nodes are ready",
    operands: .words("SERVICE", 0...100),
    options: [
      OptionSyntax("--writable", summary: "also wait until no shard is read-only")
    ],
    changes: false,
    discussion: "Waits for the named nodes, or for all. If one does not become ready, it shows its "
      + "last log lines.",
    example: "node2")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.wait(for: repair.nodes(words.operands))
    if words.has("--writable") { try repair.waitUntilWritable() }
    output.text = "ready\n"
  }
}

/// `logtriage cluster verify`.
enum ClusterVerifyCommand: RepairCommand {
  static let syntax = step(
    "verify", "check for one cluster whose replicas agree and can be read",
    options: [
      OptionSyntax("--orphans", summary: "keep the repair open if a collection is in no schema"),
      OptionSyntax(
        "--lost", .text("PART"), isRepeatable: true,
        summary: "name this known loss in the last line"),
      OptionSyntax("--no-split", summary: "only check that there is at most one leader"),
      OptionSyntax("--names", summary: "only check that each volume fits the name of its node"),
    ],
    changes: false,
    discussion: "Waits until all nodes are ready, follow one leader, see each other, have the same "
      + "collections, hold the same ids and versions, and find every object by its vector. "
      + "It waits while replicas fill, and two minutes for anything else. Then it ends an "
      + "open repair: it settles the inventory, starts the clients again, and lists what is "
      + "lost, left behind or not looked at.",
    example: "--timeout 60")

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
  static let syntax = step(
    "up", "start the project so that nodes keep their IP addresses",
    operands: .words("SERVICE", 0...100),
    options: [
      OptionSyntax("--no-recreate", summary: "only start the stopped nodes, as they are"),
      OptionSyntax("--restart", .text("A,B"), summary: "restart these nodes, as they are"),
      OptionSyntax("--force-recreate", summary: "recreate the named nodes even if unchanged"),
      OptionSyntax("--build", summary: "build the images of the named nodes"),
      OptionSyntax("--pull", summary: "pull the images of the named nodes again"),
    ],
    discussion:
      "Does what `docker compose up -d` does, but starts the nodes first, in the order of "
      + "their old addresses. It refuses an image that is older than a node's container. "
      + "Any other service that is down stays so, unless a node needs it. "
      + "If nodes are named, only these get new containers, and no client is started.",
    example: "--yes")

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
  static let syntax = step(
    "start", "start nodes so that one with data becomes the leader",
    operands: .words("SERVICE", 1...100),
    options: [
      OptionSyntax("--first", .text("SERVICE"), summary: "the node that the others join"),
      OptionSyntax("--kept", .text("SERVICE"), summary: "a node that kept its data"),
    ],
    discussion:
      "Starts the node that the others join, then the named majority, then all nodes, and "
      + "waits after each.",
    example: "--first node1 --kept node2 --yes node1 node2")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.start(
      first: repair.node(words.required("--first")), majority: repair.nodes(words.operands),
      kept: repair.node(words.required("--kept")))
  }
}

/// `logtriage cluster restart`.
enum ClusterRestartCommand: RepairCommand {
  static let syntax = step(
    "restart", "apply the compose file to one node at a time",
    discussion: "Goes on only when a node is ready and sees all others. It refuses if data is on a "
      + "tmpfs.",
    example: "--yes")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.rollingRestart()
  }
}

/// `logtriage cluster rejoin`.
enum ClusterRejoinCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step(
    "rejoin", "wait for nodes, and reconnect one that stays alone",
    operands: .words("SERVICE", 0...100),
    discussion: "A node without CLUSTER_JOIN contacts nobody after a restart. If it is not ready "
      + "after 40 seconds, this restarts another node, but none whose data is on a tmpfs.",
    example: "--yes node1")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.rejoin(repair.nodes(words.operands))
  }
}

/// `logtriage cluster readdress`.
enum ClusterReaddressCommand: RepairCommand {
  static let syntax = step(
    "readdress", "give nodes new IP addresses if they got each other's",
    options: [
      OptionSyntax("--now", summary: "do it at once, whatever the logs say")
    ],
    discussion: "If addresses are swapped, or nodes still try to join after a minute, "
      + "this stops all nodes, blocks their "
      + "addresses with temporary containers, and starts them again. If one then stays "
      + "outside, it restarts the leader.",
    example: "--yes")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.readdress(isCertain: words.has("--now"))
  }
}

/// `logtriage cluster fill`.
enum ClusterFillCommand: RepairCommand {
  static let syntax = step(
    "fill", "make replicas catch up",
    options: [
      OptionSyntax("--read", summary: "only read the collections whose replicas differ, at ALL")
    ],
    discussion:
      "Enables async replication permanently for collections whose replicas differ. Where "
      + "ASYNC_REPLICATION_DISABLED is set, it reads every object at consistency ALL instead. "
      + "Then it waits for the replicas, and does what `cluster rebuild-index` does.",
    example: "--yes")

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
  static let syntax = step(
    "writable", "let read-only shards take writes again",
    operands: .words("SERVICE", 0...100),
    discussion: "Sets read-only shards to READY, if every disk is below its limit. Named nodes are "
      + "recreated instead, unless their data is on a tmpfs.",
    example: "--yes")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    guard !words.operands.isEmpty else { return try repair.makeWritable() }
    try repair.recreateWritable(repair.nodes(words.operands))
  }
}
