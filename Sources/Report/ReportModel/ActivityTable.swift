package import Findings

/// What each service's log holds over time, and what the service has done lately.
package struct ActivityTable: Equatable, Sendable {
  /// Requests that failed with one status.
  package struct Responses: Equatable, Sendable {
    package let status: Int
    package let requests: Burst

    package init(status: Int, requests: Burst) { (self.status, self.requests) = (status, requests) }
  }

  package struct Row: Equatable, Sendable {
    package var service: String
    /// What a chart calls it.
    package var label: String
    package var intervals: IntervalCounts
    /// When it was deployed or restarted, apart from the start of the whole stack.
    package var starts: [Timestamp] = []
    /// Those of the starts at which a running program only read its configuration again.
    package var reloads: [Timestamp] = []
    /// When its containers were replaced, also those that are gone.
    package var recreations: [Timestamp] = []
    /// The failed requests of the past outages that are counted in its log.
    package var failedResponses: [Responses] = []
    /// `150 requests, none failed`.
    package var summary: String = "no lines"
    package var unit: WorkUnit = .request
    /// Whether its first intervals are those of a container that is gone.
    package var isPartlyRemembered: Bool = false
    /// Of all its work.
    package var durations: Durations = Durations()
    /// The line that it keeps repeating, or else the last one of a program that is not ready.
    package var line: String?
    /// Whether it has errors or repeats itself; other rows are folded where there are many.
    package var isNotable: Bool = false
    /// Whether it tells of a route or a line, and not only counts.
    package var hasRemark: Bool = false

    package init(_ service: String, intervals: IntervalCounts) {
      self.service = service
      label = service
      self.intervals = intervals
    }
  }

  /// Sorted by service.
  package var rows: [Row]
  /// The start of the period that the summaries count; nil for logs without times.
  package var since: Timestamp?

  package init(rows: [Row] = [], since: Timestamp? = nil) {
    self.rows = rows
    self.since = since
  }
}
