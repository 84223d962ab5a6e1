import Basics
import JSON
import StackModel
import Weaviate

/// A folder of a node, for the code that takes snapshots.
package struct NodeFolder: Sendable {
  /// On any disk of the container, on a tmpfs, or on the mounts that the container has.
  package enum Place: Sendable { case container, memory, mounts }

  /// `PROJECT-SERVICE`.
  package let name: String
  package let container: String
  package let path: String
  package let place: Place
}

/// Copying the files of nodes to the current folder and back.
extension ClusterRepair {
  private func archive(of node: RepairNode) -> String { "\(node.service)-data.tar" }

  /// Writes the data of each node to SERVICE-data.tar; a running node is stopped meanwhile.
  ///
  /// With `fromContainer` the data is on no volume, and the node stays stopped.
  package func save(_ wanted: [RepairNode], fromContainer: Bool = false) throws {
    guard !fromContainer else { return try saveFromContainers(wanted) }
    let restarted = try wanted.filter { try isRunning($0) && !runsInMemory($0) }
    try requireDataSurvives(.stop, of: restarted)
    try planStart(of: restarted)
    let pause: String =
      restarted.isEmpty ? "" : ", which stops and starts \(restarted.list), one at a time"
    try confirm("save the data of \(wanted.list) in this folder\(pause)")
    for node in wanted {
      try run {
        try writeArchive(of: node, from: .mounts)
      } finally: {
        if restarted.contains(node) { try start([node]) }
      }
    }
  }

  private func saveFromContainers(_ wanted: [RepairNode]) throws {
    var pending: [(node: RepairNode, keepsStorage: Bool)] = []
    for var node in wanted {
      guard let container = try container(of: node) else {
        // The container may be removed once its data is saved.
        if try journal().isMoving(node.service) { continue }
        throw refusal(
          .noContainer, "the project \(project) has no container of \(node.service)",
          next: "If `docker compose ls --all` shows the stack under another name, add that with "
            + "-p. Otherwise name only the nodes that have a container, and remove none of them")
      }
      // Otherwise the move would stop at its last step, with the node down.
      if isComposed { try requireNothingBesideData(of: container, for: node) }
      let keepsStorage: Bool = keepsDataMount(of: container, for: node)
      // `load` would take the older copy there for this one.
      if !keepsStorage, container.hasProcess, try isInMemory(node, container: container.inspection),
        try isComposed && unpackTime(on: node) != nil
      {
        throw refusal(ofTmpfsOn: [node])
      }
      // The compose file may name the new path already.
      node = node.withDataPath(container.dataPlace.path)
      // Where the compose file names another volume by now, the marker is from an earlier move.
      let isMoved: Bool = try keepsStorage || !isComposed || journal().isMoving(node.service)
      if isMoved, (try? exec(node, ["ls", "\(node.dataPath)/.loaded"])) != nil {
        host.log("\(node.service) runs with its saved data already")
      } else {
        pending.append((node, keepsStorage))
      }
    }
    guard !pending.isEmpty else { return }
    let clients = try runningClients()
    try confirm(
      Self.pausePlan(clients) + "stop \(pending.map(\.node).list), and save the data in this folder"
    )
    try pause(clients)
    for (node, keepsStorage) in pending {
      let isInMemory: Bool = try runsInMemory(node)
      let schema: [JSONValue]? = (try? ownSchema(of: node))?.classes
      let sums: Set<String> = isInMemory ? try checksums(inRunning: node, at: node.dataPath) : []
      let saved: [ShardCopy] = try writeArchive(of: node, from: .container)
      guard try !isInMemory || checksums(inRunning: node, at: node.dataPath) == sums else {
        throw RepairError.failed(
          "the data of \(node.service) changed while it was saved, so the node keeps running",
          next: "Stop all programs that use it, and run {command} again")
      }
      try record { journal in
        // A container that was made during the move is on the volume too, but lacks the saved data.
        if !journal.isMoving(node.service) {
          journal.alreadyOnVolume.removeAll { $0 == node.service }
          if keepsStorage, !isInMemory { journal.alreadyOnVolume.append(node.service) }
        }
        journal.expectInPlace(saved, schema, on: node.service)
      }
      // Its archive is checked by now, and a stop empties it.
      if isInMemory { try allowingStop(ofArchived: node) { try stop([node]) } }
    }
  }

  private func runsInMemory(_ node: RepairNode) throws -> Bool {
    try isRunning(node) && disk(of: node).isInMemory
  }

  /// Gives some work a folder of the node's container, or with `.mounts` of a new one.
  private func withFolder(
    _ path: String, of node: RepairNode, _ place: NodeFolder.Place,
    _ work: (NodeFolder) throws -> Void
  ) throws {
    let name: String = "\(project)-\(node.service)".filter { $0.isAlphanumeric(or: "._-") }
    // With this label, the snapshot's script removes the container, also after a kill.
    let label: [String] = ["--label", "logtriage.snapshot=\(name)"]
    try withPlaceholders(for: place == .mounts ? [node] : [], seconds: 86_400, label) { ids in
      let id: String = try ids.first ?? container(of: node)?.id ?? node.service
      try work(NodeFolder(name: name, container: id, path: path, place: place))
    }
  }

  /// Stops a node unless that would empty it, and returns the shards in its new archive.
  ///
  /// An archive without objects never replaces an earlier one.
  @discardableResult
  private func writeArchive(of node: RepairNode, from onDisk: NodeFolder.Place) throws
    -> [ShardCopy]
  {
    let place: NodeFolder.Place = try runsInMemory(node) ? .memory : onDisk
    let isRunning: Bool = try isRunning(node)
    let shards: [ShardCopy] =
      try place == .mounts ? reachableShards(of: node) : isRunning ? liveShards(of: node) : []
    if isRunning, place != .memory { try stop([node]) }
    let file: String = archive(of: node)
    let draft = "\(file).part"
    defer { host.remove(draft) }
    try withFolder(node.dataPath, of: node, place) { try host.save($0, as: draft) }
    let saved = try self.shards(in: draft, of: node)
    let missing = Self.missing(shards, in: saved)
    guard missing.isEmpty else {
      throw RepairError.failed(
        "the archive lacks \(missing.summary); the data is not saved",
        next: "Keep the container and its volume, stop the clients, and run {command} again")
    }
    if saved.isEmpty, host.size(of: file) ?? 0 > 0,
      case let earlier = try self.shards(in: file, of: node), !earlier.isEmpty
    {
      host.log("\(node.service) holds no objects now, so the earlier \(file) stays")
      return earlier
    }
    try keepOlder(file)
    host.remove(file)
    try host.rename(draft, to: file)
    let size: Int = host.size(of: file) ?? 0
    host.logProgress("saved \(file) (\(size) bytes, \(saved.count) shards with objects)")
    return saved
  }

  /// The shards with objects in an archive.
  private func shards(in file: String, of node: RepairNode) throws -> [ShardCopy] {
    // The lines are `MODE OWNER SIZE DATE TIME PATH`.
    let lines = try runWithVolumes(node, "tar", ["-tvf", "-"], input: file).lines
    let listing: [String] = lines.compactMap { line in
      let fields = line.split(separator: " ")
      guard fields.count >= 6, fields[0].hasPrefix("-"), let path = fields.last else { return nil }
      return "\(fields[2]) ./\(path.trimmingPrefix("./"))"
    }
    return ShardCopy.all(in: listing, of: node.service)
  }

  /// Unpacks SERVICE-old.tar, or else SERVICE-data.tar, into a folder without a node's data.
  ///
  /// A marker file distinguishes an interrupted run from a finished one.
  package func load(_ node: RepairNode, into folder: String) throws {
    let files = ["\(node.service)-old.tar", archive(of: node)]
    guard let file = files.first(where: { host.size(of: $0) ?? 0 > 0 }) else {
      let save = command("save --from-container --yes", [node.service])
      throw refusal(
        .noArchive, "this folder has no \(files[1])",
        next: "Bring the archive here, or make it with `\(save)`, and run {command} again")
    }
    let state = try loadState(of: node, in: folder)
    if state == ["loaded"] { return host.log("\(node.service) has its saved data already") }
    // Somebody may have started the node on half of its files.
    let isInUse: Bool =
      try container(of: node).map { $0.isRunning && keepsDataMount(of: $0, for: node) }
      ?? false
    guard state.isEmpty || state == ["loading"] && !isInUse else {
      if file == archive(of: node), try isStillOnItsVolume(node) {
        return host.log("the data of \(node.service) is already on its volume")
      }
      throw refusal(
        .volumeInUse, "the volume of \(node.service) already holds a node's data",
        next: "To unpack \(file), mount a new named volume at \(folder) in the compose file, and "
          + "run {command} again; the other volume stays. To use the data on the volume, "
          + "keep the archive, and end the repair with `\(try abandonment())`")
    }
    try confirm("unpack \(file) into \(folder) of \(node.service)")
    let marking = #"mkdir -p "$1"; touch "$1/.loading""#
    try runWithVolumes(node, "sh", Self.shell(marking, in: ".", [folder]))
    guard try loadState(of: node, in: folder) == ["loading"] else {
      throw refusal(
        .targetOnNoVolume, "\(folder) of \(node.service) is not on a persistent volume",
        next: "Keep \(file). Mount a named volume there in the compose file, and run this "
          + "command again")
    }
    try withFolder(folder, of: node, .mounts) { try host.load(file, into: $0) }
    try runWithVolumes(node, "sh", Self.shell("mv .loading .loaded", in: folder))
  }

  /// Whether a node was only saved along with others, and its volume still has all its shards.
  private func isStillOnItsVolume(_ node: RepairNode) throws -> Bool {
    let journal: RepairJournal = try journal()
    guard journal.isOpen, journal.alreadyOnVolume.contains(node.service) else { return false }
    let saved: [ShardCopy] = journal.inventory.shards.filter { $0.service == node.service }
    return Self.missing(saved, in: try shardsInNewContainer(of: node)).isEmpty
  }

  /// What a new container finds in a folder: `loading`, `loaded`, `used` or nothing.
  private func loadState(of node: RepairNode, in folder: String) throws -> [String] {
    let script = """
      if [ -e "$1/.loading" ]; then echo loading
      elif [ -e "$1/.loaded" ]; then echo loaded
      elif [ -e "$1/raft" ]; then echo used; fi
      """
    return try runWithVolumes(node, "sh", Self.shell(script, in: ".", [folder])).lines
  }

  /// Replaces the RAFT state of a node by that of a node that works, and keeps the old one.
  package func copyRaft(to node: RepairNode, from source: RepairNode) throws {
    guard try !isReady(node) else { return host.log("\(node.service) is ready; nothing to do") }
    let leaders = try leaders(of: [source])
    try requireNoSplit(leaders)
    guard !leaders.isEmpty else {
      throw try refusal(needing: nodes.filter { $0 != node }, "\(source.service) has no leader")
    }
    try requireStartable([node])
    try requireDataSurvives(.stop, of: [node])
    try requireDataSurvives(.recreation, of: [node])
    try confirm("replace the raft folder of \(node.service) by that of \(source.service)")
    try protectFromMissedDeletes(starting: [node])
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
