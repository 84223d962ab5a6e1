/// What a symptom means at the end of the evidence.
package enum SymptomStatus: String, Sendable {
  /// It continues; only this status makes a service fail.
  case current
  /// Nothing shows that it is over, and nothing shows that it goes on.
  case unconfirmed
  /// Neither it nor a success has occurred since a restart.
  case awaitingRetry = "awaiting-retry"
  /// It does not affect health by itself, but may be evidence for a cause.
  case minor
  /// The service works despite it.
  case background
  /// It came while the service started.
  case startup
  case past
  /// The user accepts it.
  case ignored

  /// Whether the diagnosis may use it as evidence of a present fault.
  package var isEvidence: Bool { [.current, .unconfirmed, .awaitingRetry, .minor].contains(self) }
}

/// Decides the status of a symptom.
///
/// The comment above each row gives a case that it is for.
enum SymptomTable {
  /// What a row decides.
  enum Outcome {
    case status(SymptomStatus)
    /// Its work has recovered; `statusAfterRecovery` tells how the report lists it.
    case over
  }

  typealias SymptomRow = Row<SymptomFacts, Outcome>

  static let healthCheckRule: String = "own-health-check"
  static let serverStartingRule: String = "server-starting"

  static let rows: [SymptomRow] = firstRows + strongRows + otherRows

  /// What the user, a rule or the last known good configuration says about any symptom.
  private static let firstRows: [SymptomRow] = [
    // `--ignore postgres/auth-failed` names it.
    Row("ignored", .ignored, when: \.symptom.isIgnored),
    // Since an edit, a request that got 200 gets only 404.
    Row("unlike-good-state", .current) { facts in
      facts.work == .usualWork && facts.recovery != .recovered
    },
    // `Server b/app is DOWN`, while Tomcat has not opened its port yet.
    Row(serverStartingRule, .startup, when: \.awaitsServer),
    // The same, and then `Server b/app is UP` once Tomcat has started.
    Row("server-was-starting", .startup) { facts in
      facts.symptom.isEnded && facts.isOfFirstStartOfStack
    },
    // `server process (PID 51) was terminated by signal 9`, then PostgreSQL's ready line.
    Row("ended-by-rule", .past) { facts in facts.symptom.isEnded && !facts.isOnSchedule },
    // `Parse error in /conf/web.xml at line 7`; the server starts without that part.
    Row("rejects-setting", .current, when: \.isOpenSettingError),
    // A page catches and logs a `ValueError`, and gets 200.
    Row("handled", .background) { facts in !facts.symptom.isSeries && facts.isHandled },
    // The same at each request; only its result can show whether the page works.
    Row("handled-each-time", .unconfirmed) { facts in
      facts.goesOn && !facts.isRestartedSince && !facts.isOutweighed && facts.isHandled
    },
    // `PHP Fatal error:  Uncaught …` in a request that gets 200, and since then only other routes.
    Row("last-request-failed", .current) { facts in
      facts.hasOpenRequest && facts.isError && facts.recovery == .failing
    },
  ]

  /// These decide all strong evidence, so that no other row can dismiss it.
  private static let strongRows: [SymptomRow] = [
    // A job raises an exception, and later logs its results again.
    Row("own-recovery", .over) { facts in facts.recovery == .recovered },
    // A job raises an exception each minute, while its process serves requests.
    Row("keeps-failing", .current) { facts in
      facts.keepsFailing || facts.failsEachDay || facts.beganWithOutage && !facts.isRestartedSince
    },
    // One traceback, and then an hour without it.
    Row("expired", .background, when: \.hasExpired),
    // A page raises an exception, and the server is restarted.
    Row("only-restarted", .awaitingRetry) { facts in facts.recovery == .untried },
    // A traceback is the last thing that a server has logged.
    Row("last-attempt-failed", .current) { facts in
      facts.successesSince == 0 && facts.ordinarySince < HealthPolicy.lastRecords
    },
    // A job raises a `TypeError`, and since then only pages are served.
    Row("not-tried-again", .unconfirmed) { _ in true },
  ]

  private static let otherRows: [SymptomRow] = [
    // `FATAL: role "root" does not exist` at each health check of a running PostgreSQL.
    Row(healthCheckRule, .background, when: \.isCausedByHealthCheck),
    // `the tariff table is not loaded` comes with each 500 of the proxy, among many ordinary lines.
    Row("began-with-outage", .current) { facts in
      facts.beganWithOutage && !facts.isFromEarlierRun && !facts.hasCrashed
    },
    // `Dump failed` at 23:00 of each day.
    Row("fails-each-day", .current) { facts in !facts.hasCrashed && facts.failsEachDay },
    // An hourly error, with an ordinary line every five minutes.
    Row("rare", .background, when: \.isOccasional),

    // MARK: After a crash, the last run holds the reason

    // An exception that the run before survived, or an error a day before the crash.
    Row("not-of-crashed-run", .past) { facts in facts.hasCrashed && facts.isUnrelatedToCrash },
    // `Failed to listen on 0.0.0.0, continuing`, which every good start logs too.
    Row("also-in-working-run", .background) { facts in facts.hasCrashed && facts.wasSurvived },
    // `exec /app/entrypoint.sh: no such file or directory`, then exit status 1.
    Row("before-crash", .current, when: \.hasCrashed),

    // MARK: A start that only waits

    // `Waiting for postgres...` for a minute, and nothing listens on the published port.
    Row("never-started", .current) { facts in facts.startWait?.progress == .overdue },
    // A server's saved log ends with `Waiting for the cache...`, and the cache is ready.
    Row("ends-with-wait", .unconfirmed) { facts in facts.startWait?.progress == .doubtful },

    // MARK: Errors that interrupt no work of the stack

    // A stranger's login is refused every two minutes.
    Row("outside-client", .background, when: \.isAboutOutsideClient),
    // nginx misses the file of each path that a scanner guesses.
    Row("scanner", .background, when: \.symptom.isFromScanner),
    // A database logs each duplicate key that its client answers with 409.
    Row("routine", .background, when: \.isBackgroundError),
    // `ECONNREFUSED` while `docker compose stop` ends a server before its client.
    Row("during-shutdown", .background, when: \.isDuringShutdown),

    // MARK: Does the work succeed again?

    // A row of `RecoveryTable` holds.
    Row("work-succeeds-again", .over) { facts in facts.recovery == .recovered },
    // `"POST /items HTTP/1.1" 502` twice, among many successes.
    Row("few-requests", .background) { facts in
      facts.symptom.isRequests && !facts.symptom.isMixedRefusals && !facts.failsEnoughRequests
    },
    // A proxy has answered each of its three requests with 444.
    Row("only-refusals", .unconfirmed) { facts in
      facts.symptom.isMixedRefusals && facts.turnsAllAway && !facts.refusesMostRequests
    },
    // A 404 now and then, among many successes.
    Row("few-refusals", .background) { facts in
      facts.symptom.isMixedRefusals && !facts.refusesMostRequests
    },
    // `Bad magic header in tc log`, logged once.
    Row("stored-fault", .unconfirmed, when: \.isLastingFault),
    // `raft not part of stable configuration, aborting election`: no fault by itself.
    Row("stored-state", .minor, when: \.isLastingState),
    // `could not translate host name "postgres"`, then a restart, and nothing since.
    Row("not-retried", .awaitingRetry) { facts in facts.recovery == .untried },
    // `"POST /upload HTTP/1.1" 500` 15 times and no later success, and the errors beside them.
    Row("requests-fail", .current) { facts in facts.symptom.isRequests || facts.work == .requests },
    // A request logs an error and gets 200, and since then only other routes were requested.
    Row("only-other-work", .unconfirmed) { facts in !facts.goesOn && facts.hasOnlyOtherWorkSince },
    // `parse_ini_file(/app/.env): Failed to open stream` in the last request of a page, which gets 200.
    Row("request-not-repeated", .unconfirmed, when: \.hasOpenRequest),
    // A database refuses one login of the application, which has done no work since.
    Row("login-not-repeated", .unconfirmed) { facts in !facts.goesOn && facts.hasRefusedIdleClient
    },
    // Twenty refused connections, and since then only `memory usage 41 MB`.
    Row("only-other-lines", .unconfirmed, when: \.hasOnlyOtherLinesSince),
    // `Forbidden (Origin checking failed …)` at each login, while the pages are served.
    Row("known-warning-recurs", .unconfirmed) { facts in
      facts.isRecurringKnownWarning && (facts.isOutweighed || !facts.isSeriousSeries)
    },
    // `could not send anonymous usage statistics` every 6 s since the start, amid normal work.
    Row("outweighed-by-work", .background) { facts in facts.goesOn && facts.isOutweighed },
    // One error, and then a day of ordinary lines.
    Row("lapsed", .background) { facts in !facts.goesOn && facts.hasLapsed },

    // MARK: Nothing has succeeded since, so the error's weight decides

    // `database "ledger_prod" does not exist` 14 times.
    Row("repeats", .current, when: \.isSeriousSeries),
    // `fatal error: runtime: out of memory` at the end of the log.
    Row("cannot-go-on", .current, when: \.endsProgram),
    // A traceback, and since then only health checks.
    Row("no-work-since", .current, when: \.endsLastWork),
    // `etcdserver: alarm NOSPACE raised` at the end of the log.
    Row("error-at-end", .unconfirmed, when: \.isUnresolvedAtEnd),
    // `WARNING search failed: 'Index' object has no attribute 'find'`, and no response since.
    Row("warns-of-bug", .unconfirmed, when: \.isWarningOfBug),
    // One recent error of a running server: `cluster name from remote server conflicts`.
    Row("single", .minor) { facts in !facts.service.isExcerpt || !facts.mayBeFault },
    // `WeaviateGRPCUnavailableError` at the end of an excerpt, which somebody chose for a reason.
    Row("ends-excerpt", .current) { facts in
      let isToleratedByServer = facts.log.ready != nil && facts.symptom.isAboutPeer
      return facts.isNearEnd && !isToleratedByServer
    },
  ]

  /// Any other line of an excerpt: `A Default SECRET_KEY was detected`, well before its end.
  static let otherwise: SymptomRow = Row("in-excerpt", .unconfirmed) { _ in true }

  static func decision(for facts: SymptomFacts) -> SymptomDecision {
    let candidates = firstRows + (facts.strongEvidence == nil ? otherRows : strongRows)
    let row = candidates.first { row in row.holds(facts) } ?? otherwise
    guard case .status(let status) = row.result else {
      return SymptomDecision(
        status: facts.statusAfterRecovery, rule: row.name, proof: facts.recoveryProof)
    }
    return SymptomDecision(status: status, rule: row.name)
  }
}

extension SymptomTable.SymptomRow {
  fileprivate init(
    _ name: String, _ status: SymptomStatus, when holds: @escaping @Sendable (SymptomFacts) -> Bool
  ) {
    self.init(name, .status(status), when: holds)
  }
}
