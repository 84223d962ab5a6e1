import BuiltInPatterns
import Findings

/// The conditions of the symptom table, for one symptom of one service.
struct SymptomFacts {
  let symptom: Symptom
  let service: ServiceTimeline
  let stack: StackActivity
  let hasCrashed: Bool
  /// The status of the failing requests that ended at the same time as this line.
  var requestsBeside: SymptomStatus?
  let cadence: Cadence?

  private static let shellTools = BuiltInPatterns.words("failures/shell-tools").map { $0 + ": " }

  init(_ symptom: Symptom, of service: ServiceTimeline, in stack: StackActivity, hasCrashed: Bool) {
    self.symptom = symptom
    self.service = service
    self.stack = stack
    self.hasCrashed = hasCrashed
    cadence = Cadence(symptom)
  }

  var log: ServiceTimeline.Log { service.log }
  var runs: ServiceRuns { ServiceRuns(service, at: stack.now) }

  var isError: Bool { symptom.level >= .error }
  var isFatal: Bool { service.mayDie(of: symptom) }
  var isKnown: Bool { symptom.failureClass != nil }
  var isRequests: Bool { symptom.kind == .failedRequests || symptom.kind == .refusedRequests }
  var isStored: Bool {
    symptom.persistence == .stored || symptom.persistence == .state && !isOfEarlierRun
  }
  var lastsForRun: Bool { symptom.persistence == .run }

  var isAboutListener: Bool { symptom.failureClass == .listensElsewhere }
  var isErrorWithoutSignOfWork: Bool { isError && !isEstablished && log.ready == nil }
  var isStoredAndSilent: Bool { isStored && !goesOn && !isFatalAtEnd }

  /// Whether it shows no fault even in an excerpt: a harmless line, or an old unknown one.
  var isWeak: Bool {
    if symptom.isRoutine || symptom.level == .note { return true }
    if symptom.isOnlyWorded { return !isNearEnd || successesSince > 0 }
    return !isKnown && !isNearEnd && log.ready != nil
  }

  /// Whether a tool such as `chown` wrote it; a start script that cannot go on without that exits.
  var isOfScriptThatWentOn: Bool {
    service.isRunning && service.container?.probe != .failing
      && Self.shellTools.contains(where: symptom.text.hasPrefix)
  }

  /// Whether it is a warning, unless a rule knows it as a reason why a program never gets ready.
  var isMereWarning: Bool {
    let mayBeReason = isKnown && (symptom.hasLevel || isNearEnd)
    return symptom.level == .warning && (service.hasServed || !mayBeReason)
  }

  /// Whether it is about a rejected client, in a service that calls no other.
  var isAboutUnknownClient: Bool {
    symptom.isAboutClient && service.dependencies.isEmpty && symptom.mentions.isEmpty
  }

  /// Whether it is a single warning about the whole run: `Memory overcommit must be enabled`.
  var isNotice: Bool { symptom.level == .warning && cadence == nil && !symptom.isAboutPeer }

  /// Whether the log is that of a running service, not an excerpt.
  var isEstablished: Bool { service.isRunning || hasRunForLong }

  var hasRunForLong: Bool {
    (log.ready != nil || log.end.record >= HealthPolicy.manyRecords)
      && seconds(from: log.start, to: log.end.time) ?? 0 >= HealthPolicy.longTime
  }

  func seconds(from start: Timestamp?, to end: Timestamp?) -> Double? {
    start.flatMap { end?.seconds(since: $0) }
  }
}
