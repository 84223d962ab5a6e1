package import Basics
package import Findings

/// One side of a comparison: a report with its logs and settings.
package struct ComparedRun: Sendable {
  /// A setting of a service, as a file states it or as a container runs with it.
  package struct Setting: Hashable, Sendable {
    package var service: String
    /// `environment.RAFT_JOIN`, `image`, `volumes.0`.
    package var path: String
    package var value: String
    /// The location in the compose file, or `docker inspect`.
    package var origin: String

    package init(service: String, path: String, value: String, origin: String) {
      self.service = service
      self.path = path
      self.value = value
      self.origin = origin
    }
  }

  /// The name that the user gave.
  package var name: String
  @Indirect package var report: TriageReport
  package var logs: [ServiceLog]
  /// Settings of the compose file; nil without one.
  package var composeSettings: [Setting]?
  /// Settings that containers run with; nil without `docker inspect`.
  package var runningSettings: [Setting]?
  /// The kinds of evidence that were there: `logs`, `api`, `compose`, `inspect`, `events`.
  package var kinds: Set<String>
  /// The texts of the mounted configuration files, by their paths in the project.
  package var files: [String: String] = [:]
  /// Whether one placeholder may mean another secret on the other side.
  package var hasOwnNumbering = false

  package init(
    name: String, report: TriageReport, logs: [ServiceLog] = [],
    composeSettings: [Setting]? = nil, runningSettings: [Setting]? = nil, kinds: Set<String> = []
  ) {
    self.name = name
    self.report = report
    self.logs = logs
    self.composeSettings = composeSettings
    self.runningSettings = runningSettings
    self.kinds = kinds
  }

  /// The seconds from the first to the last record of all logs; 0 without times.
  package var seconds: Double {
    guard let first = logs.compactMap(\.first).min(), let last = logs.compactMap(\.last).max()
    else { return 0 }
    return max(0, last.seconds(since: first))
  }

  /// Seconds from the start of a subject's log to a time; nil where either is not known.
  package func seconds(to time: Timestamp?, of subjects: [Subject]) -> Double? {
    let names = Set(subjects.map(\.name))
    let own = logs.filter { names.isEmpty || names.contains($0.service) }
    guard let time, let start = own.compactMap(\.first).min() else { return nil }
    return max(0, time.seconds(since: start))
  }
}
