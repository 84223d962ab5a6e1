/// What a symptom means at the end of the evidence.
package enum SymptomStatus: String, Sendable, CaseIterable {
  /// It continues; only this status makes a service fail.
  case current
  /// Nothing shows that it is over, and nothing shows that it goes on.
  case unconfirmed
  /// It has not come since something was restarted, and nobody has tried again.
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
enum SymptomTable {
  static let rows: [Row<SymptomFacts, SymptomStatus>] = [
    Row("ignored", .ignored) { $0.symptom.isIgnored },
    Row("ended-by-rule", .past) { $0.symptom.isEnded && !$0.isStillComing },
    Row("now-and-then", .background) { $0.isOccasional },
    Row("stranger", .background) { $0.isAboutExternalClient && !$0.hasCrashed },

    // The program has crashed, so its last run holds the reason.
    Row("long-before-crash", .past) { $0.hasCrashed && $0.isFarBack && !$0.isStored },
    Row("before-crash", .current) { $0.hasCrashed },

    // Requests. Only a success of the same request ends them; the log adapter leaves those out.
    Row("few-requests", .background) { $0.isRequests && !$0.failsEnoughRequests },
    Row("requests-at-start", .startup) { $0.isRequests && $0.isOfStart && $0.isFollowedByWork },
    Row("requests-moved-on", .past) { $0.isRequests && $0.hasStopped && $0.hasMovedOn },
    Row("requests-not-retried", .awaitingRetry) { $0.isRequests && $0.isBeforeRestart },
    Row("requests-fail", .current) { $0.isRequests },

    // Lines that a later event may have ended.
    Row("stored-and-repaired", .past) { $0.isStored && $0.hasStopped && $0.isShownRepaired },
    Row("stored-fault", .unconfirmed) {
      $0.isStoredAndSilent && ($0.symptom.isKnownFault || $0.isErrorWithoutSignOfWork)
    },
    Row("stored", .minor) { $0.isStoredAndSilent },
    Row("earlier-run", .past) { $0.isOfEarlierRun && $0.hasWorkedInThisRun },
    Row("not-seen-since-restart", .awaitingRetry) { $0.isOfEarlierRun && $0.isError },
    Row("listens-on-loopback", .unconfirmed) { $0.isAboutListener && !$0.isEstablished },
    Row("notice-of-this-run", .minor) { $0.isBeforeReady && ($0.lastsForRun || $0.isNotice) },
    Row("before-ready", .startup) { $0.isBeforeReady && $0.isOfStart },
    Row("ready-since", .past) { $0.isBeforeReady },
    Row("with-failing-requests", .current) { $0.requestsBeside == .current },
    Row("with-requests-not-retried", .awaitingRetry) { $0.requestsBeside == .awaitingRetry },
    Row("served-since-restart", .past) { $0.isServedSinceRestart },
    Row("leads-to-last-error", .unconfirmed) { $0.hasStopped && $0.precedesEndOfExcerpt },
    Row("stopped-at-start", .startup) { $0.hasStopped && $0.isShownOver && $0.isOfStart },
    Row("stopped", .past) { $0.hasStopped && $0.isShownOver },
    Row("stopped-at-restart", .awaitingRetry) { $0.hasStopped && $0.followsRestart && $0.isError },
    Row("silent-since", .unconfirmed) {
      $0.hasStopped && $0.isError && $0.isInLogTail && !$0.symptom.isRoutine
    },

    // Series that go on.
    Row("gave-up", .current) { $0.symptom.kind == .gaveUp && !$0.isFarBack },
    Row("turns-client-away", .background) { $0.goesOn && $0.isRoutineRefusal },
    Row("all-along", .background) { $0.goesOn && $0.isAllAlong && $0.isOutweighedByWork },
    Row("among-successes", .background) { $0.goesOn && $0.isOutweighedBySuccesses },
    Row("dominates", .current) { $0.goesOn && $0.dominates && ($0.isError || $0.isKnownWarning) },
    Row("repeats", .current) { $0.goesOn && $0.isError && !$0.symptom.isRoutine },

    // Single lines.
    Row("peer-came-up", .startup) { $0.isBeforePeerReady && $0.hasGoneOn },
    Row("client-replaced", .past) { $0.isAboutUnknownClient && $0.isBeforeRestartByHand },
    Row("twice-at-the-end", .unconfirmed) { $0.endsLogTwice },
    Row("routine-ends-excerpt", .unconfirmed) { $0.symptom.isRoutine && $0.isErrorAtEndOfExcerpt },
    Row("routine", .minor) { $0.symptom.isRoutine },
    Row("peer-may-be-up", .unconfirmed) { $0.isBeforePeerReady && $0.isError },
    Row("restarted-since", .awaitingRetry) { $0.isStuck && $0.isBeforeRestartByHand },
    Row("fatal-last-words", .current) { $0.isFatalAtEnd },
    Row("stuck-at-start", .current) { $0.isStuck },
    Row("lasting", .unconfirmed) { $0.isError && $0.lastsForRun && $0.isInLogTail },
    Row("worked-on", .background) {
      $0.isEstablished && ($0.isFollowedByWork || $0.isFarBack) && !$0.lastsForRun
    },
    Row("single", .minor) { $0.isEstablished },

    // Single lines of an excerpt: somebody cut it out because something is wrong.
    Row("far-back", .past) { $0.isFarBack && $0.isFollowedByWork && !$0.isKnown },
    Row("note", .minor) { $0.symptom.level == .note || $0.isUnknownLineOfServer },
    Row("ends-excerpt", .current) { $0.isNearEnd && !$0.isToleratedByServer },
  ]

  static let otherwise = Row<SymptomFacts, SymptomStatus>("in-excerpt", .unconfirmed) { _ in true }

  static func row(for facts: SymptomFacts) -> Row<SymptomFacts, SymptomStatus> {
    rows.first { $0.holds(facts) } ?? otherwise
  }
}
