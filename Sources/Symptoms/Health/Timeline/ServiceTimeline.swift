package import Basics
package import Findings

/// Everything that decides the health of one service.
package struct ServiceTimeline: Equatable, Sendable {
  /// The extent of the service's log, and its signs of activity.
  package struct Log: Equatable, Sendable {
    package var start: Timestamp?
    /// The last record.
    package var end: Moment
    /// The last ready line; `starts` counts them.
    package var ready: Moment?
    package var firstReady: Moment?
    package var starts = 0
    /// The last requests that succeeded, oldest first, without the probes.
    package var successes: [Moment] = []
    /// The last health checks and scrapes that were answered, which show only that it runs.
    package var probes: [Moment] = []
    /// The last record, if the log ends with ordinary lines that repeat, or with the completion of a job.
    package var work: Moment?
    /// The last request that got a server error, even if others have succeeded since.
    package var lastServerError: Moment?
    /// The failing exit status that the log reports.
    package var exitCode: Int?
    /// Whether the log ends with an exit that is no crash.
    package var endsWithStop = false
    /// The number of starts, if the log shows a restart loop.
    package var loopStarts: Int?
    /// The last record of an earlier run, by compose's exit line or `NAME.previous.log`.
    package var earlierRunEnd: Int?
    /// The last record before the crashed run, by compose's exit lines or a repeated banner.
    package var endBeforeCrashedRun: Int?
    /// The record at which a log without the engine's data repeats its first line for the last time.
    package var lastBanner: Int?
    /// The text of the last record.
    package var lastLine: String?

    /// The last ready line, success and probe.
    package var signsOfLife: [Moment] { [ready, successes.last, probes.last].compactMap { $0 } }

    package init(start: Timestamp? = nil, end: Moment = Moment(record: 0)) {
      self.start = start
      self.end = end
    }
  }

  /// Something that an API, a listing or compose reports as broken now.
  package struct ReportedError: Equatable, Sendable {
    package var text: String
    package var since: Timestamp?
    /// The engine's own words.
    package var message: String?
    /// Whether a reading shows that it answers nobody, as when its process is frozen.
    package var blocksClients: Bool = false

    package init(_ text: String, since: Timestamp? = nil, message: String? = nil) {
      self.message = message
      self.text = text
      self.since = since
    }
  }

  /// Reads a burst of lines by the rules of its service; nil if they report no failure.
  package typealias LineReader = (Activity.Kind, Burst, _ service: String) -> Symptom?

  /// The name under which compose's own output counts as a log.
  package static let composeName: String = "docker compose"

  package var name: String
  /// Nil without engine data.
  package var container: ContainerTimeline?
  package var log = Log()
  /// Whether its log is missing, or cannot be read.
  package var isLogUnread: Bool = false
  /// The counts over its whole log.
  @Indirect package var activity: Activity = Activity()
  /// The counts of each container, if it has several.
  package var replicas: [String: Activity] = [:]
  /// Its ready lines over the whole log.
  package var readyLines: [Burst] = []
  /// The times of the failures at which earlier reports first found a cause in it or behind it.
  package var diagnoses: [Timestamp] = []
  /// The periods in which it refused most requests of a route that it had served.
  package var refusedPeriods: [Outage] = []
  /// The routes of health checks and scrapes.
  package var probeRoutes: Set<String> = []
  /// The error groups that it also logs while the stack works.
  package var backgroundErrors: [ErrorGroup.Key: BackgroundErrors.Reason] = [:]
  /// Whether it mostly passes requests on, so that its failures may be those of another service.
  package var isProxy = false
  /// Whether it runs a known database, cache or broker.
  package var isStore: Bool = false
  package var symptoms: [Symptom] = []
  /// Whether the product's API shows that some of its logged errors are over.
  package var hasErrorsEndedByAPI: Bool = false
  package var faults: [ReportedError] = []
  /// Whether a client has failed since its last crash, and has not succeeded again.
  var hasUnservedClient = false
  /// Whether its API reports that it is ready.
  package var isAPIReady = false
  /// Whether it publishes a port or logs a listening address; otherwise it may be a job.
  package var isServer = false
  /// Whether its compose file gives it a port; a worker has the `EXPOSE` of its server's image too.
  package var declaresPorts = false
  /// Whether it is set up to run until it is stopped, so that no exit completes it.
  package var isMeantToRun: Bool = false
  /// Whether it has a listening socket; nil unless its sockets were read.
  package var isListening: Bool?
  /// Nil unless the engine's clock shows the age of its run.
  package var startSigns: StartSigns?
  /// Whether it should run.
  ///
  /// Hosts keep old containers, and compose keeps those of removed services.
  package var isWanted = true
  /// Whether the user accepts the crash, the stop or the failing health check of its container.
  package var isAccepted = false
  /// The services that `depends_on` and the addresses in its settings name.
  package var dependencies: Set<String> = []
  /// The nodes of one cluster share a name here; their faults are one incident.
  package var cluster: String?

  package init(_ name: String) { self.name = name }

  /// Whether the program cannot start, or has crashed and not recovered since.
  package func hasCrashed(at now: Timestamp?) -> Bool { ServiceRuns(self, at: now).hasCrashed }

  /// Whether the engine or its API shows that the program runs.
  package var isRunning: Bool { isAPIReady || container?.phase == .running }

  /// Whether its API or the engine's health check finds it ready.
  var isProbed: Bool { isAPIReady || container?.probe == .passing }

  /// Whether a symptom is about a rejected client, and the service calls no other.
  func rejectsUnknownClient(with symptom: Symptom) -> Bool {
    symptom.isAboutClient && dependencies.isEmpty && symptom.mentions.isEmpty
  }

  /// Whether nothing but its log is known, so that the order of the lines stands in for its state.
  package var isLogOnly: Bool { container == nil && !isAPIReady }

  /// Whether somebody may have chosen its lines, so that single errors count.
  var isExcerpt: Bool { !isRunning && !hasRunForLong }

  var hasRunForLong: Bool {
    guard let start = log.start, let lastActive else { return false }
    let hasStarted = log.ready != nil || log.end.record >= HealthPolicy.manyRecords
    return hasStarted && lastActive.seconds(since: start) >= HealthPolicy.longTime
  }

  /// The time of its last record that is no answered probe and no debug line.
  var lastActive: Timestamp? {
    let times = [activity.lastActive ?? log.end.time, log.successes.last?.time]
    return times.compactMap(\.self).max()
  }

  /// Whether its log ends with ordinary work or successful requests.
  var endsWithWork: Bool {
    log.work != nil
      || successes(after: log.end.record - HealthPolicy.longSeries) >= HealthPolicy.minRepeats
  }

  /// Whether it runs, has not served yet, and its log ends with migrations that have not finished.
  package var isPreparing: Bool {
    guard container?.phase == .running, !isAPIReady, !hasServed,
      let line = log.lastLine?.lowercased()
    else { return false }
    return line.contains("migrat")
      && ["running", "applying", "migrating"].contains { line.contains($0) }
  }

  /// Whether a symptom is fatal to the program; PostgreSQL calls each refused login fatal.
  func mayDie(of symptom: Symptom) -> Bool {
    let concernsOneClient = symptom.isRoutine || symptom.failureClass?.isAboutClient == true
    return symptom.level == .fatal && (log.ready == nil || !concernsOneClient)
  }

  /// Whether it is a server, by its ports, its requests or its ready line.
  package var acceptsRequests: Bool {
    if isServer || declaresPorts || activity.requests > activity.jobs ?? 0 { return true }
    return activity.kinds.contains { kind in
      kind.role == .ready && WorkSign.listening.isIn(kind.text)
    }
  }

  /// Whether it exited with status 0 and is not a server.
  package var isFinishedJob: Bool {
    container?.hasFinished == true && !isServer && !isMeantToRun && !hasDiedOfError
  }

  /// Whether it exited by itself with status 0, and a fatal error was the last thing that it did.
  var hasDiedOfError: Bool {
    guard let container, container.hasFinished else { return false }
    let start = container.lastCrash?.start
    return symptoms.contains { symptom in
      guard symptom.kind == .gaveUp || mayDie(of: symptom) && !symptom.isRoutine,
        log.end.record - symptom.last.record < HealthPolicy.lastRecords
      else { return false }
      // A script that waits for its database has survived each earlier `FATAL`.
      let occurrences = symptom.recent.isEmpty ? [symptom.last] : symptom.recent
      let inLastRun = occurrences.count { moment in
        start.flatMap { moment.time?.seconds(since: $0) } ?? 0 >= -HealthPolicy.sameEvent
      }
      let farewells = activity.lines.tail.count { line in
        line.place.record > symptom.last.record && WorkSign.stop.isIn(line.excerpt.words.message)
      }
      return inLastRun == 1 && ordinaryRecords(after: symptom.last.record) <= farewells
    }
  }

  /// Whether a ready line, a success, or work since a restart shows that the present run works.
  var hasServed: Bool {
    log.signsOfLife.contains { $0.record > log.earlierRunEnd ?? 0 }
      || log.earlierRunEnd.map { log.work?.record ?? 0 > $0 } == true
  }

  /// The number of records after a record that are no errors; probes and debug lines have no numbers.
  func ordinaryRecords(after record: Int) -> Int {
    let errors = symptoms.filter { $0.level >= .error && !$0.isSummary }
    let others = log.end.record - record
    return max(0, errors.reduce(others) { $0 - $1.count(after: record) })
  }

  package func successes(after record: Int) -> Int { log.successes.count { $0.record > record } }
}
