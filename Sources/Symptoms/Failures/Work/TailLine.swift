import Basics
package import Findings
package import Health
import Interpretation
import LogStream
package import Rules

/// One of the last lines of a container's log, with what its event says.
package struct TailLine: Sendable {
  package let time: Timestamp
  /// The line without the engine's timestamp.
  package let text: String
  /// The same for lines that begin with the same words, and for requests of one method and path.
  package let kind: UInt64
  /// The status of a request, and its path without the query.
  package let status: Int?
  package let path: String?
  /// The route of a request, as an activity names it.
  package let route: String?
  /// Whether it reports work that failed or was abandoned, or may report any other failure.
  package let isTrouble: Bool
  /// Whether it reports work that took a second or more.
  package let isLong: Bool
  /// Whether it reports a failed job, or complains and is no request.
  package let isComplaint: Bool

  /// Takes the bytes after the engine's timestamp, and their event.
  init(_ bytes: ArraySlice<UInt8>, at time: Timestamp, _ event: LogEvent) {
    self.time = time
    text = String(decoding: bytes.prefix(2000), as: UTF8.self)
    let request = event.work?.status == nil ? nil : event.work
    let hasFailed = event.work?.outcome == .failed
    kind = request?.kind ?? LineKind.ofFirstWords(bytes)
    status = request?.status
    path = request?.path?.string
    route = request?.map(\.string).name
    isLong = event.work?.seconds ?? 0 >= 1
    if let request {
      isTrouble = hasFailed || request.outcome == .abandoned
      isComplaint = false
    } else {
      isTrouble = hasFailed || event.role.isTrouble
      isComplaint = hasFailed || event.complains
    }
  }

  package var response: ResponseKind? { status.map(ResponseKind.init) }
  package var isSuccess: Bool { status.map(WorkOutcome.init) == .done }
  package var isWork: Bool { status == nil ? !isTrouble && !text.isEmpty : isSuccess }

  /// A hash of its request's path with its ids, which `kind` leaves out; nil for a path without one.
  package var exactPath: UInt64? {
    path.flatMap { $0.utf8.contains(where: \.isDigit) ? FNV.hash($0.utf8) : nil }
  }
}

/// The end of a log in which each line begins with the engine's time.
package struct RecentLog: Sendable {
  package var lines: [TailLine]
  /// Their events, counted as the analysis counts them.
  package let activity: Activity
  package let history: WorkHistory

  package init(_ log: [UInt8], _ index: RuleIndex? = nil) {
    var activity = Activity()
    lines = StampedLog(Array(log.suffix(256 << 10)), index).last(1000) { event in
      activity.take(event)
    }
    self.activity = activity
    history = WorkHistory(activity)
  }
}
