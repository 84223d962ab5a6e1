import BuiltInPatterns
import Findings

/// One symptom of one service, with what decides whether it has ended and what it weighs.
struct SymptomFacts {
  let symptom: Symptom
  let service: ServiceTimeline
  let stack: StackActivity
  let hasCrashed: Bool
  /// The recovery of the failed requests that ended at the same time as this line.
  let requestsBeside: Recovery?
  /// Nil unless it is a series.
  let cadence: Cadence?
  /// The level by which it counts.
  let level: Symptom.Level
  /// Whether the request in which it last came went wrong, and has not succeeded since.
  private(set) var hasOpenRequest: Bool = false
  private(set) var work = Work.task
  /// Whether only its own work can end it, and no other request: a bug, a job, a login within the stack.
  private(set) var needsOwnRetry: Bool = false
  private(set) var end: SymptomDecision.End?

  private static let shellTools = BuiltInPatterns.words("failures/shell-tools").map { $0 + ": " }

  init(
    _ symptom: Symptom, of service: ServiceTimeline, in stack: StackActivity,
    requestsBeside: Recovery?
  ) {
    self.symptom = symptom
    self.service = service
    self.stack = stack
    self.requestsBeside = requestsBeside
    hasCrashed = stack.crashed.contains(service.name)
    cadence = Cadence(symptom)
    level = Self.level(of: symptom, in: service)
    hasOpenRequest = isLastRequestUnrepeated()
    work = interruptedWork()
    needsOwnRetry = isOfOwnWork()
    end = firstEnd()
  }

  /// A start script that cannot do without `chown` exits, and a server's 404 is judged as a request.
  private static func level(of symptom: Symptom, in service: ServiceTimeline) -> Symptom.Level {
    let isUp = service.isRunning && service.container?.probe != .failing
    let isNonfatalScriptError = isUp && shellTools.contains(where: symptom.text.hasPrefix)
    let isRefusedClient = service.log.signsOfLife.isEmpty && !service.isServer && symptom.hasLevel
    let isPlainRefusal =
      symptom.concernsRefusedRequest && symptom.failureClass == nil && !isRefusedClient
    return isNonfatalScriptError || isPlainRefusal ? .note : symptom.level
  }

  var log: ServiceTimeline.Log { service.log }
  var runs: ServiceRuns { ServiceRuns(service, at: stack.now) }

  var isError: Bool { level >= .error }
  var isFatal: Bool { service.mayDie(of: symptom) }

  /// Whether a run has begun since; a ready line of the same run is none.
  var isRestartedSince: Bool { isFromEarlierRun || isBeforeReady && !precedesOwnReadyLine }

  var isStored: Bool {
    symptom.persistence == .state ? !isFromEarlierRun : symptom.persistence == .stored
  }

  /// Whether it holds although it is not logged again: damage, or a notice about the whole run.
  var isLastingState: Bool {
    if isStored { return !goesOn && !isFatalAtEnd }
    guard isBeforeReady, !isFromEarlierRun, !isReplacedByNewError else { return false }
    let isNotice = level == .warning && cadence == nil && !symptom.isAboutPeer
    return isNotice || symptom.persistence == .run
  }

  /// Whether it holds although it is not logged again, and the service may be useless with it.
  var isLastingFault: Bool {
    guard isStored else { return isIncompleteStart }
    let hasNeverStarted = isError && service.isExcerpt && log.ready == nil
    return isLastingState && (symptom.isKnownFault || hasNeverStarted)
  }

  /// Whether it may be what somebody chose an excerpt for; a harmless line or an old unknown one is not.
  var mayBeFault: Bool {
    let mayPreventStart = level == .warning && symptom.isKnown && !service.hasServed
    guard !symptom.isRoutine, isError || mayPreventStart else { return false }
    let isLast = isNearEnd && (!symptom.isOnlyWorded || successesSince == 0)
    let isKnown = symptom.isKnown && (symptom.hasLevel || isError)
    let isStartupFailure = isError && !symptom.isOnlyWorded && log.ready == nil
    return isLast || isKnown || isStartupFailure
  }

  /// The wait of the service's start, if this line announces it or is the output of its loop.
  var startWait: StartWait? {
    guard let wait = stack.startWaits[service.name], symptom.last.record >= wait.first.record else {
      return nil
    }
    let isLoopOutput = symptom.isSeries && recordsSince < HealthPolicy.lastRecords
    return isLoopOutput || wait.text.contains(symptom.text) ? wait : nil
  }

  /// Whether it rejects a line of the user's files, and no request has been served since.
  var isOpenSettingError: Bool {
    guard symptom.rejectsSetting, successesSince == 0 else { return false }
    let isFresh = secondsSince ?? 0 < HealthPolicy.freshTime && service.container?.probe != .passing
    return isFresh || service.symptoms.contains(where: \.isRequests)
  }

  func seconds(from start: Timestamp?, to end: Timestamp?) -> Double? {
    start.flatMap { start in end?.seconds(since: start) }
  }

  /// The seconds from the last occurrence to a time; nil if either is unknown.
  func seconds(until time: Timestamp?) -> Double? { seconds(from: symptom.last.time, to: time) }
}
