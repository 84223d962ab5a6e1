import WeaviateAdmin

/// `logtriage cluster restore-names`.
enum ClusterRestoreNamesCommand: RepairCommand {
  static let needsOneCluster: Bool = false
  static let syntax = step("restore-names", operands: .words("NAME", 1...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.restoreNames(words.operands)
  }
}

/// `logtriage cluster restore-voters`.
enum ClusterRestoreVotersCommand: RepairCommand {
  static let syntax = step("restore-voters", operands: .words("NAME", 1...100))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    let port = words["--port"].flatMap { Int($0) } ?? 18_080
    try repair.restoreVoters(words.operands, in: words.required("--into"), port: port)
  }
}

/// `logtriage cluster copy-credentials`.
enum ClusterCopyCredentialsCommand: RepairCommand {
  static let syntax = step("copy-credentials", operands: .words("SERVICE", 1...1))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.copyCredentials(from: repair.node(words.operands[0]))
  }
}

/// `logtriage cluster shrink`.
enum ClusterShrinkCommand: RepairCommand {
  static let syntax = step("shrink", operands: .words("SERVICE", 1...1))

  static func run(_ repair: ClusterRepair, _ words: CommandWords, output: inout Output) throws {
    try repair.shrink(to: repair.node(words.operands[0]))
  }
}
