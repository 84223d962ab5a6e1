/// Detects links whose targets are already entries of the input.
struct LinkTargets {
  /// All entries and the folders that they lie in.
  private var knownPaths: Set<String> = []

  init(_ entries: [EvidenceEntry]) {
    for entry in entries {
      var path = Substring(entry.path)
      while knownPaths.insert(String(path)).inserted, let slash = path.lastIndex(of: "/") {
        path = path[..<slash]
      }
    }
  }

  /// Whether a link with this path and target leads to one of the entries.
  ///
  /// Targets that begin at a root count from any folder: a bundle holds `/var/log` below its own.
  func holds(_ target: String, of path: String) -> Bool {
    var parts = target.hasPrefix("/") ? [] : path.split(separator: "/").dropLast().map(String.init)
    for part in target.split(separator: "/") where part != "." {
      if part == ".." {
        // Beyond the input's own folder nothing is known.
        guard parts.popLast() != nil else { return false }
      } else {
        parts.append(String(part))
      }
    }
    while !parts.isEmpty {
      if knownPaths.contains(parts.joined(separator: "/")) { return true }
      // A name alone may be any file's.
      guard parts.count > 2 else { return false }
      parts.removeFirst()
    }
    return false
  }
}
