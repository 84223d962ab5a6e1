/// Says what shows, for each kind of work, that it succeeds again.
///
/// One row that holds is enough. The comment above each row gives a case that it is for.
enum RecoveryTable {
  typealias RecoveryRow = Row<SymptomFacts, Set<SymptomFacts.Work>>

  /// No row ends the failures of a share of requests; `PartialFailure` does, by their rate.
  private static let anyWork: Set<SymptomFacts.Work> = Set(SymptomFacts.Work.allCases).subtracting([
    .shareOfRequests
  ])
  /// The work whose error comes again at each attempt, so that its absence means something.
  private static let retried: Set<SymptomFacts.Work> = [.peer, .client, .task]

  static let rows: [RecoveryRow] =
    ofSameWork + ofStack + ofStarts + ofStorage + ofPeers + ofOwnWork + ofOthers

  /// The failed work itself succeeds again; only these rows end strong evidence.
  private static let ofSameWork: [RecoveryRow] = [
    // A `KeyError` fails a quarter of `GET /bikes/*`, which then succeeds 25 times in a row.
    Row("routes-recovered", retried, when: \.haveRoutesRecovered),
    // An application logs only its tracebacks, and its proxy shows that their route works again.
    Row("routes-of-client-recovered", retried, when: \.haveRoutesOfClientRecovered),
    // A worker logs errors; after a restart it logs its tasks.
    Row("new-run-works", retried, when: \.hasTaskRunInNewRun),
    // `The specified bucket does not exist` 20 times, then `uploaded …` until the log ends.
    Row("own-work", retried) { facts in facts.hasSeriesCeased && facts.hasTaskRecovered },
    // One `timeout`, and the worker's lines go on.
    Row("task-went-on", retried) { facts in
      facts.hasSingleErrorPassed && facts.hasTaskRecovered && !facts.isFailedForwarding
    },
    // A worker cannot fetch jobs for a minute, and then completes them again.
    Row("work-resumed", retried, when: \.hasInterruptedWorkResumed),
    // `Could not connect to Redis at cache:6379`; the cache gets ready, and the client goes on.
    Row("peer-back", [.peer], when: \.isPeerBack),
    // A database and a worker both log a refused login, and then the worker completes its jobs.
    Row("client-succeeds", [.client], when: \.hasRefusedClientSucceeded),
  ]

  private static let ofStack: [RecoveryRow] = [
    // `failed to heartbeat` at each of several restarts of a peer; the API shows a whole cluster now.
    Row("api-shows-recovery", anyWork, when: \.isEndedByAPIAfterRestart),
    // `No space left on device` for twenty minutes, and then five hours of good orders.
    Row("outage-over", anyWork, when: \.hasEndedWithOutage),
    // A node cannot reach its peer and fails writes while that restarts; the writes succeed again.
    Row("requests-recovered", anyWork, when: \.hasEndedWithRequests),
    // `failed to query leader` during a rolling restart; the clients have been served since.
    Row("served-since-start", anyWork, when: \.hasEndedWithStart),
    // A starting node answers `non-existing index` once, and the client that quotes this works on.
    Row("client-went-on", anyWork, when: \.isPassingAnswer),
  ]

  private static let ofStarts: [RecoveryRow] = [
    // `database not ready, retrying`, and then the ready line.
    Row("start-got-further", [.start]) { facts in
      facts.isBeforeReady && !facts.isLastingState && !facts.isIncompleteStart
    },
    // `No module named 'yaml'`; the next run ends with a `KeyError`.
    Row("fails-otherwise", [.start], when: \.isReplacedByNewError),
    // A worker without a ready line crashes at its start; the next run passes its health check.
    Row("later-run-works", [.start]) { facts in
      facts.runsWithoutReadyLine && (facts.service.isProbed || facts.successesSince > 0)
    },
    // The next run logs more than a banner.
    Row("later-run-logs", [.start]) { facts in
      facts.runsWithoutReadyLine && (facts.hasLoggedMoreThanBanner || facts.hasTaskRunInNewRun)
    },
    // The error ended a run at once, or came each second; the next run goes on without it.
    Row("later-run-lasts", [.start]) { facts in
      facts.runsWithoutReadyLine && (facts.isStuck || facts.hasEndedAtRestart)
    },
    // A job fails, and exits with status 0 at its second try.
    Row("later-run-finished", [.start]) { facts in
      !facts.isBeforeReady && facts.service.isFinishedJob
    },
    // A saved log has `exited with code 1`, and then served requests.
    Row("later-run-served", [.start]) { facts in
      !facts.isBeforeReady && !facts.service.isRunning && facts.service.hasServed
    },
  ]

  private static let ofStorage: [RecoveryRow] = [
    // `failed to contact quorum of nodes` while `docker compose restart` stops them all.
    Row("node-restarted", [.storage], when: \.hasEndedWithShutdownOfNode),
    // Elections fail for a minute, and then ordinary lines follow; silence alone ends no damage.
    Row("storage-works", [.storage]) { facts in
      facts.hasStopped && facts.symptom.count >= HealthPolicy.longSeries && !facts.isDuringStartup
        && facts.ordinarySince >= HealthPolicy.minRepeats
    },
  ]

  private static let ofPeers: [RecoveryRow] = [
    // A proxy logs `connect() failed`, its server restarts, and requests succeed.
    Row("served-since-restart", [.peer]) { facts in
      !facts.isFatal && facts.isBeforeLastStart && facts.successesSince >= HealthPolicy.minRepeats
    },
    // Two refused connections, after which the requests fail for another reason.
    Row("outlasted", [.peer], when: \.isOutlasted),
    // `curl: (22) … error: 500`, while the replaced server logs only 200.
    Row("servers-succeed", [.peer], when: \.areServersAnswering),
    // A database refuses logins until its client is recreated.
    Row("client-replaced", [.client], when: \.hasRefusalEndedWithClient),
    // The client now crashes before it logs in, so the refusals were those of an earlier run.
    Row("client-fails-otherwise", [.client], when: \.isBeforeCrashedRunOfClient),
  ]

  private static let ofOwnWork: [RecoveryRow] = [
    // `curl: (6) Could not resolve host: web` 45 times, and never after `web` is started.
    Row("ended-at-restart", retried, when: \.hasLongSeriesEndedAtRestart),
    // A server logs errors while it serves; after a restart it serves without them.
    Row("new-run-serves", retried, when: \.hasServedInNewRun),
    // `pool exhausted` for a minute, and then requests are served without it.
    Row("served-after-series", retried) { facts in facts.hasSeriesCeased && facts.successesSince > 0
    },
    // One `timeout`, and the requests go on.
    Row("requests-went-on", retried) { facts in
      facts.hasSingleErrorPassed && facts.successesSince >= HealthPolicy.minRepeats
    },
  ]

  private static let ofOthers: [RecoveryRow] = [
    // `relation "items" does not exist` ends the log of a database whose clients serve again.
    Row("work-of-others", retried, when: \.areClientsServedSince),
    // The same in logs alone, which do not say who the clients are: it ends at a repair, and the stack serves.
    Row("stack-serves-again", retried, when: \.isStackServingSinceRepair),
    // Since an edit, nginx warns that it buffers a body, and serves the request.
    Row("served-despite-change", [.usualWork], when: \.isServedDespiteChange),
  ]

  /// The name of the first row that shows the recovery; nil if none does.
  static func proof(for facts: SymptomFacts) -> String? {
    let candidates = facts.strongEvidence == nil ? rows : ofSameWork
    let row = candidates.first { row in row.result.contains(facts.work) && row.holds(facts) }
    return row?.name
  }
}
