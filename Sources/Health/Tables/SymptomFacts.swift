import Findings

/// The conditions of the symptom table, for one symptom of one service.
struct SymptomFacts {
  let symptom: Symptom
  let service: ServiceTimeline
  let stack: StackActivity
  let hasCrashed: Bool
  /// The status of the failing requests that ended at the same time as this line.
  var requestsBeside: SymptomStatus?
  private let cadence: Cadence?

  init(_ symptom: Symptom, of service: ServiceTimeline, in stack: StackActivity, hasCrashed: Bool) {
    self.symptom = symptom
    self.service = service
    self.stack = stack
    self.hasCrashed = hasCrashed
    cadence = Cadence(symptom)
  }

  private var log: ServiceTimeline.Log { service.log }

  // MARK: What it is

  var isError: Bool { symptom.level >= .error }
  var isKnown: Bool { symptom.failureClass != nil }
  var isKnownWarning: Bool { symptom.level == .warning && isKnown }
  var isRequests: Bool { symptom.kind == .failedRequests || symptom.kind == .refusedRequests }
  var isStored: Bool {
    symptom.persistence == .stored || symptom.persistence == .state && !isOfEarlierRun
  }
  var lastsForRun: Bool { symptom.persistence == .run }

  var isAboutListener: Bool { symptom.failureClass == .listensElsewhere }
  var isUnknownLineOfServer: Bool { !isKnown && log.ready != nil && !(isError && isNearEnd) }
  var isErrorWithoutSignOfWork: Bool { isError && !isEstablished && log.ready == nil }
  var isStoredAndSilent: Bool { isStored && !goesOn && !isFatalAtEnd }

  /// A service that calls no other one is the server in a line about a refused client.
  var isAboutUnknownClient: Bool {
    symptom.isAboutClient && service.dependencies.isEmpty && symptom.mentions.isEmpty
  }

  /// A single warning of the start describes the whole run: `overcommit_memory is set to 0`.
  var isNotice: Bool { symptom.level == .warning && cadence == nil && !symptom.isAboutPeer }

  /// Whether the log is that of a service at work, and no excerpt that may have been cut anywhere.
  var isEstablished: Bool { service.isRunning || hasRunForLong }

  private var hasRunForLong: Bool {
    (log.ready != nil || log.end.record >= HealthPolicy.manyRecords)
      && seconds(from: log.start, to: log.end.time) ?? 0 >= HealthPolicy.longTime
  }

  // MARK: Where it stands

  private var recordsSince: Int { log.end.record - symptom.last.record }

  /// The engine's clock goes on while a running container is silent. Any other log ends where it ends.
  private var secondsSince: Double? {
    let now = service.isRunning ? [stack.now, log.end.time].compactMap { $0 }.max() : log.end.time
    return seconds(from: symptom.last.time, to: now)
  }

  var isAmongLastWords: Bool { recordsSince < HealthPolicy.lastRecords }

  var isFatalAtEnd: Bool {
    symptom.level == .fatal && isAmongLastWords && service.container?.probe != .passing
  }

  /// An error and its retry are the last that the service wrote, and nothing has worked since.
  var endsLogTwice: Bool {
    isError && symptom.count > 1 && recordsSince <= 1 && isEstablished && !isAnsweredElsewhere
      && !isRare
      && (symptom.isAboutPeer || !symptom.isRoutine && !symptom.isAboutClient)
      && secondsSince ?? 0 < HealthPolicy.longTime
  }

  var hasGoneOn: Bool {
    service.isRunning
      || service.ordinaryRecords(after: symptom.last.record) >= HealthPolicy.minRepeats
  }

  var isNearEnd: Bool {
    let quarter = min(log.end.record, HealthPolicy.manyRecords) / 4
    return recordsSince < max(isError ? HealthPolicy.longSeries : HealthPolicy.lastRecords, quarter)
  }

  /// Whether the program went on for long after the last occurrence.
  var isFarBack: Bool {
    let isFar = recordsSince >= HealthPolicy.manyRecords
    guard let age = log.end.seconds(since: symptom.last) else { return isFar }
    return age >= (isFar ? HealthPolicy.shutdownPeriod : HealthPolicy.longTime)
  }

  /// A program that gets ready and dies in turns has not got over its error by the last ready line.
  var isBeforeReady: Bool {
    guard let ready = log.ready, ready.record > symptom.last.record else { return false }
    let diesEachRun =
      symptom.level == .fatal && symptom.count > 1 && log.starts > symptom.count
      && recordsSince < (symptom.last.record - symptom.first.record) / (symptom.count - 1)
    return !diesEachRun || service.isRunning
  }

  /// Whether all occurrences came soon after the present run began, or else the log.
  var isOfStart: Bool {
    guard let last = symptom.last.time else {
      return symptom.first.record < HealthPolicy.manyRecords
    }
    let start = service.container?.started ?? log.start
    guard let first = seconds(from: start, to: symptom.first.time) else { return false }
    return first > -HealthPolicy.sameEvent
      && seconds(from: start, to: last) ?? 0 < HealthPolicy.startPeriod
  }

  /// The engine dates a start when the program may have written its first lines already.
  var isOfEarlierRun: Bool {
    seconds(from: symptom.last.time, to: service.container?.started) ?? 0 > HealthPolicy.sameAttempt
      && service.isRunning && !goesOnAcrossRuns
  }

  /// A restart by the policy repairs nothing, so the series must fall silent like any other.
  private var goesOnAcrossRuns: Bool { service.container?.restarts != 0 && goesOn }

  /// What stopped an earlier start would have stopped this one at once.
  var hasWorkedInThisRun: Bool {
    isStuck || isBeforeReady || service.container?.probe == .passing || isFollowedByWork
      || hasStopped && isShownOver
  }

  /// Whether a program that never got ready ends its log with this error.
  var isStuck: Bool {
    guard isError, isAmongLastWords, log.ready == nil, log.successes.isEmpty,
      service.container?.probe != .passing,
      symptom.first.record < HealthPolicy.manyRecords, !service.answers
    else { return false }
    return !isEstablished || recordsSince == 0 || isKnown && !symptom.isAboutPeer
  }

  /// A client that was early: its peer got ready afterwards.
  var isAnsweredByPeer: Bool {
    (symptom.isAboutPeer ? symptom.peers : isKnown ? [] : symptom.mentions).contains { peer in
      seconds(from: symptom.last.time, to: stack.readyTimes[peer]) ?? -1 >= 0
    }
  }

  var isErrorAtEndOfExcerpt: Bool {
    !isEstablished && isError && isAmongLastWords
  }

  /// A server that complains once of a peer still serves.
  var isComplaintOfServer: Bool {
    log.ready != nil && (symptom.isAboutPeer || symptom.level < .error)
  }

  /// In an excerpt that ends with an error, the errors before it may be its reason.
  var precedesEndOfExcerpt: Bool {
    !isEstablished && !isFarBack
      && service.symptoms.contains { other in
        other.level >= .error && !other.isRoutine && !other.isEnded
          && log.end.record - other.last.record < HealthPolicy.lastRecords
      }
  }

  // MARK: Whether it goes on

  var goesOn: Bool { cadence != nil && !hasStopped }

  /// Whether a long series has not missed its next turn. No ready API ends that.
  var isStillComing: Bool {
    guard isError, cadence?.attempts ?? 0 >= HealthPolicy.longSeries, service.isRunning,
      symptom.last.seconds(since: symptom.first) ?? 0 >= HealthPolicy.startPeriod,
      let gap = cadence?.maxGap, let silence = secondsSince
    else { return false }
    return silence <= gap * HealthPolicy.margin + HealthPolicy.sameEvent
      && service.ordinaryRecords(after: symptom.last.record) < HealthPolicy.minRepeats
  }

  var isRare: Bool { cadence?.meanGap ?? 0 > HealthPolicy.rareGap }

  /// Whether a series has been silent for longer than its own gaps explain.
  var hasStopped: Bool {
    guard let cadence else { return false }
    guard let mean = cadence.meanGap, let longest = cadence.maxGap, let silence = secondsSince
    else {
      let usual = Int(HealthPolicy.quietGaps) * cadence.recordGap
      return recordsSince >= max(HealthPolicy.lastRecords, usual)
        || service.isRunning && secondsSince ?? 0 >= HealthPolicy.minQuiet
    }
    // After a restart, silence is the expected result of a repair and needs less proof.
    let gaps = followsRestart ? 0 : HealthPolicy.quietGaps
    return silence >= max(HealthPolicy.minQuiet, longest * HealthPolicy.margin, mean * gaps)
  }

  /// Whether some service was started or got ready during or after the last occurrences.
  var followsRestart: Bool {
    guard let sinceLast = seconds(from: symptom.last.time, to: stack.lastStart) else {
      return false
    }
    return sinceLast > -HealthPolicy.repairDelay
      && seconds(from: symptom.first.time, to: stack.lastStart) ?? 0 > 0
  }

  /// Requests that succeed after a restart show at once that the peer is back.
  var isServedSinceRestart: Bool {
    symptom.isAboutPeer && !isOfStart
      && seconds(from: symptom.last.time, to: stack.lastStart) ?? 0 > 0
      && service.successes(after: symptom.last.record) >= HealthPolicy.minRepeats
  }

  var isBeforeRestartByHand: Bool {
    service.isRunning && isKnown && symptom.persistence == .attempt
      && seconds(from: symptom.last.time, to: stack.lastStartByHand) ?? 0 > HealthPolicy.minQuiet
  }

  var isBeforeRestart: Bool {
    seconds(from: symptom.last.time, to: stack.lastStart) ?? 0 > HealthPolicy.sameAttempt
      || hasStopped && followsRestart
  }

  /// Whether something besides silence shows that a series is over.
  var isShownOver: Bool {
    if isFollowedByWork || followsRestart && isOfStart { return true }
    guard service.isRunning, symptom.level < .fatal else { return false }
    // Many clients log nothing but their errors, and many servers log no success.
    if isAnsweredElsewhere || secondsSince ?? 0 >= HealthPolicy.longTime { return true }
    let isLong = symptom.count >= HealthPolicy.longSeries
    if followsRestart { return isLong || symptom.isAboutClient || isProbed }
    // The errors of a test run stop with the run, so silence alone ends only a few first retries.
    return isOfStart && symptom.isAboutPeer && !isLong
  }

  /// A program may report damaged data a few times and then keep silent about it.
  var isShownRepaired: Bool {
    seconds(from: symptom.first.time, to: stack.lastStartByHand) ?? 0 > HealthPolicy.startPeriod
      && followsRestart
      || symptom.count >= HealthPolicy.longSeries && isFollowedByWork && !isOfStart
  }

  private var isProbed: Bool { service.answers || service.container?.probe == .passing }

  private var isAnsweredElsewhere: Bool {
    seconds(from: symptom.last.time, to: stack.lastSuccess) ?? 0 > 0
  }

  /// Whether the service has written ordinary records or answered requests since.
  var isFollowedByWork: Bool {
    guard secondsSince ?? .infinity >= HealthPolicy.minQuiet else { return false }
    return service.successes(after: symptom.last.record) > 0
      || service.ordinaryRecords(after: symptom.last.record)
        >= (cadence == nil ? HealthPolicy.lastRecords : HealthPolicy.minRepeats)
  }

  /// Other requests do not show that a failed one works, until much time has passed.
  /// Steady traffic that stops failing after a restart does.
  var hasMovedOn: Bool {
    if isFarBack { return service.successes(after: symptom.last.record) > 0 }
    // A client such as `curl --fail` logs no success.
    return followsRestart
      && (symptom.count >= HealthPolicy.longSeries || log.successes.isEmpty && isAnsweredElsewhere)
  }

  // MARK: Proportion

  private var successes: Int { service.successes(after: (cadence?.from ?? symptom.first).record) }

  private var work: Int {
    service.ordinaryRecords(after: (cadence?.from ?? symptom.first).record)
  }

  private var occurrences: Int { cadence?.count ?? symptom.count }

  /// Whether it comes now and then while the service does its work. The rarer, the less work it takes.
  var isOccasional: Bool {
    guard !isStored else { return false }
    return isRare && isBesideSomeWork
      || cadence?.meanGap ?? 0 > HealthPolicy.maxRetryGap && !dominates
  }

  private var isBesideSomeWork: Bool {
    work >= occurrences || symptom.isAboutClient || symptom.isRoutine
  }
  var dominates: Bool { work < HealthPolicy.workPerError * (occurrences - 1) }

  /// Whether it began with the log, as far as its own gaps can tell.
  var isAllAlong: Bool {
    guard let gap = cadence?.meanGap, let delay = seconds(from: log.start, to: symptom.first.time)
    else { return false }
    return delay <= max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * gap)
  }

  /// A service that cannot reach a part of its own stack, or cannot write, is not at work.
  private var mayBeBackground: Bool {
    isEstablished && symptom.level < .fatal && symptom.persistence == .attempt
      && symptom.peers.isEmpty
  }

  var isOutweighedByWork: Bool {
    let errors = log.end.record - (cadence?.from ?? symptom.first).record - work
    return mayBeBackground && work >= HealthPolicy.workPerError * max(errors, occurrences - 1)
  }

  var isOutweighedBySuccesses: Bool {
    symptom.level < .fatal && symptom.persistence == .attempt
      && successes >= HealthPolicy.workPerError * (occurrences - 1)
  }

  /// A server that turns away its own health check, or the same stranger for hours, works.
  var isRoutineRefusal: Bool {
    (symptom.isAboutClient || symptom.isRoutine && !symptom.isAboutPeer) && log.ready != nil
      && isAllAlong
      && (symptom.isPeriodic && isEstablished || hasRunForLong)
  }

  /// A client that needs the server tries at least once a minute. One that tries less often, or
  /// while the requests of the stack succeed, is a stranger.
  var isAboutStranger: Bool {
    guard let cadence, symptom.isAboutClient, log.ready != nil, isEstablished,
      service.dependencies.isEmpty
    else { return false }
    let successes = stack.successes.count { seconds(from: cadence.from.time, to: $0) ?? 0 > 0 }
    return cadence.meanGap ?? 0 > HealthPolicy.maxRetryGap
      || successes >= HealthPolicy.workPerError * occurrences
  }

  var failsEnoughRequests: Bool {
    guard symptom.kind == .refusedRequests else { return symptom.count >= HealthPolicy.minRepeats }
    return symptom.count >= HealthPolicy.minRefusals && !hasStopped
      && symptom.count >= HealthPolicy.workPerError * service.successes(after: symptom.first.record)
  }

  private func seconds(from start: Timestamp?, to end: Timestamp?) -> Double? {
    start.flatMap { end?.seconds(since: $0) }
  }
}

/// What happened last in the whole stack.
struct StackActivity {
  let now: Timestamp?
  /// When a service that has not crashed since was last started or got ready.
  let lastStart: Timestamp?
  let lastStartByHand: Timestamp?
  /// The successful requests of the service that has the most.
  let successes: [Timestamp]
  let lastSuccess: Timestamp?
  let readyTimes: [String: Timestamp]

  init(_ timelines: [ServiceTimeline], now: Timestamp?) {
    self.now = now
    let working = timelines.filter { !$0.hasCrashed(at: now) }
    lastStartByHand = working.compactMap {
      $0.container?.restarts == 0 ? $0.container?.started : nil
    }
    .max()
    lastStart = (working.map(\.log.ready?.time) + [lastStartByHand]).compactMap { $0 }.max()
    readyTimes = working.reduce(into: [:]) { $0[$1.name] = $1.log.ready?.time }
    successes = timelines.map(\.log.successes).max { $0.count < $1.count }?.compactMap(\.time) ?? []
    lastSuccess = timelines.compactMap { $0.log.successes.last?.time }.max()
  }
}
