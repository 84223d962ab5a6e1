import Basics
import BuiltInPatterns
import Platform
import Remedies

/// The SQLite databases in a host folder that also holds other things, such as source code.
struct SQLiteFiles {
  /// Their paths below the folder.
  private(set) var databases: [String] = []
  /// The folders that only the container can read, and that may therefore hold some.
  private(set) var closedFolders: [String] = []
  /// Whether the folder was too large to search.
  private(set) var isIncomplete: Bool = false

  /// The endings of the files that belong to one database.
  static let companions: [String] = ["", "-wal", "-shm", "-journal"]

  private static let maxEntries = 200_000
  private static let smallestPage = 512
  private static let magic = Array("SQLite format 3\0".utf8)
  private static let endings = BuiltInPatterns.words("snapshots/sqlite-endings")
  private static let skippedNames = Set(BuiltInPatterns.words("snapshots/unsearched-folders"))

  /// Searches a folder, without the paths that other servers keep their data in.
  init(in folder: String, skipping mounted: Set<String>) {
    var (waiting, seen) = ([""], 0)
    while let prefix = waiting.popLast() {
      guard let names = try? FileSystem.names(in: "\(folder)/\(prefix)", limit: Self.maxEntries)
      else {
        closedFolders.append(String(prefix.dropLast()))
        continue
      }
      seen += names.count
      isIncomplete = seen >= Self.maxEntries
      guard !isIncomplete else { return }
      for name in names.sorted() where !Self.skippedNames.contains(name) {
        let (inner, path) = (prefix + name, "\(folder)/\(prefix)\(name)")
        guard !mounted.contains(path), !ContainerChanges.isDisposable("/app/" + inner),
          let file = try? FileMetadata(path: path, followsLinks: false)
        else { continue }
        if file.kind == .folder { waiting.append(inner + "/") }
        if Self.isDatabase(path, file) { databases.append(inner) }
      }
    }
  }

  static func isDatabase(_ path: String, _ file: FileMetadata) -> Bool {
    guard file.kind == .file, file.size > 0, file.size.isMultiple(of: smallestPage) else {
      return false
    }
    return header(of: path)?.starts(with: magic) ?? endings.contains(where: path.hasSuffix)
  }

  /// Whether recent changes are in the file `-wal`; unknown counts as yes.
  static func usesWriteAheadLog(_ path: String) -> Bool { header(of: path)?.last != 1 }

  /// The magic bytes, the page size and the journal's format.
  private static func header(of path: String) -> [UInt8]? {
    guard let file = try? FileDescriptor(reading: path) else { return nil }
    var bytes = [UInt8](repeating: 0, count: magic.count + 3)
    let count = bytes.withUnsafeMutableBytes { buffer in try? file.read(into: buffer) }
    return count == bytes.count ? bytes : nil
  }
}
