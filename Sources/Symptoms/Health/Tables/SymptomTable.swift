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
    /// It has ended: `startup` if it came only while the service started, else `past`.
    case over
  }

  typealias SymptomRow = Row<SymptomFacts, Outcome>

  static let healthCheckRule: String = "own-health-check"

  static let rows: [SymptomRow] = [
    // `--ignore postgres/auth-failed` names it.
    Row("ignored", .ignored) { $0.symptom.isIgnored },
    // Since an edit, nginx warns that it buffers a body, and serves the request.
    Row("served-despite-change", .background) { $0.symptom.isNewComplaint && $0.isServedAgain },
    // Since an edit, a request that got 200 gets only 404.
    Row("unlike-good-state", .current) { $0.symptom.kind == .departure },
    // `server process (PID 51) was terminated by signal 9`, then PostgreSQL's ready line.
    Row("ended-by-rule", .past) { $0.symptom.isEnded && !$0.isStillComing },
    // `Parse error in /conf/web.xml at line 7`; the server starts without that part.
    Row("rejects-setting", .current) { $0.symptom.rejectsSetting && $0.isWithoutSuccessSince },
    // `FATAL: role "root" does not exist` at each health check of a running PostgreSQL.
    Row(healthCheckRule, .background) { $0.isCausedByHealthCheck },
    // `the tariff table is not loaded` comes with each 500 of the proxy, among many ordinary lines.
    Row("began-with-outage", .current) {
      $0.beganWithOutage && !$0.isOfEarlierRun && !$0.hasCrashed
    },
    // `Dump failed` at 23:00 of each day.
    Row("fails-each-day", .current) { !$0.hasCrashed && $0.failsEachDay },
    // An hourly error, with an ordinary line every five minutes.
    Row("rare", .background) { $0.isOccasional },
    // A stranger's login is refused every two minutes.
    Row("outside-client", .background) { !$0.hasCrashed && $0.isAboutOutsideClient },

    // MARK: After a crash, the last run holds the reason

    // An exception that the run before survived, or an error a day before the crash.
    Row("not-of-crashed-run", .past) { $0.hasCrashed && $0.isUnrelatedToCrash },
    // `WARNING No module named 'azure'`, then exit status 137: a kill comes from outside.
    Row("warning-before-kill", .background) { $0.hasCrashed && $0.isWarningBeforeKill },
    // `Failed to listen on 0.0.0.0, continuing`, which every good start logs too.
    Row("also-in-working-run", .background) { $0.hasCrashed && $0.isAlsoOfWorkingRun },
    // `exec /app/entrypoint.sh: no such file or directory`, then exit status 1.
    Row("before-crash", .current) { $0.hasCrashed || $0.hasComeBackAsAnother },

    // `ECONNREFUSED` while `docker compose stop` ends a server before its client.
    Row("during-shutdown", .background) { $0.isOfShutdown },
    // `No space left on device` for twenty minutes, and then five hours of good orders.
    Row("work-succeeds-again", .over) { $0.isEndedByWork || $0.isGatewayBack },
    // `failed to query leader` during a rolling restart; the clients have been served since.
    Row("start-then-served", .over) { $0.isOfFinishedStart },

    // MARK: Requests that have not succeeded since they failed

    // Each `POST /login` gets 403 or 500, while the page of its form is served.
    Row("route-refused", .current) { $0.isOpenRoute && !$0.isBeforeLastStart },
    // The proxy was restarted since, and nobody has sent the form again.
    Row("route-not-retried", .awaitingRetry) { $0.isOpenRoute },
    // `"POST /items HTTP/1.1" 502` twice, among many successes.
    Row("few-requests", .background) { $0.isRequests && !$0.failsEnoughRequests },
    // A proxy returns 502 in its first seconds, then serves other requests.
    Row("requests-stopped", .over) { $0.isRequests && $0.areRequestsOver && !$0.isOpenServerError },
    // `curl: (22) … error: 500` without times, while the replaced server logs only 200.
    Row("servers-succeed", .past) { $0.isContradictedByServers },
    // Three requests failed, the database was restarted, and no request has come since.
    Row("requests-not-retried", .awaitingRetry) { $0.isRequests && $0.isBeforeRestart },
    // `"POST /upload HTTP/1.1" 500` 15 times, and no later success.
    Row("requests-fail", .current) { $0.isRequests },

    // MARK: Faults in stored data, which outlast their lines and their runs

    // `pre-vote campaign failed` 35 times, until the stopped nodes were started.
    Row("stored-and-repaired", .past) { $0.isStored && $0.hasStopped && $0.isShownRepaired },
    // `Bad magic header in tc log`, logged once.
    Row("stored-fault", .unconfirmed) {
      $0.isStoredAndSilent && ($0.symptom.isKnownFault || $0.isErrorWithoutSignOfWork)
    },
    // `raft not part of stable configuration, aborting election`: no fault by itself.
    Row("stored-state", .minor) { $0.isStoredAndSilent },

    // MARK: Lines that a later event may have ended

    // gunicorn logs `Listening at` before each `Worker failed to boot`.
    Row("only-banner-since", .awaitingRetry) { $0.isBeforeMereBanner || $0.isBeforeMereRestart },
    // A job raised a `TypeError`; since a restart, only pages have been served.
    Row("restart-then-other-work", .awaitingRetry) { $0.isBeforeLastStart && $0.isBeforeOtherWork },
    // `localhost:27017` refuses the connection, and the application starts all the same.
    Row("started-without-peer", .unconfirmed) { $0.hasStartedWithoutPeer },
    // `*** FATAL CONFIG FILE ERROR`, but the present run of Redis is ready.
    Row("earlier-run", .past) {
      $0.isOfEarlierRun && $0.hasWorkedInThisRun || $0.isReplacedByNewError
        || $0.isAboutEarlierRunOfClient
    },
    // `Uvicorn running on http://127.0.0.1:8000` in an excerpt.
    Row("listens-on-loopback", .unconfirmed) { $0.isAboutListener && !$0.isEstablished },
    // `Failed to create init file indicator: Permission denied`, then the ready line.
    Row("holds-for-this-run", .minor) { $0.isBeforeReady && ($0.lastsForRun || $0.isNotice) },
    // `connection to server at "db" … failed: Connection refused`, until the client is ready.
    Row("before-ready", .over) { $0.isBeforeReady },
    // `accept4() failed (24: Too many open files)` beside requests that fail.
    Row("with-failing-requests", .current) { $0.requestsBeside == .current },
    // `connect() failed (111: Connection refused)`, the upstream's restart, then successes
    // or ordinary work.
    Row("served-since-restart", .past) { $0.isServedSinceRestart || $0.hasWorkedSinceServerReady },
    // Six errors about a provider's 500, and then the import that retries them ends with status 0.
    Row("job-completed-since", .past) { $0.isBeforeCompletedJob },
    // A job raises a `TypeError`, and since then only pages are served.
    Row("only-other-work", .unconfirmed) { !$0.goesOn && $0.isBeforeOtherWork },
    // `relation "items" does not exist` 41 times, and none since the repair.
    Row("stopped", .over) { $0.hasStopped && $0.isShownOver },
    // Two refusals in a client's first seconds, then a minute of ordinary work.
    Row("start-then-work", .startup) { $0.isPassingPeerError && $0.isOfStart && $0.hasWorkedOn },
    // Two refusals while the upstream restarts; the requests after them fail for another reason.
    Row("outlasted", .past) { $0.isPassingPeerError && $0.isOutlasted },
    // Logs alone: `The specified bucket does not exist`, then `uploaded …` until the log ends.
    Row("then-work", .over) {
      $0.isBeforeOwnWork && ($0.cadence != nil || $0.isKnown && !$0.symptom.isException)
    },
    // Logs alone: refused logins end the database's log; its client was restarted and serves.
    Row("then-stack-works", .over) { $0.isBeforeWorkOfStack },
    // `ERROR 404 GET /login`: the symptom of the requests tells whether that matters.
    Row("refused-request", .minor) { $0.symptom.isOfRefusal && !$0.isKnown },
    // `chown: /etc/app.conf: Read-only file system`, and the container runs.
    Row("script-went-on", .minor) { $0.isOfScriptThatWentOn },
    // `could not translate host name "postgres"`, then a restart, and nothing since.
    Row("not-retried", .awaitingRetry) { $0.awaitsRetry },

    // MARK: Faults that go on

    // supervisord's `entered FATAL state`, after which the program stays down.
    Row("gave-up", .current) { $0.symptom.kind == .gaveUp && !$0.isFarBack },
    // `could not send anonymous usage statistics` every 6 s since the start, amid normal work.
    Row("outweighed-by-work", .background) { $0.goesOn && $0.isOutweighed },
    // `database "ledger_prod" does not exist` 14 times.
    Row("repeats", .current) { $0.goesOn && $0.isSeriousSeries },

    // MARK: Single lines

    // Logs alone: one unknown error or exception, then ordinary work until the log ends.
    Row("once-then-work", .background) { $0.isBeforeOwnWork || $0.isOutlivedByStack },
    // `curl: (7) Failed to connect to web port 80`, before `web` got ready.
    Row("before-peer-ready", .startup) { $0.isBeforePeerReady && $0.hasGoneOn },
    // `fatal error: runtime: out of memory` at the end of the log.
    Row("cannot-go-on", .current) { $0.endsProgram },
    // `'serve /data' is not a sub-command` is all that a program says.
    Row("last-line-of-start", .current) { $0.isLastLineOfStart },
    // A traceback, and since then only health checks.
    Row("no-work-since", .current) { $0.endsLastWork },
    // `etcdserver: alarm NOSPACE raised` at the end of the log.
    Row("error-at-end", .unconfirmed) { $0.isUnresolvedAtEnd },
    // `login failed for user anna: invalid password`, then normal work.
    Row("followed-by-work", .background) { $0.isLeftBehind },
    // One recent error of a running server: `cluster name from remote server conflicts`.
    Row("single", .minor) { $0.isEstablished || $0.isWeak || $0.isMereWarning },
    // `WeaviateGRPCUnavailableError` at the end of an excerpt, which somebody chose for a reason.
    Row("ends-excerpt", .current) { $0.isNearEnd && !$0.isToleratedByServer },
  ]

  /// Any other line of an excerpt: `A Default SECRET_KEY was detected`, well before its end.
  static let otherwise: SymptomRow = Row("in-excerpt", .unconfirmed) { _ in true }

  static func decision(for facts: SymptomFacts) -> SymptomDecision {
    let row = rows.first { $0.holds(facts) } ?? otherwise
    guard case .status(let status) = row.result else {
      return SymptomDecision(status: facts.isOfStart ? .startup : .past, rule: row.name)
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
