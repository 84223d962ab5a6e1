import Basics
import Findings
import JSON
import StackModel
import Synchronization
import Weaviate

/// What a command is about to do to the container of a node.
enum ContainerStep: Sendable {
  /// A stop or a restart, which keeps the container.
  case stop
  case recreation
}

/// The guard against stops and recreations that would lose data.
///
/// `stop`, `restart` and `up` call it, and no other code stops a node. Commands also call it before
/// their first change, so that they do not refuse halfway.
extension ClusterRepair {
  /// Fails unless the nodes still have their data after the step; each is checked once per command.
  func requireDataSurvives(_ step: ContainerStep, of wanted: [RepairNode]) throws {
    let passed: Set<String> = memory.safeServices.withLock { $0[step] ?? [] }
    let unchecked: [RepairNode] = wanted.filter { !passed.contains($0.service) }
    switch step {
    case .stop: try requireStoppable(unchecked)
    // Without a compose project, no command replaces a container.
    case .recreation: if isComposed { try unchecked.forEach(requireReplaceable) }
    }
    memory.safeServices.withLock { $0[step, default: []].formUnion(unchecked.services) }
  }

  /// Lets some work stop a node on a tmpfs whose data is in a checked archive.
  func allowingStop(ofArchived node: RepairNode, _ work: () throws -> Void) throws {
    memory.safeServices.withLock { _ = $0[.stop, default: []].insert(node.service) }
    defer { memory.safeServices.withLock { _ = $0[.stop]?.remove(node.service) } }
    try work()
  }

  /// Restarts an archived node on a tmpfs volume, which keeps its data while any container uses it.
  func restartHoldingVolume(ofArchived node: RepairNode) throws {
    if try inspection(of: node).map(DataPlace.init(container:))?.storage == .tmpfs {
      throw refusal(ofTmpfsOn: [node])
    }
    try withPlaceholders(for: [node], seconds: 600) { _ in
      try allowingStop(ofArchived: node) { try restart(node) }
    }
  }

  // MARK: Stops

  private func requireStoppable(_ wanted: [RepairNode]) throws {
    var inMemory: [RepairNode] = []
    for node in wanted {
      let container: JSONValue? = try inspection(of: node)
      if container?["HostConfig"]?["AutoRemove"]?.bool == true {
        throw refusal(
          .onNoVolume,
          "\(node.service) was started with --rm, so a stop deletes the container and all data "
            + "outside named volumes",
          next: "Stop the clients, and copy its data with `docker cp`. Create the container again "
            + "with a named volume and without --rm, and run {command} again")
      }
      if try isInMemory(node, container: container) {
        inMemory.append(node)
      } else if let own = NodeContainer(of: node, container) {
        try requireNothingBesideData(in: filesInMemory(of: own), .memory, of: own, for: node)
      }
    }
    guard inMemory.isEmpty else { throw refusal(ofTmpfsOn: inMemory) }
  }

  func isInMemory(_ node: RepairNode, container: JSONValue?) throws -> Bool {
    guard let place = container.map(DataPlace.init(container:)) else {
      return try disk(of: node).isInMemory
    }
    let isRunning: Bool = container?["State"]?["Running"]?.bool == true
    switch place.storage {
    // `/dev/shm` is no mount to the engine, and a link can lead there.
    case .containerLayer:
      let usage: String? = isRunning ? try? exec(node, ["df", "-Pk", place.path]) : nil
      return usage.flatMap(DiskUse.init)?.isInMemory == true
    case .tmpfs: return true
    case .volume, .hostFolder:
      return try disk(of: isRunning ? node.withDataPath(place.path) : node).isInMemory
    }
  }

  // MARK: Recreations

  private func requireReplaceable(_ node: RepairNode) throws {
    guard let container = try container(of: node) else { return }
    let layer: StoredFiles = try requireNothingBesideData(of: container, for: node)
    let isSeenInMemory: Bool =
      try container.isRunning && isInMemory(node, container: container.inspection)
    let next = DataPlace(of: node, in: config)
    switch container.dataPlace.fate(in: next, isSeenInMemory: isSeenInMemory) {
    case .kept: return
    // Otherwise the stop has emptied it already.
    case .deletedAtStop:
      if container.isRunning { try requireCopyOfMemory(in: container, for: node) }
    case .deletedWithContainer: try requireCopy(of: layer, in: container, for: node)
    case .leftBehind: try requireNothingLeftBehind(by: container, for: node)
    }
  }

  /// Whether a new container of a node would keep its data in the same folder of the same mount.
  func keepsDataMount(of container: NodeContainer, for node: RepairNode) -> Bool {
    container.dataPlace.isSameFolder(as: DataPlace(of: node, in: config))
  }

  /// Fails unless the tmpfs of a running container has no data, or the new container gets a copy.
  private func requireCopyOfMemory(in container: NodeContainer, for node: RepairNode) throws {
    let path: String = container.dataPlace.path
    let files: StoredFiles = try filesInMemory(of: container, also: [path])
    guard container.hasProcess, try !holdings(in: files, .memory, of: container).isEmpty else {
      return
    }
    guard try !keepsDataMount(of: container, for: node) && hasCurrentArchive(node, of: container),
      try checksums(inRunning: node, at: path) == Set(script(Self.checksums, on: node))
    else { throw refusal(ofTmpfsOn: [node]) }
  }

  /// Fails if a new container would lack backups or data that lie outside the data path.
  ///
  /// Returns the files in the container's own file system.
  @discardableResult
  func requireNothingBesideData(of container: NodeContainer, for node: RepairNode) throws
    -> StoredFiles
  {
    let layer: StoredFiles = try filesInLayer(of: container)
    try requireNothingBesideData(in: layer, .disk, of: container, for: node)
    try requireNothingBesideData(
      in: filesInMemory(of: container), .memory, of: container, for: node)
    return layer
  }

  private func requireNothingBesideData(
    in files: StoredFiles, _ place: FilePlace, of container: NodeContainer, for node: RepairNode
  ) throws {
    let dataPath: String = container.dataPlace.path
    // Backups inside a data path that is in this place move with the data.
    let hasDataPath: Bool =
      place == .disk
      ? container.dataPlace.storage == .containerLayer
      : try !files.backups.isEmpty && isInMemory(node, container: container.inspection)
    let backups = files.backups.filter { !hasDataPath || !$0.key.isWithin(dataPath) }
    let missing: [String] = try missingInNewContainer(backups.values.sorted(), of: node)
    let lost: [String] = backups.filter { missing.contains($0.value) }.keys.sorted()
    if let first = lost.first {
      let folder: String = first.folderPrefix == "/" ? first : String(first.folderPrefix.dropLast())
      throw refusal(
        ofLosing: Self.phrase("backup", lost), in: folder, place, container,
        addsFiles: true, next: "Mount that folder at \(folder) if it is not mounted yet")
    }
    for folder in files.folders where folder.path != dataPath {
      let held: [String] = try holdings(in: folder, place, of: container)
      guard !held.isEmpty else { continue }
      let last: String = isComposed ? ". Then remove the container with `\(removal(of: node))`" : ""
      throw refusal(
        ofLosing: held, in: folder.path, place, container,
        next: "If the node uses that data, stop the clients before the copy, and mount that folder "
          + "at \(folder.path)\(last)")
    }
  }

  /// Fails if the data path of a container holds something, and any successor would lack it.
  ///
  /// Without a compose project the new settings are unknown, so they are taken to keep the mounts.
  func requireDataOnMount(of container: NodeContainer, layer: StoredFiles) throws {
    let path: String = container.dataPlace.path
    let isOnTmpfs: Bool =
      try container.hasProcess && isInMemory(container.node, container: container.inspection)
    guard isOnTmpfs || container.dataPlace.storage == .containerLayer else { return }
    let place: FilePlace = isOnTmpfs ? .memory : .disk
    let files: StoredFiles = isOnTmpfs ? try filesInMemory(of: container, also: [path]) : layer
    let held: [String] = try holdings(in: files, place, of: container)
    guard !held.isEmpty else { return }
    throw refusal(
      ofLosing: held, in: path, place, container,
      next: "Stop the \(isOnTmpfs ? "clients" : "container") before the copy, and mount that "
        + "folder at \(path)")
  }

  /// The refusal for files that no command moves; `next` says what to do with their copy.
  ///
  /// Backups can be added to an earlier copy; the files of a shard must not be mixed with older ones.
  private func refusal(
    ofLosing held: [String], in folder: String, _ place: FilePlace, _ container: NodeContainer,
    addsFiles: Bool = false, next: String
  ) -> RepairError {
    let service: String = container.node.service
    let target = "\(service)-\(folder.lastPathPart ?? "files")"
    let id = String(container.id.prefix(12))
    let packing: [String] =
      place == .disk
      ? ["docker", "cp", "\(id):\(folder)/.", "-"]
      : ["docker", "exec", id, "tar", "-C", folder, "-cf", "-", "."]
    let copy: String =
      Self.shellLine(["mkdir"] + (addsFiles ? ["-p"] : []) + [target]) + " && "
      + Self.shellLine(packing) + " | "
      + Self.shellLine(["tar", "-C", target, "-xf", "-"])
    let danger: String =
      place == .disk
      ? "on no volume, which a new container lacks" : "on a tmpfs, which a stop empties"
    // Only a compose project shows that the new container gets the copy.
    let ending: String =
      isComposed ? ", and run {command} again" : " in the new container. Then skip this check"
    return refusal(
      place == .disk ? .onNoVolume : .onTmpfs,
      "\(service) has \(held.joined(separator: " and ")) \(danger)",
      next: "Copy \(folder) into a folder here with `\(copy)`. \(next)\(ending)")
  }

  /// Fails unless the container's own file system has no data, or the new container gets a copy.
  private func requireCopy(of layer: StoredFiles, in container: NodeContainer, for node: RepairNode)
    throws
  {
    let held: [String] = try holdings(in: layer, .disk, of: container)
    // A running node may have changed since any copy was made.
    guard try !held.isEmpty && (container.isRunning || !hasCurrentArchive(node, of: container))
    else { return }
    let outdatedCopy: String =
      try unpackTime(on: node) == nil
      ? "" : "The node has run since its data was put on the volume, so mount a new volume. "
    let reason: String =
      "the data of \(node.service) is not on a volume, and recreating its container would delete "
      + held.joined(separator: " and ")
    if outdatedCopy.isEmpty, try !shardsInNewContainer(of: node).isEmpty {
      let copy: [String] = [
        "docker", "cp", "\(container.id.prefix(12)):\(container.dataPlace.path)",
        "\(node.service)-from-container",
      ]
      throw refusal(
        .onNoVolume, reason,
        next: "Its new data path has other objects already. To go on with those, stop the clients, "
          + "keep a copy with `\(Self.shellLine(copy))`, run `\(removal(of: node))`, and then "
          + "{command} again. To go on with the container's data, mount a new volume first")
    }
    throw refusal(
      .onNoVolume, reason,
      next: "\(outdatedCopy)Save the data with `\(command("save --from-container --yes"))`; {fix} "
        + "then puts it on the volume. To only start stopped nodes, run "
        + "`\(command("up --no-recreate --yes"))`")
  }

  /// Fails if the compose file leads a node away from what it holds, to a place without objects.
  private func requireNothingLeftBehind(by container: NodeContainer, for node: RepairNode) throws {
    // Two nodes on one volume are repaired by giving one of them a new volume.
    let staysInUse: Bool = nodes.contains { other in keepsDataMount(of: container, for: other) }
    guard !staysInUse, try shardsInNewContainer(of: node).isEmpty else { return }
    let held: [String] = try holdings(in: filesOnMount(of: container), .disk, of: container)
    guard try !held.isEmpty && (container.isRunning || !hasCurrentArchive(node, of: container))
    else { return }
    throw refusal(
      .onNoVolume,
      "the compose file gives \(node.service) another volume or data path, so a new container would "
        + "lack \(held.joined(separator: " and "))",
      next: "Undo that edit, or move the data with `\(command("save --from-container --yes"))` and "
        + "{fix}. If the node should start without them, run `\(removal(of: node))`, and then {command} again"
    )
  }

  /// The command by which the user gives up what a container holds.
  private func removal(of node: RepairNode) -> String {
    dockerLine(["rm", "--stop", node.service])
  }

  /// Whether `load` has filled the node's volume since the container was last started.
  private func hasCurrentArchive(_ node: RepairNode, of container: NodeContainer) throws -> Bool {
    guard let unpacked = try unpackTime(on: node),
      let started = Timestamp(rfc3339: container.startTime ?? "")
    else { return false }
    return started.nanoseconds / 1_000_000_000 <= unpacked
  }

  /// When `load` filled the data path of a new container, in seconds since 1970.
  func unpackTime(on node: RepairNode) throws -> Int64? {
    let script = #"[ ! -e "$1/.loaded" ] || stat -c %Y "$1/.loaded""#
    let output = try runWithVolumes(node, "sh", Self.shell(script, in: ".", [node.dataPath]))
    return output.lines.last.flatMap { Int64($0) }
  }

  /// Every write changes one of these files: the objects, or the log of the schema and the users.
  private static let checksums: String = #"""
    find . \( -path '*/lsm/objects/*' -o -path ./raft/raft.db \) -type f -size +0 -exec cksum {} +
    """#

  func checksums(inRunning node: RepairNode, at path: String) throws -> Set<String> {
    Set(try exec(node, ["sh"] + Self.shell(Self.checksums, in: path)).lines)
  }

  func refusal(ofTmpfsOn inMemory: [RepairNode]) -> RepairError {
    let reason = "the data of \(inMemory.list) is on a tmpfs, which a stop empties"
    guard isComposed else {
      return refusal(
        .onTmpfs, reason,
        next:
          "Stop the clients, and run `\(command("save --yes", inMemory.services))`. Unpack each "
          + "archive into a new named volume, and recreate the container with that volume")
    }
    let loaded: [RepairNode] = inMemory.filter { (try? unpackTime(on: $0)) != nil }
    let volume: String =
      loaded.isEmpty
      ? "Replace the tmpfs by a new named volume"
      : "The copy on the volume of \(loaded.list) may lack later writes, so mount a new volume"
    let steps: [String] =
      [command("save --from-container --yes", inMemory.services)]
      + inMemory.map { command("load --yes", ["--into", $0.dataPath, $0.service]) }
      + [command("up --yes")]
    return refusal(
      .onTmpfs, reason,
      next: "\(volume) in the compose file, and run `\(steps.joined(separator: " && "))`. The "
        + "project's clients stay stopped until {fix} has verified the move; pause all others first"
    )
  }
}
