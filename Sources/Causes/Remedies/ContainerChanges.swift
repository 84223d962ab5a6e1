import BuiltInPatterns
import Basics

/// The files that a container has written outside of its mounts, from `docker diff`.
///
/// Each is data unless it is known to be disposable, wherever it lies.
package struct ContainerChanges {
  private let paths: [String]
  private let added: Set<Substring>

  /// What the engine, an entrypoint or a runtime writes again at each start.
  private static let disposablePaths = BuiltInPatterns.words("files/disposable-paths")
  /// The account files that an entrypoint rewrites for PUID, with their backups such as `passwd-`.
  private static let disposablePrefixes = BuiltInPatterns.words("files/disposable-prefixes")
  private static let disposableFolders = Set(
    BuiltInPatterns.words("files/disposable-folders").map { $0[...] })
  private static let disposableEndings = BuiltInPatterns.words("files/disposable-endings")

  /// The endings of settings and code, which start scripts generate.
  private static let generatedEndings = Set(
    BuiltInPatterns.words("files/generated-endings").map { $0[...] })
  /// Words in the path of what users store, or of what a new container would generate differently.
  private static let dataWords = Set(BuiltInPatterns.words("files/data-words").map { $0[...] })

  package init(_ text: String) {
    added = Set(text.split(separator: "\n").filter { $0.hasPrefix("A /") }.map { $0.dropFirst(2) })
    paths = text.split(separator: "\n").filter { $0.hasPrefix("A /") || $0.hasPrefix("C /") }
      .map { String($0.dropFirst(2)) }
  }

  /// The added or changed files and empty folders that may be data.
  ///
  /// - Parameters:
  ///   - kept: The mounts, and other paths whose content a new container gets too.
  ///   - dataFolder: Where the product keeps its data; nothing in it is disposable.
  /// - Returns: Their paths in the container.
  package func possibleData(beside kept: [String], dataFolder: String? = nil) -> [String] {
    let parents = Set(paths.map { $0[..<($0.lastIndex(of: "/") ?? $0.startIndex)] })
    return paths.filter { path in
      !parents.contains(path[...]) && !kept.contains { path.isWithin($0) || $0.isWithin(path) }
        && (dataFolder.map(path.isWithin) == true || !Self.isDisposable(path))
    }
  }

  /// The outermost added folder around a path that holds no mount, or else the path itself.
  package func root(of path: String, beside kept: [String]) -> String {
    let folders = path.indices.filter { path[$0] == "/" }.map { path[..<$0] }.filter(added.contains)
    return folders.map(String.init).first { folder in !kept.contains { $0.isWithin(folder) } }
      ?? path
  }

  /// Whether a new container can be expected to write a file again: a cache, or generated settings.
  ///
  /// The time alone does not tell, since a database is written at the start too.
  package static func isWrittenAgain(_ path: String, wasWrittenAtStartup: Bool) -> Bool {
    let words = path.lowercased().split { !$0.isLetter && !$0.isNumber }
    guard dataWords.isDisjoint(with: words) else { return false }
    let isSetting =
      words.contains { ["etc", "conf", "config", "settings"].contains($0) }
      || words.last.map(generatedEndings.contains) == true
    return words.contains { $0.hasSuffix("cache") } || isSetting && wasWrittenAtStartup
  }

  /// Whether a path is that of a log, which no program needs again, though a person may.
  package static func isLog(_ path: String) -> Bool {
    // Kafka and RocksDB name their data `000003.log`.
    path.isWithin("/var/log")
      || path.hasSuffix(".log") && path.lastPathPart?.first?.isNumber == false
  }

  package static func isDisposable(_ path: String) -> Bool {
    let parts = path.split(separator: "/")
    // Podman lists the folder of `/etc/mtab`, and not that link itself.
    return path == "/etc" || disposablePaths.contains(where: path.isWithin)
      || disposablePrefixes.contains(where: path.hasPrefix)
      || !disposableFolders.isDisjoint(with: parts)
      || disposableEndings.contains(where: path.hasSuffix)
  }
}
