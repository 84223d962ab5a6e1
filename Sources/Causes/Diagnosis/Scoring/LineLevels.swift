import Synchronization

/// A cache of each log finding's level: the lowest in its signature's `where: level` or examples.
package final class LineLevels: Sendable {
  private let find: @Sendable (String) -> String?
  private let found = Mutex<[String: String?]>([:])

  /// Creates a cache over a lookup by finding id, which returns nil for an unknown level.
  package init(_ find: @escaping @Sendable (String) -> String?) { self.find = find }

  /// The level of a finding's line, by its id; nil where it is not known.
  package subscript(finding: String) -> String? {
    found.withLock { found in
      if let level = found[finding] { return level }
      let level = find(finding)
      found[finding] = level
      return level
    }
  }
}
