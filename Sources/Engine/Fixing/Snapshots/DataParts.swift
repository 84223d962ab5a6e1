import Basics
import BuiltInPatterns
import Docker
import Platform

/// The mounts of a container that hold data, as the parts of a snapshot.
///
/// A restore replaces a part as a whole, so settings, backups and source code must not be in one.
struct DataParts {
  /// What the choice needs to know about the project.
  struct Surroundings {
    /// The project's folder and the files that the repair edits.
    var projectPaths: [String] = []
    /// The host paths that any of its containers mounts.
    var mountedPaths: Set<String> = []
    /// The host folder behind each volume that only stands for one.
    var hostFolders: [String: String] = [:]
  }

  private(set) var parts: [Snapshot.Part] = []
  private(set) var obstacles: [String] = []
  private let surroundings: Surroundings

  private static let settingsPaths = BuiltInPatterns.words("snapshots/settings-paths")
  private static let copyWords = Set(BuiltInPatterns.words("snapshots/copy-words"))
  private static let rebuiltWords = Set(BuiltInPatterns.words("snapshots/rebuilt-words"))
  private static let dataWords = Set(BuiltInPatterns.words("snapshots/data-words"))

  /// A server's parts are all of its mounts, since a write-ahead log or a tablespace can be anywhere.
  init(ofServer container: ContainerInspection, dataPaths: [String], _ surroundings: Surroundings) {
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
    for mount in Self.storage(of: container) {
      let isNamed = dataPaths.contains { path in container.mount(holding: path) == mount }
      let folder = hostFolder(of: mount)
      guard isNamed || !Self.isAside(mount), folder.flatMap({ FileSystem.kind(of: $0) }) != .file
      else { continue }
      if folder.map(holdsProjectFiles) != true {
        parts.append(Snapshot.Part(mount, of: container))
      } else if isNamed {
        obstacles.append("the folder of its data also holds the project's files")
      }
    }
  }

  /// An application's parts are its volumes, the host folders that are named as data, and SQLite files.
  init(ofApplication container: ContainerInspection, _ surroundings: Surroundings) {
    self.surroundings = surroundings
    for mount in Self.storage(of: container) {
      let names = Self.words(in: mount.destination).union(Self.words(in: mount.identity))
      let isAside =
        Self.isAside(mount)
        || !Self.words(in: mount.destination).isDisjoint(with: Self.rebuiltWords)
      let whole = Snapshot.Part(mount, of: container)
      guard let path = hostFolder(of: mount) else {
        if !isAside { parts.append(whole) }
        continue
      }
      guard let file = try? FileMetadata(path: path) else { continue }
      if SQLiteFiles.isDatabase(path, file) {
        add(database: path, mountedAs: whole)
      } else if file.kind == .folder, !isAside {
        if names.isDisjoint(with: Self.dataWords) || holdsProjectFiles(path) {
          add(databasesIn: path, mountedAs: whole)
        } else {
          parts.append(whole)
        }
      }
    }
  }

  /// A file that is mounted alone can only be replaced from its folder.
  private mutating func add(database path: String, mountedAs whole: Snapshot.Part) {
    var part = whole
    (part.source, part.subpath) = (String(path.folderPrefix.dropLast()), path.lastPathPart ?? "")
    parts.append(part)
    guard SQLiteFiles.usesWriteAheadLog(path) else { return }
    obstacles.append("the write-ahead log of \(whole.destination) is on no volume")
  }

  private mutating func add(databasesIn folder: String, mountedAs whole: Snapshot.Part) {
    let found = SQLiteFiles(in: folder, skipping: surroundings.mountedPaths)
    if found.isIncomplete {
      obstacles.append("\(whole.destination) has too many files to be searched for databases")
    }
    let files = found.databases.flatMap { name in SQLiteFiles.companions.map { name + $0 } }
    for subpath in files + found.closedFolders {
      var part = whole
      (part.subpath, part.isSQLite) = (subpath, files.contains(subpath))
      parts.append(part)
    }
  }

  private func hostFolder(of mount: ContainerMount) -> String? {
    mount.type == "bind" ? mount.source : surroundings.hostFolders[mount.identity]
  }

  private func holdsProjectFiles(_ folder: String) -> Bool {
    let resolved = FileSystem.resolved(folder) ?? folder
    return resolved == "/" || surroundings.projectPaths.contains { path in path.isWithin(resolved) }
  }

  private static func storage(of container: ContainerInspection) -> [ContainerMount] {
    container.mounts.filter { mount in mount.isWritable && ["volume", "bind"].contains(mount.type) }
      .sorted { left, right in left.destination < right.destination }
  }

  /// Whether a mount holds settings, sockets or the user's own backups.
  private static func isAside(_ mount: ContainerMount) -> Bool {
    settingsPaths.contains(where: mount.destination.isWithin)
      || !words(in: mount.destination).isDisjoint(with: copyWords)
  }

  private static func words(in path: String) -> Set<String> {
    let name = (path.lastPathPart ?? "").lowercased()
    return Set([name] + name.split { character in !character.isLetter }.map(String.init))
  }
}

extension Snapshot.Part {
  /// All of a volume or host folder.
  init(_ mount: ContainerMount, of container: ContainerInspection) {
    self.init(
      kind: mount.type == "bind" ? .bind : mount.isAnonymous ? .anonymous : .volume,
      source: mount.identity, container: container.name, destination: mount.destination)
  }
}
