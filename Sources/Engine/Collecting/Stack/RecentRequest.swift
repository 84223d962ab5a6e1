package import Docker
package import Findings

/// The last answer to one kind of request, by which a repair sees whether the failed work succeeds.
package struct RecentRequest: Sendable {
  package let service: String
  /// A hash of the method and the path.
  package let kind: UInt64
  package let status: Int
  package let time: Timestamp

  /// The requests at the end of a log, by its path in the evidence of a running stack.
  package static func all(in log: [UInt8], at path: String, of containers: [ContainerInspection])
    -> [RecentRequest]
  {
    let container = containers.first {
      [$0.service, $0.name].contains { path == "logs/\(SupportBundle.fileName($0)).log" }
    }
    guard let service = container?.service else { return [] }
    var last: [UInt64: RecentRequest] = [:]
    for line in TailLine.all(in: log) {
      guard let status = line.status else { continue }
      last[line.kind] = Self(service: service, kind: line.kind, status: status, time: line.time)
    }
    return Array(last.values)
  }
}
