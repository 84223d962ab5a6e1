import Basics
package import Findings
package import Health

/// The current errors of a service's log, and the choice of the one that ranks first.
package struct ServiceFailure: Sendable {
  @Indirect private(set) var analysis: LogAnalysis
  @Indirect var line: ClassifiedLine
  package internal(set) var status: SymptomStatus
  /// The best line of each current error.
  private let current: [ClassifiedLine]
  /// All lines that count, the best first.
  let ranked: [ClassifiedLine]
  var places: [Place] = []

  private static let maxOtherErrors = 3
  private static let maxFurtherLines = 2

  /// Chooses among the lines whose symptoms count; nil if there is none.
  ///
  /// `statuses` has the status of each symptom of the analysis, and `failsWork` says whether requests
  /// or jobs have failed with an error.
  package init?(
    _ analysis: LogAnalysis, statuses: [SymptomStatus],
    failsWork: (ErrorGroup) -> Bool = { _ in false }
  ) {
    let entries = Array(zip(analysis.entries, statuses))
    func lines(_ isWanted: (SymptomStatus) -> Bool) -> [(
      line: ClassifiedLine, status: SymptomStatus
    )] {
      entries.filter { isWanted($1) }.flatMap { entry, status in entry.lines.map { ($0, status) } }
        .sorted { ($1.0.score, $0.0.first, $0.0.offset) < ($0.0.score, $1.0.first, $1.0.offset) }
    }
    let isWorthShowing = { (line: ClassifiedLine) in
      analysis.hasEnded
        || !line.isPlain && (analysis.log.ready == nil || line.score >= LineRanking.minScore)
    }
    let all = lines(\.isEvidence)
    // A service that is known to run has written many lines that do not matter.
    let current = analysis.service.isRunning == true ? lines { $0 == .current }.first : nil
    let unresolved = lines { $0 == .current || $0 == .unconfirmed }.first
    guard var best = current ?? all.first(where: { isWorthShowing($0.line) }) ?? unresolved else {
      return nil
    }
    // The error of the failing work goes before any line of a start that went on.
    let endOfStart = (analysis.log.ready ?? analysis.log.successes.first)?.record ?? 0
    if !analysis.hasEnded, best.status != .current, best.line.last < endOfStart {
      let ofWork = all.first { line, status in
        let isGraver = status == .current || (status == .unconfirmed && best.status == .minor)
        return isGraver && line.last > endOfStart && line.candidate.level >= .error
      }
      best = ofWork ?? best
    }
    // Failing requests say more than a line that only has a suspicious word.
    let failsRequests = entries.contains { entry, status in
      entry.lines.isEmpty && status == .current
    }
    let isOnlyWorded =
      best.line.knownClass == nil && best.line.statedLevel < .warning && !best.line.statesError
    if failsRequests, best.status == .minor, isOnlyWorded { return nil }
    // A supervisor reports the end of its workers after the exception that ended them.
    if best.line.onlyReportsEnd {
      let exception = all.first { line, _ in
        line.isException && (1...HealthPolicy.shutdownLines).contains(best.line.last - line.last)
      }
      best.line = exception?.line ?? best.line
    }
    let errors = entries.filter { entry, status in
      status == .current && entry.symptom.group?.key.isWarning == false && !entry.lines.isEmpty
    }.map(\.0)
    if let main = Self.mainError(among: errors, inPlaceOf: best.line, failsWork) {
      best = (main, .current)
    }
    var line = analysis.classifier.classified(best.line)
    let ranked = all.map(\.line)
    let earlier =
      line.objects.isEmpty ? LineRanking.lineWithObjects(before: best.line, in: ranked) : nil
    line.objects += earlier?.objects ?? []
    if line.quality >= .knownMessage {
      line.objects = NamedObjects.fitting(line.objects, line.failureClass, in: line.messageText)
    }
    // A bare number is a pid or a count, unless the fault is about a port.
    if line.failureClass != .portTaken, line.failureClass?.isAboutPeer != true {
      line.objects.removeAll { $0.allSatisfy(\.isNumber) }
    }
    (self.analysis, self.line, status) = (analysis, line, best.status)
    self.ranked = ranked
    self.current = errors.map { entry in entry.lines[0] }
  }

  /// The error of the failing work, or an exception, if the line with the best words says less.
  private static func mainError(
    among errors: [LogAnalysis.Entry], inPlaceOf best: ClassifiedLine,
    _ failsWork: (ErrorGroup) -> Bool
  ) -> ClassifiedLine? {
    let own = errors.first { entry in entry.lines[0].first == best.first }?.symptom.group
    // A known message is a warning only if its program calls it one.
    let isWarning =
      best.candidate.errorKey?.isWarning == true && best.knownClass != .wrongCredentials
      && (best.knownClass == nil || best.statedLevel == .warning)
    guard best.knownClass ?? .programBug == .programBug || isWarning && best.quality < .knownError
    else { return nil }
    let concernsOtherWork = own.map(failsWork) != true && (best.knownClass == nil || isWarning)
    // An error of the same request may say more, but not one from long before it.
    let ofWork = errors.first { entry in
      entry.symptom.group.map { group in
        concernsOtherWork && failsWork(group) && (isWarning || best.last < group.first.record)
      } ?? false
    }
    let exception = errors.first { entry in
      guard own?.error.type == nil, let error = entry.symptom.group?.error, error.type != nil else {
        return false
      }
      // A known line is an error of its own, unless it passes this one on.
      let isNear = entry.lines[0].score > best.score - LineRanking.minScore
      guard !isWarning, best.knownClass != nil else { return isWarning || isNear }
      return ErrorIdentity(message: best.messageText)
        .includes(ErrorIdentity(message: error.message))
    }
    return (ofWork ?? exception)?.lines[0]
  }

  /// Whether the line is a known message that is not merely about an unreachable peer.
  package var namesOwnFault: Bool {
    line.quality >= .knownMessage && line.failureClass?.isAboutPeer == false
  }

  package var decisive: DecisiveLine {
    var decisive = error(at: line)
    decisive.places = places
    return decisive
  }

  /// When the first-ranked error came last.
  package var lastTime: Timestamp? { line.lastTime }

  /// The other errors that go on; of a program that has ended, those near the reason of its end.
  package var otherErrors: [DecisiveLine] {
    current.filter { other in
      other.first != line.first && other.candidate.errorKey != line.candidate.errorKey
        && !other.isPlain && !other.isFrame && !other.onlyReportsEnd
        && (!analysis.hasEnded || other.last >= line.last - HealthPolicy.shutdownLines)
    }.prefix(Self.maxOtherErrors).map { other in error(at: analysis.classifier.classified(other)) }
  }

  private func error(at line: ClassifiedLine) -> DecisiveLine {
    var error = DecisiveLine(
      service: analysis.service.name, evidence: line.evidence, failureClass: line.failureClass,
      objects: line.objects)
    let ofRecord = ranked.filter { other in
      other.first == line.first && other.offset != line.offset && !other.isPlain && !other.isFrame
    }
    // The failure just before may have the host or path that this line lacks.
    let earlier = LineRanking.lineWithObjects(before: line, in: ranked).flatMap { other in
      line.objects.contains(where: line.messageText.contains) ? nil : other
    }
    error.also = ([earlier].compactMap(\.self) + ofRecord).prefix(Self.maxFurtherLines).map(
      \.evidence)
    error.signatures = line.candidate.signatures ?? []
    return error
  }
}
