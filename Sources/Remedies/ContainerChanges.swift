import Basics

/// The files that a container has written outside of its mounts, from `docker diff`.
///
/// Each is data unless it is known to be disposable, wherever it lies.
package struct ContainerChanges {
  private let paths: [String]

  /// What the engine, an entrypoint or a runtime writes again at each start.
  private static let disposablePaths = [
    "/run", "/dev", "/var/run", "/var/lock", "/var/cache", "/var/log", "/sbin/docker-init",
    "/usr/sbin/docker-init", "/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/etc/mtab",
    "/etc/ld.so.cache", "/etc/localtime", "/etc/timezone", "/etc/ssl/certs",
    "/etc/nginx/conf.d/default.conf",
  ]
  /// The account files that an entrypoint rewrites for PUID, with their backups such as `passwd-`.
  private static let disposablePrefixes = [
    "/etc/passwd", "/etc/group", "/etc/shadow", "/etc/gshadow", "/etc/subuid", "/etc/subgid",
    "/tmp/hsperfdata_", "/tmp/node-compile-cache", "/tmp/v8-compile-cache", "/tmp/tomcat.",
  ]
  private static let disposableFolders: Set<Substring> = [
    "__pycache__", ".cache", ".npm", "node_modules",
  ]
  private static let disposableEndings = [".pid", ".pyc", ".sock", ".lock", "/autosave.json"]

  package init(_ text: String) {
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

  private static func isDisposable(_ path: String) -> Bool {
    let parts = path.split(separator: "/")
    // Kafka and RocksDB name their data `000003.log`.
    let isTextLog = path.hasSuffix(".log") && parts.last?.first?.isNumber == false
    return isTextLog || disposablePaths.contains(where: path.isWithin)
      || disposablePrefixes.contains(where: path.hasPrefix)
      || !disposableFolders.isDisjoint(with: parts)
      || disposableEndings.contains(where: path.hasSuffix)
  }
}
