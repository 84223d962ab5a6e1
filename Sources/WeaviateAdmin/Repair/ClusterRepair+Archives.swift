/// Copying the files of nodes to the current folder and back.
extension ClusterRepair {
  private func archive(of node: RepairNode) -> String { "\(node.service)-data.tar" }

  /// Writes the data of each node to SERVICE-data.tar; a running node is stopped meanwhile.
  ///
  /// With `fromContainer` the data is on no volume, and the node stays stopped.
  package func save(_ wanted: [RepairNode], fromContainer: Bool = false) throws {
    try confirm("save the data of \(wanted.list) in this folder")
    for node in wanted {
      let file = archive(of: node)
      let arguments = ["-C", node.dataPath, "-cf", "-", "."]
      let isRunning = try isRunning(node)
      try keepOlder(file)
      if isRunning, try disk(of: node).isInMemory {
        // A stop would empty it.
        try exec(node, ["tar"] + arguments, output: file)
        if fromContainer { try stop([node]) }
      } else if fromContainer {
        try stop([node])
        try docker(["cp", "\(try container(of: node)):\(node.dataPath)/.", "-"], output: file)
      } else {
        try run {
          if isRunning { try stop([node]) }
          try runWithVolumes(node, "tar", arguments, output: file)
        } finally: {
          if isRunning { try start([node]) }
        }
      }
      guard let size = host.size(of: file), size > 0 else {
        throw RepairError.failed("\(file) is empty; the data of \(node.service) is not saved")
      }
      host.log("saved \(file) (\(size) bytes)")
    }
  }

  /// Unpacks SERVICE-old.tar, or else SERVICE-data.tar, into a folder without a node's data.
  ///
  /// A marker file distinguishes an interrupted run from a finished one.
  package func load(_ node: RepairNode, into folder: String) throws {
    let files = ["\(node.service)-old.tar", archive(of: node)]
    guard let file = files.first(where: { host.size(of: $0) ?? 0 > 0 }) else {
      throw RepairError.failed("\(files[1]) is missing; run `logtriage cluster save` first")
    }
    let state = try runWithVolumes(node, "sh", Self.shell(Self.loadState, in: folder)).lines
    if state == ["loaded"] { return host.log("\(node.service) has its saved data already") }
    guard state.isEmpty else {
      throw RepairError.failed(
        "the volume of \(node.service) already holds a node's data, so \(file) was not unpacked. "
          + "Move that data aside, or go on if it is the data that you want")
    }
    try confirm("unpack \(file) into \(folder) of \(node.service)")
    let unpack = "touch .loading; tar -xf -; mv .loading .loaded"
    try runWithVolumes(node, "sh", Self.shell(unpack, in: folder), input: file)
  }

  private static let loadState = """
    if [ -e .loaded ]; then echo loaded; elif [ -e raft ] && [ ! -e .loading ]; then echo used; fi
    """

  /// Replaces the RAFT state of a node by that of a node that works, and keeps the old one.
  package func copyRaft(to node: RepairNode, from source: RepairNode) throws {
    guard try !isReady(node) else { return host.log("\(node.service) is ready; nothing to do") }
    guard try leaders(of: [source]).count == 1 else {
      throw RepairError.failed("\(source.service) has no leader; start the other nodes first")
    }
    try confirm("replace the raft folder of \(node.service) by that of \(source.service)")
    try run {
      try stop([node])
      try transfer(["raft"], from: source, at: source.dataPath) { file in
        try script(Self.replaceRaft, on: node, input: file)
      }
    } finally: {
      try up([node], alone: true)
    }
    try rejoin([node])
  }

  private static let replaceRaft = """
    new=raft.new.$$.$(date +%s); mkdir $new; tar -C $new -xf -; [ -s $new/raft/raft.db ]
    old=raft.broken; [ ! -e $old ] || old=$old.$(date +%s)
    mv raft $old; mv $new/raft raft; rmdir $new
    """

  /// Packs folders of a running node into a temporary file, so that only a whole archive is used.
  func transfer(
    _ folders: [String], from node: RepairNode, at path: String, _ unpack: (String) throws -> Void
  ) throws {
    let file = ".logtriage-transfer.tar"
    defer { host.remove(file) }
    try exec(node, ["tar", "-C", path, "-cf", "-", "--"] + folders, output: file)
    try unpack(file)
  }
}
