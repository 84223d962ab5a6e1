import Basics
import BuiltInPatterns
import Docker
import Platform

/// The writable mounts of a container, as the parts of a snapshot.
///
/// A restore replaces a part as a whole, so neither the project nor the host's system may be in one.
struct DataParts {
  /// What the choice needs to know about the project.
  struct Surroundings {
    /// The project's folder and the files that the repair edits.
    var projectPaths: [String] = []
    /// The host paths that any of its containers mounts, and those of its known servers.
    var mountedPaths: Set<String> = []
    var serverPaths: Set<String> = []
    /// The host folder behind each volume that only stands for one.
    var hostFolders: [String: String] = [:]
  }

  private(set) var parts: [Snapshot.Part] = []
  /// Why the paths that a server names as its data cannot be copied.
  private(set) var obstacles: [String] = []
  /// The other paths in the container that cannot be copied.
  private(set) var gaps: [(path: String, reason: String)] = []
  /// The folders in the container that hold the project, of which only SQLite files are parts.
  private(set) var projectFolders: [String] = []
  private let surroundings: Surroundings

  private static let hostState = BuiltInPatterns.words("snapshots/host-state")
  private static let hostDisks = BuiltInPatterns.words("snapshots/host-disks")
  private static let hostFolders = Set(BuiltInPatterns.words("snapshots/host-folders"))

  /// `dataPaths` are the paths in which a server says that it keeps its data.
  init(of container: ContainerInspection, dataPaths: [String] = [], _ surroundings: Surroundings) {
    self.surroundings = surroundings
    for path in dataPaths {
      let mount = container.mount(holding: path)
      let isInMemory = container.tmpfsPaths.contains { tmpfs in
        path.isWithin(tmpfs) && tmpfs.count > mount?.destination.count ?? 0
      }
      if isInMemory || mount?.type == "tmpfs" {
        obstacles.append("\(path) is on a tmpfs, which a stop empties")
      } else if mount == nil {
        obstacles.append("\(path) is on no volume")
      }
    }
    let storage = container.mounts.filter { $0.isWritable && ["volume", "bind"].contains($0.type) }
    for mount in storage.sorted(by: { left, right in left.destination < right.destination }) {
      let isData = dataPaths.contains { path in container.mount(holding: path) == mount }
      let whole = Snapshot.Part(mount, of: container)
      let folder = mount.type == "bind" ? mount.source : surroundings.hostFolders[mount.identity]
      guard let folder else {
        parts.append(whole)
        continue
      }
      let path = whole.subpath.isEmpty ? folder : "\(folder)/\(whole.subpath)"
      guard let reason = add(hostPath: path, mountedAs: whole, isData: isData) else { continue }
      if isData {
        obstacles.append("\(whole.destination): \(reason)")
      } else {
        gaps.append((whole.destination, reason))
      }
    }
  }

  /// Returns why the mount cannot be copied.
  private mutating func add(hostPath path: String, mountedAs whole: Snapshot.Part, isData: Bool)
    -> String?
  {
    let resolved = FileSystem.resolved(path) ?? path
    // A path that only the engine can reach counts as a folder.
    let kind = FileSystem.kind(of: path) ?? .folder
    let isHostState =
      Self.hostState.contains(where: path.isWithin)
      && !Self.hostDisks.contains(where: path.isWithin)
    guard isData || !isHostState && [.file, .folder].contains(kind) else { return nil }
    if surroundings.projectPaths.contains(where: { file in file.isWithin(resolved) }) {
      guard !isData else { return "it also holds the project's files" }
      return kind == .folder ? add(databasesIn: path, mountedAs: whole) : nil
    }
    guard Self.hostFolders.isDisjoint(with: [path, resolved]) else {
      return "it is \(path) of the host, which a restore must not replace"
    }
    guard kind == .file, whole.kind == .bind else {
      parts.append(whole)
      return nil
    }
    return add(file: path, mountedAs: whole)
  }

  /// A file that is mounted alone can only be replaced from its folder.
  private mutating func add(file path: String, mountedAs whole: Snapshot.Part) -> String? {
    guard let file = try? FileMetadata(path: path, followsLinks: false), file.kind == .file else {
      return "it is mounted through a symbolic link"
    }
    var part = whole
    (part.source, part.subpath) = (String(path.folderPrefix.dropLast()), path.lastPathPart ?? "")
    if SQLiteFiles.isDatabase(path, file) {
      if SQLiteFiles.usesWriteAheadLog(path) { return "its write-ahead log is on no volume" }
      part.database = part.subpath
    }
    parts.append(part)
    return nil
  }

  private mutating func add(databasesIn folder: String, mountedAs whole: Snapshot.Part) -> String? {
    func part(_ inner: String) -> Snapshot.Part {
      var part = whole
      part.innerPath = inner
      part.subpath = whole.subpath.isEmpty ? inner : "\(whole.subpath)/\(inner)"
      return part
    }
    let found = SQLiteFiles(in: folder, skipping: surroundings.serverPaths)
    projectFolders.append(whole.destination)
    for name in found.databases {
      for ending in SQLiteFiles.companions {
        var file = part(name + ending)
        file.database = part(name).subpath
        parts.append(file)
      }
    }
    guard !found.closedFolders.contains("") else { return "it cannot be searched for databases" }
    // What another mount shows is the data of that mount's service.
    parts += found.closedFolders.filter { !surroundings.mountedPaths.contains("\(folder)/\($0)") }
      .map(part)
    return found.isIncomplete ? "it has too many files to be searched for databases" : nil
  }
}

extension Snapshot.Part {
  /// All that a mount shows of a volume or host folder.
  init(_ mount: ContainerMount, of container: ContainerInspection) {
    self.init(
      kind: mount.type == "bind" ? .bind : mount.isAnonymous ? .anonymous : .volume,
      source: mount.identity,
      subpath: mount.subpath.split(separator: "/").filter { $0 != "." }.joined(separator: "/"),
      container: container.name, destination: mount.destination)
  }
}

extension [Snapshot.Part] {
  /// The parts that no other one contains.
  var outermost: [Snapshot.Part] {
    let all = distinct { part in [part.source, part.subpath] }
    return all.filter { part in
      !all.contains { other in other.contains(part) && !part.contains(other) }
    }
  }
}
