package import Findings

/// The facts that a report has under every verdict: the work that it saw, and the errors.
package struct ErrorList: Equatable, Sendable {
  /// One error group of a service, or the failures of a route that no logged error explains.
  package struct Entry: Equatable, Sendable {
    /// The raw values appear in JSON.
    package enum Status: String, Sendable {
      /// It is a symptom of a present fault.
      case current
      /// It came only around a start or a rolling restart that is over.
      case startup
      case other
    }

    package var service: String
    /// The field `errorGroup` of its records in `view`; nil for failed work.
    package var id: String?
    /// The keys of its records; a logger's line before a trace has one of its own.
    package var keys: [ErrorGroup.Key] = []
    package var error: LoggedError
    /// Tells whether another entry is the same error; redaction and shortening leave it as it is.
    package var identity: ErrorIdentity
    /// The line that states its first error.
    package var sample: Evidence
    /// The first error of each of its series.
    package var instances: [ErrorGroup.Instance] = []
    /// Its count, and its first and last record.
    package var extent: Burst
    /// Its largest series in the present logs, and the parts of its count from logs that are gone.
    package var bursts: [Burst] = []
    package var remembered: [Burst] = []
    /// The HTTP status of failed requests.
    package var responseStatus: Int?
    /// Whether older lines of the log are lost, so that there may have been more.
    package var isPartial: Bool = false
    /// Whether compose or a build wrote it, whose lines `view` names and rates otherwise.
    package var isFromCompose: Bool = false
    package var isWarning: Bool = false
    /// Whether the stack also logs it while it works, so that it belongs to no incident.
    package var isBackground: Bool = false
    /// Whether its product is known to log it while it works, and the stack has had no incident.
    package var isKnownNoise: Bool = false
    package var status: Status = .other
    /// Whether the service works in spite of it, and nothing has ended it.
    package var isTolerated: Bool = false
    /// Whether the log reaches back before the service's last start, and had no such error then.
    package var isNew: Bool = false
    /// Its own frame, as a place in the project.
    package var code: CodeLocation?
    /// The routes and jobs that failed with it.
    package var work: [String] = []

    package init(_ service: String, _ error: LoggedError, sample: Evidence, extent: Burst) {
      (self.service, self.error, self.sample, self.extent) = (service, error, sample, extent)
      identity = ErrorIdentity(error)
    }

    /// The entry as it was in one of its periods: with that count, and a line and the values of that time.
    package func during(_ period: Burst) -> Entry {
      var part = self
      part.extent = period
      if let own = instances.first(where: { instance in
        instance.line.time != nil && instance.line.time == period.first.time
      }) {
        (part.error.message, part.sample) = (own.message, own.line)
      }
      return part
    }

    /// The message of work that failed with an HTTP status; a job has none.
    package static func message(ofFailed work: String, status: Int?) -> String {
      status.map { "\($0) for \(work.isEmpty ? "a request" : work)" } ?? "\(work) failed"
    }
  }

  /// The requests or jobs in the whole log of one service.
  package struct Work: Equatable, Sendable {
    package let service: String
    package let unit: WorkUnit
    package let count: Int
    package var failed: Int
    /// The service nearer to the clients whose log has the same requests.
    package var countedIn: String?

    package init(_ service: String, _ activity: Activity) {
      (self.service, unit) = (service, activity.unit)
      (count, failed) = (activity.requests, activity.failures.count)
    }
  }

  /// Errors before warnings; of each, the current and the new ones first, and then the latest.
  package var entries: [Entry] = []
  /// The records of rare groups that were dropped to bound memory.
  package var omitted: Int = 0
  /// The services that show work, the busiest first.
  package var work: [Work] = []
  /// Queries, outgoing calls and unread requests, of all services together.
  package var otherWork: OtherWork = OtherWork()
  package var services: Int = 0
  /// The records of all logs, and the times of the first and the last.
  package var records: Int = 0
  package var first: Timestamp?
  package var last: Timestamp?

  package init() {}
}
