package import Findings
import Health

/// One dated finding in the timeline.
package struct TimelineEntry: Equatable, Sendable {
  /// How a finding relates to the diagnosis.
  package enum Role: String, CaseIterable, Sendable {
    /// It supports a present cause.
    case cause
    /// It results from a present cause.
    case consequence
    /// It belongs to a fault that ended.
    case episode
    /// An error that no named cause accounts for.
    case other
  }

  package var first: Timestamp
  package var last: Timestamp
  /// The finding's id.
  package var finding: String
  package var title: String
  package var subject: Subject?
  package var severity: Severity
  package var count: Int
  package var role: Role
}

/// The first error or warning of an incident, and how it relates to the cause.
package struct Onset: Equatable, Sendable {
  /// Id of the first error's finding (of the first warning, where there is no error).
  package var firstError: String
  package var role: TimelineEntry.Role
  /// One or two sentences.
  package var text: String
}

/// Sorts the findings of a diagnosis by time and gives each a role.
struct IncidentTimeline {
  let library: CauseLibrary
  let base: EvidenceBase
  let observations: Observations

  /// Above this count, the evidence of causes and episodes is kept first.
  private static let maxEntries = 100

  /// The seconds by which a consequence may precede its cause, since programs and clocks differ.
  ///
  /// A client may log `connection refused` before its server logs `No space left on device`.
  private static let maxLead = 5.0

  /// The dated findings of causes, consequences and ended faults, and other errors.
  func entries(causes: [FoundCause], recovered: [Incident]) -> [TimelineEntry] {
    let own = Set(causes.flatMap(\.supporting))
    let consequences = causes.flatMap { consequencePatterns(of: $0) }.map(Pattern.init)
    let past = Set(recovered.flatMap(\.cause.evidence))
    let lines = base.findings.all.filter { own.contains($0.id) && FailureID.all.contains($0.id) }
    let decisive = Dictionary(grouping: lines, by: \.subject).mapValues { $0.flatMap(\.samples) }
    let all = base.findings.all.compactMap { finding -> TimelineEntry? in
      guard let first = finding.first else { return nil }
      let role: TimelineEntry.Role
      if own.contains(finding.id) {
        role = .cause
      } else if past.contains(finding.id) {
        role = .episode
      } else if finding.severity >= .warning,
        consequences.contains(where: { $0.matches(finding.id) })
      {
        role = .consequence
      } else if let shared = decisive[finding.subject].flatMap({
        Self.role(of: finding, beside: $0)
      }) {
        role = shared
      } else if finding.severity == .error, !FailureID.all.contains(finding.id) {
        // Generic `failure/` findings are left out: they would repeat a known cause.
        let isOver = observations.ended[finding.id]?.contains { $0.subject == finding.subject }
        role = isOver == true ? .episode : .other
      } else {
        return nil
      }
      return TimelineEntry(
        first: first, last: max(first, finding.last ?? first), finding: finding.id,
        title: finding.title, subject: finding.subject, severity: finding.severity,
        count: finding.count, role: role)
    }
    let ordered = (all + novelEntries).sorted(by: Self.isEarlier)
    guard ordered.count > Self.maxEntries else { return ordered }
    let cited = ordered.filter { $0.role == .cause || $0.role == .episode }
    let others = ordered.filter { $0.role == .consequence || $0.role == .other }
    return (cited + others).prefix(Self.maxEntries).sorted(by: Self.isEarlier)
  }

  /// The role of an error that is a decisive line of its service, or the crash that follows.
  private static func role(of finding: Finding, beside lines: [Evidence]) -> TimelineEntry.Role? {
    guard finding.severity == .error else { return nil }
    if finding.role == .state { return .consequence }
    let isSameLine = finding.samples.contains { sample in
      lines.contains { $0.source == sample.source && $0.line == sample.line }
    }
    return isSameLine ? .cause : nil
  }

  /// Errors and warnings that the baseline lacks and no signature matches.
  private var novelEntries: [TimelineEntry] {
    base.novel.compactMap { line in
      guard line.isUnexplained, let first = line.sample.time else { return nil }
      let service = line.services.count == 1 ? line.services.first : nil
      return TimelineEntry(
        first: first, last: first, finding: NovelLine.entryID,
        title: "New since the baseline: \(line.label)", subject: service.map { .service($0) },
        severity: line.severity, count: line.count, role: .other)
    }
  }

  /// Relates the first error or warning to the causes; nil without a cause or a dated one.
  func onset(_ entries: [TimelineEntry]) -> Onset? {
    // Supporting lines below `warning`, such as that of a first start, occur in healthy logs too.
    guard let sign = entries.first(where: { $0.role == .cause && $0.severity >= .warning }) else {
      return nil
    }
    // Errors long before the cause's first sign, such as the elections of a first start, are not
    // its consequences.
    let since = entries.filter { entry in
      entry.role != .episode && entry.first.seconds(since: sign.first) >= -Self.maxLead
    }
    guard
      let firstError = since.first(where: { $0.severity == .error })
        ?? since.first(where: { $0.severity == .warning })
    else { return nil }
    let what = "\(firstError.title)\(Self.subjectSuffix(firstError))"
    var text: String
    switch firstError.role {
    case .cause: text = "The first error or warning shows the cause: \(what)."
    case .consequence:
      text = "The first error or warning is a consequence, not the cause: \(what)."
    default: text = "No cause above explains the first error or warning: \(what)."
    }
    if firstError.role != .cause { text += " " + Self.order(sign, firstError) }
    return Onset(firstError: firstError.finding, role: firstError.role, text: text)
  }

  /// A sentence on when the cause first showed, relative to the first error.
  private static func order(_ sign: TimelineEntry, _ firstError: TimelineEntry) -> String {
    let seconds = firstError.first.seconds(since: sign.first)
    let span = "\((abs(seconds) * 10).rounded() / 10) s"
    let when =
      abs(seconds) < 0.05 ? "at the same time" : seconds > 0 ? "\(span) earlier" : "\(span) later"
    let clock =
      sign.subject == firstError.subject
      ? "" : " (another container's clock; the order holds as far as the clocks agree)"
    return "The cause's first sign is \(when): \(sign.title)\(subjectSuffix(sign))\(clock)."
  }

  private static func subjectSuffix(_ entry: TimelineEntry) -> String {
    entry.subject.map { " (\($0.name))" } ?? ""
  }

  /// The finding patterns of a cause's consequences, including the evidence of downstream causes.
  private func consequencePatterns(of score: FoundCause) -> [String] {
    guard let cause = library.cause(score.id) else { return [] }
    let downstream = library.downstream(of: cause.id).flatMap { $0.evidence.map(\.finding) }
    return cause.explains + cause.leadsTo + downstream
  }

  private static func isEarlier(_ left: TimelineEntry, _ right: TimelineEntry) -> Bool {
    if left.first != right.first { return left.first < right.first }
    if left.subject != right.subject {
      return (left.subject?.name ?? "") < (right.subject?.name ?? "")
    }
    return left.finding < right.finding
  }
}
