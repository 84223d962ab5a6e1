import Diagnosis
import Failures
import Findings
import Health

/// Adds signature findings to the symptoms of a log, so that the health table covers them.
struct FindingSymptoms {
  let ignored: IgnoreList
  private let endings: ResolutionRules
  /// The findings that a later line can resolve.
  private let endable: Set<String>
  private let classes: [String: Set<FailureClass>]

  init(_ findings: FindingSet, rules: [String: [String]], causes: CauseLibrary, ignored: IgnoreList)
  {
    self.ignored = ignored
    endings = ResolutionRules(findings.all, rules: rules)
    endable = Set(rules.values.joined())
    classes = causes.classesOfEvidence
  }

  func isEnded(_ finding: Finding) -> Bool { endings.isOver(finding) }

  /// Whether a finding describes a state, which holds although it is logged only once.
  func isState(_ finding: Finding) -> Bool { [.state, .stored].contains(persistence(of: finding)) }

  /// The longest persistence among the causes that a finding supports.
  private func persistence(of finding: Finding) -> Symptom.Persistence {
    let all = (classes[finding.id] ?? []).map(\.persistence)
    // A plain connection error supports very many causes.
    if Self.namesPeer(finding), finding.severity < .warning { return .attempt }
    if all.contains(.stored) { return .stored }
    if finding.severity >= .warning, endable.contains(finding.id) { return .state }
    return all.contains(.run) && !Self.namesPeer(finding) ? .run : .attempt
  }

  /// Whether a finding captured a peer that cannot be reached, such as the value `unresolved`.
  private static func namesPeer(_ finding: Finding) -> Bool {
    finding.values.keys.contains { key in
      ["refused", "unresolved", "unreachable"].contains(where: key.hasPrefix)
    }
  }

  /// Adds a symptom for a finding of the service's log.
  ///
  /// - Returns: Its index; nil for a finding that states a fact, or that has no position in the log.
  func add(_ finding: Finding, to timeline: inout ServiceTimeline, _ log: LogAnalysis) -> Int? {
    let indexes = log.symptoms(matchedBy: finding.id)
    let lines = indexes.map { timeline.symptoms[$0] }
    let maxLevel = lines.map(\.level).max() ?? .note
    let isTrouble = finding.severity >= .warning
    let isFailure = maxLevel >= .error || Self.namesPeer(finding) || finding.family == "http"
    guard isTrouble || finding.severity == .neutral && isFailure,
      let first = moment(finding.first, lines.map(\.first).min { $0.record < $1.record }, timeline),
      let last = moment(finding.last, lines.map(\.last).max { $0.record < $1.record }, timeline)
    else { return nil }
    let level: Symptom.Level = finding.severity == .error ? .error : isTrouble ? .warning : .note
    var symptom = Symptom(
      max(level, maxLevel), lines.first?.text ?? finding.samples.last?.text ?? finding.title,
      count: finding.count, first: first, last: last,
      recent: lines.flatMap(\.recent).sorted { $0.record < $1.record })
    let known = classes[finding.id] ?? []
    symptom.failureClass = lines.first?.failureClass ?? (known.count == 1 ? known.first : nil)
    symptom.persistence = persistence(of: finding)
    symptom.isRoutine = !isTrouble
    symptom.isKnownFault = finding.severity == .error
    symptom.isIgnored = ignored.covers(finding)
    symptom.isSummary = !lines.isEmpty
    symptom.isPeriodic = lines.first?.isPeriodic ?? false
    symptom.concernsRefusedRequest = !isTrouble && lines.first?.concernsRefusedRequest == true
    symptom.isFromScanner = !lines.isEmpty && lines.allSatisfy(\.isFromScanner)
    symptom.isException = lines.first?.isException ?? false
    if lines.allSatisfy({ $0.betterCheck != nil }) {
      symptom.betterCheck = lines.first?.betterCheck
    }
    // A watch keeps the findings of a container that was replaced.
    let isOfReplaced =
      timeline.container?.created.flatMap { created in finding.last.map { $0 < created } } ?? false
    symptom.isEnded =
      isEnded(finding) || isOfReplaced && symptom.persistence != .stored
    if endings.isEndedByState(finding) {
      symptom.isEnded = true
      timeline.hasErrorsEndedByAPI = true
    }
    for index in indexes {
      if symptom.isIgnored { timeline.symptoms[index].isIgnored = true }
      if symptom.isEnded { timeline.symptoms[index].isEnded = true }
      if isState(finding) { timeline.symptoms[index].persistence = symptom.persistence }
      if lines.first?.failureClass == nil {
        timeline.symptoms[index].failureClass = symptom.failureClass
      }
    }
    timeline.symptoms.append(symptom)
    return timeline.symptoms.count - 1
  }

  /// The moment of a kept line if it has that time, else the record that the time falls on.
  private func moment(_ time: Timestamp?, _ line: Moment?, _ timeline: ServiceTimeline) -> Moment? {
    guard let time, time != line?.time, let start = timeline.log.start,
      let end = timeline.log.end.time
    else { return line }
    let share = end > start ? time.seconds(since: start) / end.seconds(since: start) : 1
    return Moment(record: Int(Double(timeline.log.end.record) * min(1, max(0, share))), time: time)
  }
}
