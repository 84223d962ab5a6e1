package import Findings
package import Health
package import Interpretation
import Redaction
import Rules

/// What the log of one service contributes to its timeline: symptoms, and signs of work.
package struct LogAnalysis: Sendable {
  /// The service whose log is analysed.
  package struct Service: Equatable, Sendable {
    package var name: String
    package var images: [String]
    /// Nil if the engine's state is unknown.
    package var isRunning: Bool?
    /// Whether the engine reports a crash or a failing health check.
    package var hasFailed: Bool
    /// When the run ended whose crash is to be explained.
    package var crash: Timestamp?
    /// The activity of each container, if it has several.
    package var replicas: [Activity] = []

    package init(
      _ name: String, images: [String] = [], isRunning: Bool? = nil, hasFailed: Bool = false
    ) {
      self.name = name
      self.images = images
      self.isRunning = isRunning
      self.hasFailed = hasFailed
    }
  }

  /// A symptom with the lines that it stands for.
  struct Entry: Sendable {
    var symptom: Symptom
    /// The lines of its record, the best first; empty for requests.
    var lines: [ClassifiedLine] = []
    /// The last line of a symptom of requests.
    var request: Evidence?
    /// The signatures that match it.
    var signatures: [String] { lines.first?.candidate.signatures ?? [] }
  }

  let service: Service
  let classifier: LineClassifier
  let errors: ErrorGroups
  /// The products that its image, its name or its banner shows.
  package var products: Set<String> { classifier.products }
  /// The symptoms, the most relevant first.
  private(set) var entries: [Entry] = []
  /// The line that begins each run, if the log shows a restart loop.
  let loop: CandidateLine?
  /// The log's part of the timeline, without its start and end times, which the caller adds.
  package private(set) var log: ServiceTimeline.Log
  /// Whether the log has a ready line, or any line that is no known noise of its product.
  let hasMoreThanNoise: Bool
  /// The stack traces of the most relevant symptoms, each with the line of its error.
  package private(set) var traces: [(error: Evidence, trace: StackTrace)] = []

  private static let maxTraces = 24

  init(_ service: Service, _ activity: Activity, _ classifier: LineClassifier) {
    (self.service, self.classifier, self.errors) = (service, classifier, activity.errors)
    let suspects = activity.suspects.map { $0.continued(in: activity) }
    let ready = classifier.lastReady(of: activity)
    let requests = RequestSymptoms(activity)
    log = ServiceTimeline.Log(end: Moment(record: activity.records))
    log.ready = ready.map { Moment(record: $0.last, time: $0.lastTime) }
    log.starts = ready?.count ?? 0
    log.firstReady = ready.map { Moment(record: $0.first, time: $0.firstTime ?? $0.time) }
    (log.successes, log.probes) = (requests.successes, requests.probes)
    log.lastServerError = activity.failures.kept.last.map { burst in Moment(burst.last) }
    let lines = classifier.suspectLines(of: suspects, in: activity)
    // A line that each run writes once repeats too, but is no work.
    let lastExit = activity.ends.last { $0.record < activity.records }?.record ?? 0
    if let line = WorkHistory(activity).lastTaskLine(after: lastExit),
      activity.records - line.record < HealthPolicy.lastRecords
    {
      log.work = line
    }
    let errors = lines.filter { !$0.isHarmless && ($0.statesError || $0.quality >= .knownMessage) }
    let lastError = errors.map(\.last).max() ?? 0
    let mayBeJob = service.isRunning == nil && log.signsOfLife.isEmpty
    let completed = mayBeJob ? CompletedRun(activity, lastError: lastError) : nil
    log.work = completed?.end ?? log.work
    let exits = LoggedExits(activity, log, lastError: lastError, completed: completed)
    let areRunsKnown = service.isRunning != nil || exits.hasRecovered
    let containers = service.replicas.isEmpty ? [activity] : service.replicas
    let loops = containers.compactMap { container in
      RestartLoop.line(of: container, isEngineKnown: areRunsKnown, classifier)
    }
    loop = service.hasFailed ? nil : loops.max { ($0.count, $0.line) < ($1.count, $1.line) }
    (log.exitCode, log.endsWithStop) = (exits.crash?.status, exits.endsWithStop)
    log.earlierRunEnd = service.isRunning == nil ? exits.earlierRunEnd : nil
    log.loopStarts = loop?.count
    log.lastBanner =
      service.isRunning == nil && service.replicas.isEmpty
      ? RestartLoop.lastStart(of: activity) : nil
    log.endBeforeCrashedRun =
      exits.endBeforeCrashedRun ?? loop.flatMap(RestartLoop.endBeforeLastRuns)
    log.lastLine = (suspects + activity.readyLines).first { $0.last == activity.records }
      .flatMap { line in line.count == 1 ? line.written : activity.lastSample?.excerpt.words.written
      }
      .map { written in SecretCut.text(written.prefix(Evidence.maxTextLength)) }
    let end = RunEnd(records: activity.records, suspects: suspects, crash: service.crash)
    hasMoreThanNoise =
      !activity.readyLines.isEmpty
      || suspects.contains { !classifier.isNoise($0.messageText) }

    let choice = LineRanking(
      records: activity.records, ready: ready?.last ?? 0, hasEnded: hasEnded, end: end)
    let ranked = choice.ranked(
      (loop == nil ? lines : Self.preferringLastStep(lines))
        + classifier.loopbackListeners(activity)
        + [exits.hasRecovered ? nil : EndStatus.line(of: activity)].compactMap { $0 })
    let scans = PathScans(activity)
    var indexOfRecord: [String: Int] = [:]
    for line in ranked {
      let record = "\(line.candidate.source):\(line.candidate.line)"
      if let index = indexOfRecord[record] {
        entries[index].lines.append(line)
        if line.isGivenUp { entries[index].symptom.kind = .gaveUp }
      } else {
        indexOfRecord[record] = entries.count
        entries.append(Entry(symptom: symptom(of: line, in: activity, scans), lines: [line]))
        guard entries.count <= Self.maxTraces, let trace = StackTrace(of: line, among: suspects)
        else { continue }
        traces.append((line.evidence, trace))
      }
    }
    // A line such as `"GET /failed-jobs HTTP/1.1" 200` is a request, whatever words its path has.
    let accessLines = Set(activity.lastRequests.all.map(\.record))
    entries.removeAll { entry in
      accessLines.contains(entry.symptom.last.record) && entry.symptom.failureClass == nil
        && entry.lines.first?.recordLevel ?? .error < .error && activity.unit != .job
    }
    // A line that is an error only by its status ends when its route succeeds again.
    let ended: Set<Int> = Self.failuresBeforeSuccess(in: activity)
    entries.removeAll { entry in
      guard let line = entry.lines.first, line.candidate.errorKey == nil else { return false }
      return ended.contains(entry.symptom.last.record) && entry.symptom.failureClass == nil
    }
    // A server may log a step of a protocol as an error, or warn in the record before it.
    entries.removeAll { entry in
      let reach = entry.lines.first?.recordLevel == .warning ? 1 : 0
      return (entry.symptom.recent.suffix(HealthPolicy.minRepeats) + [entry.symptom.last])
        .allSatisfy { !requests.protocolSteps.isDisjoint(with: [$0.record, $0.record &+ reach]) }
    }
    let guessedPaths = GuessedPaths(activity)
    for (index, entry) in entries.enumerated() where !entry.symptom.isException {
      entries[index].symptom.isFromScanner = guessedPaths.areNamed(
        in: entry.lines.first?.messageText ?? "")
    }
    let shownCount = entries.prefix { $0.lines.first?.score ?? 0 >= LineRanking.minScore }.count
    entries.insert(
      contentsOf: requests.symptoms.map { Entry(symptom: $0.symptom, request: $0.line) },
      at: shownCount
    )
  }

  /// The records of the last failures of routes that have succeeded since.
  ///
  /// The records of replicas are not in the order of time, and a job's line has its own error.
  private static func failuresBeforeSuccess(in activity: Activity) -> Set<Int> {
    guard !activity.hasReplicas, activity.unit == .request else { return [] }
    guard activity.routes.compactMap(activity.openFailures).isEmpty else { return [] }
    return Set(activity.routes.compactMap { route in route.failures.kept.last?.last.record })
  }

  /// The symptoms, the most relevant first.
  package var symptoms: [Symptom] { entries.map(\.symptom) }

  /// The indexes of the symptoms whose lines a signature matches.
  package func symptoms(matchedBy signature: String) -> [Int] {
    entries.indices.filter { entries[$0].signatures.contains(signature) }
  }

  /// Whether the engine or the log says that the program ended with an error.
  var hasEnded: Bool {
    service.hasFailed || service.isRunning == nil && log.exitCode != nil || loop != nil
  }

  /// Whether a line reports a refused request, or comes only with the mistakes of some clients.
  private static func concernsRefusedRequest(
    _ symptom: Symptom, in activity: Activity, _ scans: PathScans
  )
    -> Bool
  {
    let request = activity.lastRequests.all.first { request in request.record == symptom.last.record
    }
    if request?.outcome.isClientError == true { return true }
    guard let group = symptom.group, symptom.level < .fatal else { return false }
    let ends = group.bursts.kept.flatMap { burst in [burst.first.record, burst.last.record] }
    if !ends.isEmpty, ends.allSatisfy(scans.contain) { return true }
    let routes = activity.work(refusedWith: group)
    let isAnyRefusedInSeries = routes.contains { route in
      route.openRefusals?.count ?? 0 >= HealthPolicy.minRepeats
    }
    return !isAnyRefusedInSeries && routes.map(\.successes).reduce(0, +) > group.count
  }

  /// Of a start that repeats without any error, the last line says how far it gets.
  private static func preferringLastStep(_ lines: [ClassifiedLine]) -> [ClassifiedLine] {
    guard lines.allSatisfy(\.isPlain),
      let last = lines.indices.max(by: { left, right in lines[left].last < lines[right].last })
    else { return lines }
    var preferred = lines
    preferred[last].score += 1
    return preferred
  }

  /// Python prints the frames from the one that has caught an exception.
  private static func beginsInApplication(_ trace: String) -> Bool {
    guard let start = trace.firstRange(of: "  File \"")?.upperBound else { return false }
    let frame = trace[start...].prefix { character in character != "\n" }
    return !["-packages/", "/lib/python", "<module>"].contains { part in frame.contains(part) }
  }

  private func symptom(of line: ClassifiedLine, in activity: Activity, _ scans: PathScans)
    -> Symptom
  {
    var symptom = Symptom(
      .init(line.candidate.level), line.text, count: line.count,
      first: Moment(record: line.first, time: line.candidate.firstTime ?? line.candidate.time),
      last: Moment(record: line.last, time: line.lastTime), recent: line.candidate.recent)
    if line.isGivenUp { symptom.kind = .gaveUp }
    symptom.group = activity.errors.all.first { $0.key.matches(line.candidate.errorKey) }
    symptom.failureClass = line.knownClass
    symptom.persistence = symptom.failureClass?.persistence ?? .attempt
    symptom.isRoutine = line.candidate.isHarmless && !LineForm(line.messageText[...]).isReason
    symptom.mayBeReason = line.candidate.level == .unknown && line.score >= LineRanking.minScore
    symptom.concernsRefusedRequest = Self.concernsRefusedRequest(symptom, in: activity, scans)
    symptom.isException = line.isException
    symptom.isCaughtByApplication = Self.beginsInApplication(line.candidate.messageText)
    symptom.hasAdvice = line.knownClass != nil && line.advice?.isCatchAll == false
    symptom.namesLoopback = ["localhost:", "127.0.0.1:"].contains {
      line.candidate.messageText.contains($0)
    }
    symptom.isCountPartial = line.candidate.isCountPartial && line.count > 1
    symptom.hasLevel = line.statedLevel >= .warning
    symptom.isPeriodic = line.candidate.isSteady
    symptom.betterCheck = NoisyHealthChecks.replacement(forCauseOf: symptom.text)
    return symptom
  }
}

extension Activity {
  /// The last record with its own values; a kind has those of its first.
  fileprivate var lastSample: LineSample? {
    (lines.tail + kinds.compactMap(\.latest)).first { sample in sample.place.record == records }
  }
}
