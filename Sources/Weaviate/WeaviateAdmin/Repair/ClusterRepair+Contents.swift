import Basics
import JSON
import StackModel
import Weaviate

/// The existing container of a node, with the settings that it was made with.
struct NodeContainer {
  let id: String
  /// The node as this container runs it; the compose file may say otherwise by now.
  let node: RepairNode
  let dataPlace: DataPlace
  let inspection: JSONValue

  init?(of written: RepairNode, _ inspection: JSONValue?) {
    guard let inspection, let id = inspection["Id"]?.string else { return nil }
    var node: RepairNode = written
    let own = RepairNode(container: written.service, inspection: inspection)
    (node.environment, node.workingDirectory) = (own.environment, own.workingDirectory)
    (self.id, self.node, self.inspection) = (id, node, inspection)
    dataPlace = DataPlace(container: inspection)
  }

  /// Whether it runs, or the engine is about to start it again.
  var isRunning: Bool { inspection["State"]?["Running"]?.bool == true }
  var hasProcess: Bool { isRunning && inspection["State"]?["Restarting"]?.bool != true }
  var startTime: String? { inspection["State"]?["StartedAt"]?.string }

  /// Where it has a tmpfs of its own.
  var tmpfsPaths: [String] {
    DataPlace.mounts(of: inspection).filter { mount in mount.storage == .tmpfs }.map(\.target)
      .sorted()
  }
}

/// Looking into a container for what Weaviate has stored there.
extension ClusterRepair {
  /// Where some files lie, which decides how they can be read.
  enum FilePlace {
    case disk
    /// `docker cp` does not see a tmpfs.
    case memory
  }

  func container(of node: RepairNode) throws -> NodeContainer? {
    NodeContainer(of: node, try inspection(of: node))
  }

  /// The files in the container's own file system, whether or not it runs.
  func filesInLayer(of container: NodeContainer) throws -> StoredFiles {
    let changes: [String] = try docker(["diff", container.id]).lines
    return StoredFiles(
      paths: StoredFiles.paths(inChanges: changes), dataPath: container.dataPlace.path)
  }

  /// The files on the tmpfs mounts of a container, and in some folders that may be on one.
  func filesInMemory(of container: NodeContainer, also folders: [String] = []) throws -> StoredFiles
  {
    let backups: [String] = container.node.backupPath.map { [$0] } ?? []
    let candidates: [String] = (container.tmpfsPaths + backups + folders).distinct()
    var paths: [String] = []
    if container.hasProcess, !candidates.isEmpty {
      let script = """
        list() { \(StoredFiles.listing); }
        for f; do if \(Self.isInMemoryTest); then list "$f"; fi; done
        """
      do {
        paths = try exec(container.node, ["sh"] + Self.shell(script, in: "/", candidates)).lines
      } catch {
        // Its end has emptied them.
        guard try hasEnded(container) else { throw error }
      }
    }
    return StoredFiles(paths: paths, dataPath: container.dataPlace.path)
  }

  /// A condition for `sh`: whether the path `$f` is on a tmpfs.
  private static let isInMemoryTest: String =
    #"df -Pk "$f" 2>/dev/null | grep -qE '^(tmpfs|shm) '"#

  private func hasEnded(_ earlier: NodeContainer) throws -> Bool {
    guard let now = try container(of: earlier.node) else { return true }
    return !now.hasProcess || now.startTime != earlier.startTime
  }

  /// The files in the data path on a volume or host folder of a container, whether or not it runs.
  func filesOnMount(of container: NodeContainer) throws -> StoredFiles {
    let start: [String] = [
      "run", "--rm", "--pull", "never", "--network", "none", "--volumes-from", container.id,
      "--entrypoint", "sh", container.inspection["Image"]?.string ?? container.node.image,
    ]
    let path: String = container.dataPlace.path
    let listing: String = try docker(start + Self.shell(StoredFiles.listing, in: "/", [path]))
    return StoredFiles(paths: listing.lines, dataPath: path)
  }

  /// Those of some files that a new container of the node would not have on a disk.
  func missingInNewContainer(_ files: [String], of node: RepairNode) throws -> [String] {
    guard !files.isEmpty else { return [] }
    let script = #"for f; do if [ -e "$f" ] && ! \#(Self.isInMemoryTest); then echo "$f"; fi; done"#
    let present = Set(try runWithVolumes(node, "sh", Self.shell(script, in: "/", files)).lines)
    return files.filter { !present.contains($0) }
  }

  /// What a node holds in its data path, each as a phrase; empty only if it demonstrably holds nothing.
  func holdings(in files: StoredFiles, _ place: FilePlace, of container: NodeContainer) throws
    -> [String]
  {
    let path: String = container.dataPlace.path
    let backups: [String] = files.backups.keys.filter { $0.isWithin(path) }
    let folder = files.folders.first { $0.path == path } ?? StoredFiles.DataFolder(path: path)
    let listed: [String]? = try listedHoldings(of: container)
    if let listed, !listed.isEmpty { return listed + Self.phrase("backup", backups) }
    return Self.phrase("backup", backups)
      + (try holdings(in: folder, place, of: container, isListedEmpty: listed != nil))
  }

  /// What the files of a data folder show; `isListedEmpty` if a node serves it, and lists nothing.
  func holdings(
    in folder: StoredFiles.DataFolder, _ place: FilePlace, of container: NodeContainer,
    isListedEmpty: Bool = false
  ) throws -> [String] {
    let collections = folder.withShards.union(isListedEmpty ? [] : folder.collections)
    guard collections.isEmpty else { return Self.phrase("collection", Array(collections)) }
    guard folder.hasLog else { return [] }
    let unknown = "a schema, users or roles that cannot be listed now"
    if !isListedEmpty, folder.hasSnapshot || container.node.storesAccess { return [unknown] }
    let archive: String? =
      switch place {
      case .disk: try? docker(["cp", "\(container.id):\(folder.path)/raft", "-"])
      case .memory: try? exec(container.node, ["tar", "-C", folder.path, "-cf", "-", "raft"])
      }
    guard let raft = archive.map(RaftFiles.init) else { return [unknown] }
    let signs: KeyValuePairs<String, Bool> = [
      "a schema": raft.namesCollection && !isListedEmpty, "users": raft.hasUsers,
      "roles": raft.hasRoles,
    ]
    return signs.filter(\.value).map(\.key)
  }

  /// The collections, users and roles that a node lists; nil if it cannot tell all of them.
  private func listedHoldings(of container: NodeContainer) throws -> [String]? {
    let node: RepairNode = container.node
    guard container.hasProcess, let schema = try? ownSchema(of: node) else { return nil }
    let names: [String] = schema.classes.map { $0["class"]?.string ?? "" }
    guard names.isEmpty else { return Self.phrase("collection", names) }
    // Until it has read its log, a node lists nothing.
    guard try isReady(node) else { return nil }
    guard node.storesAccess else { return [] }
    guard let access = try access(of: node) else { return nil }
    let users: [AccessList.User] = access.users.filter { user in
      user.kind == .dynamic || !user.assignedRoles.isEmpty && !node.rootUsers.contains(user.name)
    }
    return Self.phrase("user", users.map(\.name))
      + Self.phrase("role", access.roles.compactMap { $0["name"]?.string })
  }

  /// `the users anna and bob`, or nothing for no names.
  static func phrase(_ noun: String, _ names: [String]) -> [String] {
    guard !names.isEmpty else { return [] }
    return ["the \(noun)\(names.count == 1 ? "" : "s") \(names.sorted().listed(max: 5))"]
  }
}
