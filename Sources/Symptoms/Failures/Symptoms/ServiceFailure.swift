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
    let all: [RankedLine] = entries.filter { _, status in status.isEvidence }
      .flatMap { entry, status in entry.lines.map { line in (line, status) } }
      .sorted { ($1.0.score, $0.0.first, $0.0.offset) < ($0.0.score, $1.0.first, $1.0.offset) }
    let errors = entries.filter { entry, status in
      status == .current && entry.symptom.group?.key.isWarning == false && !entry.lines.isEmpty
    }.map(\.0)
    guard let best = Self.first(among: all, errors, in: analysis, failsWork) else { return nil }
    // Failing requests say more than a line that only has a suspicious word.
    let failsRequests = entries.contains { entry, status in
      entry.lines.isEmpty && status == .current
    }
    let isOnlyWorded =
      best.line.knownClass == nil && best.line.statedLevel < .warning && !best.line.statesError
    if failsRequests, best.status == .minor, isOnlyWorded { return nil }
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
