/// What Weaviate has stored among some paths of a container, wherever that lies.
///
/// Files are known by their names alone: a script or a file of settings can move any of them.
struct StoredFiles {
  /// A folder that is, or once was, the data path of a node.
  struct DataFolder: Equatable {
    var path: String
    /// The folders in it that have shards.
    var withShards: Set<String> = []
    /// The folders in it whose name fits a collection; one without tenants has no shard.
    var collections: Set<String> = []
    /// Whether it has a RAFT log, which holds the schema, the users and the roles.
    var hasLog: Bool = false
    var hasSnapshot: Bool = false
  }

  private(set) var folders: [DataFolder] = []
  /// By the folder of each backup, one of its files.
  private(set) var backups: [String: String] = [:]

  /// Prints enough of the paths below each argument to tell what is stored there.
  static let listing: String = #"""
    for d; do
      [ -d "$d" ] || continue
      find "$d/" -maxdepth 1
      find "$d/" \( -path '*lsm/objects' -o -name raft.db -o -name state.bin -o -name 'backup*.json' \
        -o -name chunk-1 \) -print -prune
    done
    """#

  /// The added and changed paths in the lines of `docker diff`.
  static func paths(inChanges lines: [String]) -> [String] {
    lines.filter { $0.hasPrefix("A /") || $0.hasPrefix("C /") }.map { String($0.dropFirst(2)) }
  }

  /// Reads absolute paths; `dataPath` is where the settings expect the data.
  init(paths: [String], dataPath: String) {
    let all: [[Substring]] = paths.map { $0.split(separator: "/") }
    let expected: [Substring] = dataPath.split(separator: "/")
    let roots = Set(all.compactMap(Self.dataFolder).filter { !$0.starts(with: expected) })
    folders = roots.union([expected]).map { Self.folder($0, among: all) }.sorted {
      $0.path < $1.path
    }
    for parts in all {
      guard let depth = Self.depthInBackup(parts), parts.count > depth else { continue }
      backups[Self.path(parts.dropLast(depth))] = Self.path(parts)
    }
  }

  private static func path(_ parts: some Sequence<Substring>) -> String {
    "/" + parts.joined(separator: "/")
  }

  /// The data path to which a RAFT log or the objects of a shard belong.
  private static func dataFolder(of parts: [Substring]) -> [Substring]? {
    if parts.suffix(2) == ["raft", "raft.db"] { return parts.dropLast(2) }
    guard parts.last == "objects", let store = parts.dropLast().last else { return nil }
    // Before 1.22, the stores of all shards lay in the data path itself.
    return store == "lsm" ? parts.dropLast(4) : store.hasSuffix("_lsm") ? parts.dropLast(2) : nil
  }

  private static func folder(_ root: [Substring], among all: [[Substring]]) -> DataFolder {
    var folder = DataFolder(path: path(root))
    for parts in all where parts.starts(with: root) && parts.count > root.count {
      let inner: [Substring] = Array(parts.dropFirst(root.count))
      if inner[0] == "raft" {
        if inner == ["raft", "raft.db"] { folder.hasLog = true }
        if inner.last == "state.bin" { folder.hasSnapshot = true }
      } else if inner.contains(where: { $0 == "lsm" || $0.hasSuffix("_lsm") }) {
        folder.withShards.insert(String(inner[0]))
      } else if !inner[0].contains("."), inner[0] != "lost+found" {
        folder.collections.insert(String(inner[0]))
      }
    }
    return folder
  }

  /// How deep a file lies in its backup: `ID/backup_config.json`, `ID/NODE/COLLECTION/chunk-1`.
  private static func depthInBackup(_ parts: [Substring]) -> Int? {
    switch parts.last {
    case "backup_config.json": 1
    case "backup.json": 2
    case "chunk-1": 3
    default: nil
    }
  }
}

/// What the files of a node's folder `raft` show, searched in an archive of that folder.
struct RaftFiles {
  /// Whether the log names a collection, which may have been deleted since.
  let namesCollection: Bool
  let hasUsers: Bool
  /// Whether a role is defined that is not built in.
  let hasRoles: Bool

  init(archive: String) {
    let pieces: [String] = archive.utf8.split { $0 == 0 || $0 == UInt8(ascii: "\n") }.map { piece in
      String(decoding: piece.filter { $0 != UInt8(ascii: " ") }, as: UTF8.self)
    }
    namesCollection = pieces.contains { $0.contains(#""class":""#) }
    hasUsers = pieces.contains { $0.contains(#""Users":{""#) }
    // A line of `policy.csv` is `p, role:NAME, RESOURCE, VERBS, DOMAIN`.
    let policy = "p,role:"
    hasRoles = pieces.filter { $0.hasPrefix(policy) }.contains { line in
      !AccessList.builtInRoles.contains(String(line.dropFirst(policy.count).prefix { $0 != "," }))
    }
  }
}
