package import Analysis
package import Docker
import Failures
package import Findings

/// The last answer to one kind of request, by which a repair sees whether the failed work succeeds.
package struct RecentRequest: Sendable {
  package let service: String
  /// A hash of the method and the path.
  package let kind: UInt64
  package let status: Int
  package let time: Timestamp
}

/// What the end of a container's log shows of its work.
package struct RecentWork: Sendable {
  package let service: String
  package let requests: [RecentRequest]
  /// Whether the last line reports trouble, which may be too little for a verdict.
  package let endsWithComplaint: Bool

  /// Reads a log by its path in the evidence of a running stack; nil if no container has it.
  package init?(
    in log: [UInt8], at path: String, of containers: [ContainerInspection],
    _ reading: BundleReading? = nil
  ) {
    let container = containers.first {
      [$0.service, $0.name].contains { path == "logs/\(SupportBundle.fileName($0)).log" }
    }
    guard let name = container?.service else { return nil }
    let lines = TailLine.all(in: log, reading?.index)
    var last: [UInt64: RecentRequest] = [:]
    for line in lines {
      guard let status = line.status else { continue }
      last[line.kind] = .init(service: name, kind: line.kind, status: status, time: line.time)
    }
    (service, requests) = (name, Array(last.values))
    endsWithComplaint = lines.last?.isComplaint == true
  }
}
