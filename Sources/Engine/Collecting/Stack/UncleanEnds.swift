import Docker
import Findings
import Platform

/// Finds the Weaviate nodes that ended without a shutdown, and may have gaps in their vector indexes.
struct UncleanEnds {
  let events: [ContainerEvent]
  /// The log of each container, by its id.
  let logs: [String: [UInt8]]
  let now: Timestamp

  private static let recoveryLines: [String] = [
    "write-ahead-log ended abruptly", "WAL file truncated",
  ]
  /// The seconds for which a container counts as new.
  private static let newContainerAge: Double = 600

  func concern(_ node: ContainerInspection) -> Bool {
    let hasDied = events.contains {
      $0.action == "die" && $0.exitCode ?? 0 != 0 && $0.service == node.service
    }
    // A raised limit replaces the container that was killed, and the engine keeps few events.
    let mayReplaceKilled =
      node.limits.memory != nil
      && node.created.map { now.seconds(since: $0) < Self.newContainerAge } == true
    if hasDied || mayReplaceKilled || node.restartCount > 0 { return true }
    let log = logs[node.id] ?? []
    return Self.count("Serving weaviate at http:", in: log) > Self.count(
      "Shutting down... ", in: log) + 1
      || Self.recoveryLines.contains { Self.count($0, in: log) > 0 }
  }

  private static func count(_ text: String, in log: [UInt8]) -> Int {
    let wanted = Array(text.utf8)
    return log.withUnsafeBytes { bytes in
      guard let base = bytes.baseAddress else { return 0 }
      var (count, offset) = (0, 0)
      while let hit = findByte(wanted[0], from: base + offset, count: bytes.count - offset) {
        if bytes[(hit - base)...].starts(with: wanted) { count += 1 }
        offset = hit - base + 1
      }
      return count
    }
  }
}
