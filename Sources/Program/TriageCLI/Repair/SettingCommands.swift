import WeaviateAdmin

/// `logtriage cluster restore-names`.
enum ClusterRestoreNamesCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step(
    "restore-names", "give each node the old name that its data belongs to",
    operands: .words("NAME", 1...100),
    discussion:
      "Reads from each volume which of the old names it can have, and sets CLUSTER_HOSTNAME "
      + "and RAFT_JOIN in the compose file. FILE.before undoes only this edit.",
    example: "--yes node1 node2 node3")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.restoreNames(words.operands)
  }
}

/// `logtriage cluster restore-voters`.
enum ClusterRestoreVotersCommand: RepairCommand {
  static let syntax = step(
    "restore-voters", "write services for voters that were removed",
    operands: .words("NAME", 1...100),
    options: [
      OptionSyntax("--into", .file, summary: "the compose file to edit"),
      OptionSyntax(
        "--port", .integer("PORT", 1...65_000), summary: "new services get the ports after this one"
      ),
    ],
    discussion:
      "Finds the volume of each named voter, and adds a copy of the remaining service with "
      + "that volume and name. FILE.before undoes only this edit.",
    example: "--into compose.yaml --yes node2 node3")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    let port = words["--port"].flatMap { Int($0) } ?? 18_080
    try repair.restoreVoters(words.operands, in: words.required("--into"), port: port)
  }
}

/// `logtriage cluster copy-credentials`.
enum ClusterCopyCredentialsCommand: RepairCommand {
  static let syntax = step(
    "copy-credentials", "give all nodes one node's cluster credentials",
    operands: .words("SERVICE", 1...1),
    discussion: "Sets CLUSTER_BASIC_AUTH_USERNAME and CLUSTER_BASIC_AUTH_PASSWORD in the compose "
      + "file, without printing them. FILE.before undoes only this edit.",
    example: "--yes node1")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.copyCredentials(from: repair.node(words.operands[0]))
  }
}

/// `logtriage cluster shrink`.
enum ClusterShrinkCommand: RepairCommand {
  static let syntax = step(
    "shrink", "copy every shard to one node, so that it can run alone",
    operands: .words("SERVICE", 1...1),
    discussion:
      "Needs Weaviate 1.32 or later, and mostly REPLICA_MOVEMENT_ENABLED on all nodes. When "
      + "the node has every shard, it prints how to remove the others.",
    example: "--yes node1")

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.shrink(to: repair.node(words.operands[0]))
  }
}
