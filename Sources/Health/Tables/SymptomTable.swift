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
  static let rows: [Row<SymptomFacts, SymptomStatus>] = [
    // `--ignore postgres/auth-failed` names it.
    Row("ignored", .ignored) { $0.symptom.isIgnored },
    // `server process (PID 51) was terminated by signal 9`, then PostgreSQL's ready line.
    Row("ended-by-rule", .past) { $0.symptom.isEnded && !$0.isStillComing },
    // An hourly error, with an ordinary line every five minutes.
    Row("now-and-then", .background) { $0.isOccasional },
    // `password authentication failed for user "report"` every two minutes.
    Row("stranger", .background) { $0.isAboutExternalClient && !$0.hasCrashed },

    // MARK: After a crash, the last run holds the reason

    // An exception that the run before survived, or an error a day before the crash.
    Row("not-of-crashed-run", .past) { $0.hasCrashed && $0.isUnrelatedToCrash },
    // `Failed to listen on 0.0.0.0, continuing`, which every good start logs too.
    Row("also-in-working-run", .background) { $0.hasCrashed && $0.isAlsoOfWorkingRun },
    // `exec /app/entrypoint.sh: no such file or directory`, then exit status 1.
    Row("before-crash", .current) { $0.hasCrashed },
    // An init script ended the first run, and the second run lacks the script's table.
    Row("came-back", .current) { $0.hasComeBackAsAnother },
    // A refused login, from before the client was recreated or began its crashed run.
    Row("earlier-run-of-client", .past) { $0.isAboutEarlierRunOfClient },

    // MARK: Requests that have not succeeded since they failed

    // `"POST /items HTTP/1.1" 502`, only twice.
    Row("few-requests", .background) { $0.isRequests && !$0.failsEnoughRequests },
    // A proxy returns 502 in its first seconds, then serves other requests.
    Row("requests-at-start", .startup) { $0.isRequests && $0.isOfStart && $0.isFollowedByWork },
    // `curl: (22) The requested URL returned error: 500` 38 times, until a restart.
    Row("requests-moved-on", .past) { $0.isRequests && $0.hasStopped && $0.hasMovedOn },
    // Three requests failed, the database was restarted, and no request has come since.
    Row("requests-not-retried", .awaitingRetry) { $0.isRequests && $0.isBeforeRestart },
    // `"POST /upload HTTP/1.1" 500` 15 times, and no later success.
    Row("requests-fail", .current) { $0.isRequests },

    // MARK: Lines that a later event may have ended

    // `pre-vote campaign failed` 35 times, until the stopped nodes were started.
    Row("stored-and-repaired", .past) { $0.isStored && $0.hasStopped && $0.isShownRepaired },
    // `Bad magic header in tc log`, logged once.
    Row("stored-fault", .unconfirmed) {
      $0.isStoredAndSilent && ($0.symptom.isKnownFault || $0.isErrorWithoutSignOfWork)
    },
    // `raft not part of stable configuration, aborting election`: no fault by itself.
    Row("stored", .minor) { $0.isStoredAndSilent },
    // `*** FATAL CONFIG FILE ERROR`, but the current run of Redis is ready.
    Row("earlier-run", .past) { $0.isOfEarlierRun && $0.hasWorkedInThisRun },
    // `could not translate host name "postgres"`, from the run before the current one.
    Row("not-seen-since-restart", .awaitingRetry) { $0.isOfEarlierRun && $0.isError },
    // `Uvicorn running on http://127.0.0.1:8000` in an excerpt.
    Row("listens-on-loopback", .unconfirmed) { $0.isAboutListener && !$0.isEstablished },
    // `Failed to create init file indicator: Permission denied`, then the ready line.
    Row("notice-of-this-run", .minor) { $0.isBeforeReady && ($0.lastsForRun || $0.isNotice) },
    // `connection to server at "db" … failed: Connection refused`, until the client is ready.
    Row("before-ready", .startup) { $0.isBeforeReady && $0.isOfStart },
    // `ORM engine initialization attempt #1/10 failed` for a while, then the ready line.
    Row("ready-since", .past) { $0.isBeforeReady },
    // `accept4() failed (24: Too many open files)` beside requests that fail.
    Row("with-failing-requests", .current) { $0.requestsBeside == .current },
    // The same, with a restart and no request since.
    Row("with-requests-not-retried", .awaitingRetry) { $0.requestsBeside == .awaitingRetry },
    // `connect() failed (111: Connection refused)`, the upstream's restart, then successes.
    Row("served-since-restart", .past) { $0.isServedSinceRestart },
    // Retries that stop shortly before the error with which an excerpt ends.
    Row("leads-to-last-error", .unconfirmed) { $0.hasStopped && $0.precedesEndOfExcerpt },
    // `database not ready, retrying` three times in the first seconds.
    Row("stopped-at-start", .startup) { $0.hasStopped && $0.isShownOver && $0.isOfStart },
    // `relation "items" does not exist` 41 times, and none since the repair.
    Row("stopped", .past) { $0.hasStopped && $0.isShownOver },
    // `Connection attempt from node rabbit@mq2 rejected` five times, until a node got ready.
    Row("stopped-at-restart", .awaitingRetry) { $0.hasStopped && $0.followsRestart && $0.isError },
    // `write into commit log` fails six times on a full disk, and then the writes stop.
    Row("silent-since", .unconfirmed) {
      $0.hasStopped && $0.isError && $0.isInLogTail && !$0.symptom.isRoutine
    },

    // MARK: Series that go on

    // supervisord's `entered FATAL state`.
    Row("gave-up", .current) { $0.symptom.kind == .gaveUp && !$0.isFarBack },
    // `FATAL: role "root" does not exist` at each health check of a running PostgreSQL.
    Row("turns-client-away", .background) { $0.goesOn && $0.isRoutineRefusal },
    // `could not send anonymous usage statistics` every 6 s since the start, amid normal work.
    Row("all-along", .background) { $0.goesOn && $0.isAllAlong && $0.isOutweighedByWork },
    // An error every 6 s, with a successful request each second.
    Row("among-successes", .background) { $0.goesOn && $0.isOutweighedBySuccesses },
    // `database "ledger_prod" does not exist` 14 times, and little else.
    Row("dominates", .current) { $0.goesOn && $0.dominates && ($0.isError || $0.isKnownWarning) },
    // `PLAIN login refused: user 'guest'` eight times, between ordinary lines.
    Row("repeats", .current) { $0.goesOn && $0.isError && !$0.symptom.isRoutine },

    // MARK: Single lines

    // `curl: (7) Failed to connect to web port 80`, before `web` got ready.
    Row("peer-came-up", .startup) { $0.isBeforePeerReady && $0.hasGoneOn },
    // A running service ends its log with an error and its retry.
    Row("twice-at-the-end", .unconfirmed) { $0.endsLogTwice },
    // `nc: bad address 'mysql:3306'` at the end of an excerpt.
    Row("routine-ends-excerpt", .unconfirmed) { $0.symptom.isRoutine && $0.isErrorAtEndOfExcerpt },
    // `unexpected error: context canceled`, which a rule marks as harmless.
    Row("routine", .minor) { $0.symptom.isRoutine },
    // `broker: ConnectionRefusedError(111, …)`; the broker got ready, the client logs no more.
    Row("peer-may-be-up", .unconfirmed) { $0.isBeforePeerReady && $0.isError },
    // A client ends its log with `too many clients already`; the server was restarted since.
    Row("restarted-since", .awaitingRetry) { $0.isStuck && $0.isBeforeRestartByHand },
    // `fatal error: runtime: out of memory` at the end of the log.
    Row("fatal-last-words", .current) { $0.isFatalAtEnd },
    // `initdb: directory … exists but is not empty`, and no ready line.
    Row("stuck-at-start", .current) { $0.isStuck },
    // `etcdserver: alarm NOSPACE raised` at the end of the log.
    Row("lasting", .unconfirmed) { $0.isError && $0.lastsForRun && $0.isInLogTail },
    // `login failed for user anna: invalid password`, then normal work.
    Row("worked-on", .background) {
      $0.isEstablished && ($0.isFollowedByWork || $0.isFarBack) && !$0.lastsForRun
    },
    // One recent error of a running server: `cluster name from remote server conflicts`.
    Row("single", .minor) { $0.isEstablished },

    // MARK: Single lines of an excerpt, which somebody chose because something is wrong

    // An unknown error, followed by a hundred ordinary records without timestamps.
    Row("far-back", .past) { $0.isFarBack && $0.isFollowedByWork && !$0.isKnown },
    // `child 7 said into stderr: "Stack trace:"`, an unknown warning of a ready server.
    Row("note", .minor) { $0.symptom.level == .note || $0.isUnknownLineOfServer },
    // `weaviate.exceptions.WeaviateGRPCUnavailableError` among the last lines.
    Row("ends-excerpt", .current) { $0.isNearEnd && !$0.isToleratedByServer },
  ]

  /// Any other line of an excerpt: `A Default SECRET_KEY was detected`, well before its end.
  static let otherwise = Row<SymptomFacts, SymptomStatus>("in-excerpt", .unconfirmed) { _ in true }

  static func row(for facts: SymptomFacts) -> Row<SymptomFacts, SymptomStatus> {
    rows.first { $0.holds(facts) } ?? otherwise
  }
}
