import Analysis
import Docker
import Findings
import Intake
import Live
import Platform

/// Reads the logs of a stack's containers, several at a time.
struct ContainerLogs: Sendable {
  let program: DockerProgram
  let inspections: [ContainerInspection]
  let logins: OwnLogins
  let since: String?
  /// The period that a report is about; its lines are read even beyond `limit`.
  let period: (since: Timestamp?, until: Timestamp?)?
  /// The size limit of each log in bytes; the newest lines are kept.
  let limit: Int
  /// The rules by which logs are analysed while the engine delivers them; nil to only save them.
  let knowledge: Background<TriageKnowledge>?
  let progress: @Sendable (String) -> Void

  /// The timeout for one log.
  private static let seconds = 60.0
  /// Bytes of all logs together, at most; they are held in memory.
  private static let allLogsLimit = 512 << 20
  /// The most logs that are read at once.
  private static let maxReaders = 4

  /// Returns one member for each container, in their order.
  func members(of containers: [ListedContainer]) -> [SupportBundle.Member] {
    let limit = min(limit, Self.allLogsLimit / max(1, containers.count))
    // More readers than processors would bring long logs nearer to their timeout.
    let readers = min(Self.maxReaders, Machine.processorCount)
    return Threads.map(containers, threads: readers) { member(of: $0, limit) }
  }

  /// The name of a container's log in a bundle: that of its service, unless that has replicas.
  static func path(of container: ListedContainer, among all: [ContainerInspection]) -> String {
    let service = all.first { $0.id == container.id }?.service ?? container.service
    let isAlone = all.count { $0.service == service } <= 1
    let name = service.isEmpty || !isAlone ? container.name : service
    return "logs/\(SupportBundle.fileName(name)).log"
  }

  private func member(of container: ListedContainer, _ limit: Int) -> SupportBundle.Member {
    let driver = inspections.first { $0.id == container.id }?.logDriver ?? ""
    let path = Self.path(of: container, among: inspections)
    let title = "reading the log of \(container.name)"
    progress(title)
    var streamed: LogPart?
    var part = LogTail.read(
      container.id, program, driver: driver, since: since, limit: limit, seconds: Self.seconds,
      progress: { progress("\(title): \($0 >> 20) MB") },
      stream: { source in
        streamed = knowledge.flatMap { try? LogPart(streaming: source, path: path, $0.value.index) }
      })
    if let period {
      // Lines before the period show the analysis that it has only a part of the log.
      LogTail.extend(
        &part, since: period.since?.adding(seconds: -600), until: period.until, of: container.id,
        program, limit: Self.allLogsLimit / max(2, inspections.count), seconds: Self.seconds)
    }
    let cleared = logins.removed(from: part.bytes, of: container.id)
    let analysis = part.isStreamed && cleared == nil ? streamed : nil
    return SupportBundle.Member(
      name: path, bytes: cleared ?? part.bytes, content: .log(analysis),
      problem: part.problem, total: part.total > part.bytes.count ? part.total : nil)
  }
}
