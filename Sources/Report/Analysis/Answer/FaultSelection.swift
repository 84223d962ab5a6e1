import Basics
import Diagnosis
import Findings
import ReportModel

/// Pairs incidents with their causes and selects the minimal evidence for each.
struct FaultSelection {
  let report: TriageReport
  let groups: [String: FindingGroup]
  /// By service, since a bundle may have thousands of incidents.
  let statuses: [String: ServiceStatus]
  let errors: [String: [DecisiveLine]]
  let listed: [String: [ErrorList.Entry]]
  private var assessment: Assessment { report.assessment }

  init(_ report: TriageReport) {
    self.report = report
    groups = report.groups.byID
    statuses = Dictionary(report.assessment.services.map { ($0.name, $0) }) { first, _ in first }
    errors = Dictionary(grouping: report.decisive, by: \.service)
    listed = Dictionary(grouping: report.errors.entries, by: \.service)
  }

  /// One for each accepted cause and for each incident without one, in the incidents' order.
  private var subjects: [FaultSubject] {
    var remaining = assessment.causes.filter { $0.confidence > .possible }
    var subjects: [FaultSubject] = []
    var explained: Set<String> = []
    for incident in assessment.incidents {
      let own = remaining.filter { Self.explains($0, incident) }
      remaining.removeAll(where: own.contains)
      let found = own.map { cause in FaultSubject(cause, in: incident, self) }
      explained.formUnion(found.flatMap(\.services))
      // The nodes of a cluster are several roots with one cause.
      let isOpen = own.isEmpty && !explained.contains(incident.root)
      subjects += isOpen ? [FaultSubject(nil, in: incident, self)] : found
    }
    subjects += remaining.map { cause in FaultSubject(cause, in: nil, self) }
    return subjects.isEmpty ? [FaultSubject(nil, in: nil, self)] : subjects
  }

  var faults: [Fault] {
    guard assessment.isBroken else { return [] }
    let (subjects, log) = (subjects, UnnamedLog(in: report))
    let checked = subjects.firstIndex { subject in
      assessment.nextCheck?.separates.contains(subject.cause?.id ?? "") == true
    }
    return Self.withoutRepeats(
      subjects.enumerated().map { index, subject in
        let check = index == checked ?? 0 ? assessment.nextCheck : nil
        return fault(of: subject, isFirst: index == 0, check: check, log)
      })
  }

  private func fault(
    of subject: FaultSubject, isFirst: Bool, check: NextCheck?, _ log: UnnamedLog
  ) -> Fault {
    let headline = Headline(of: subject, in: log, summary: assessment.sentence)
    var fault = Fault(
      headline: headline.text, services: subject.services, cause: subject.cause,
      error: subject.error)
    (fault.quotes, fault.remedy) = (subject.quotes, subject.remedy)
    if let cause = subject.cause {
      describe(cause, of: subject, in: &fault)
      if isFirst, let remark = misleadingMessage?.remark { fault.facts.append(remark) }
    } else if let incident = subject.incident {
      let facts = IncidentFacts(incident, name: nil, statuses: statuses)
      fault.facts = [facts.spread].compactMap(\.self) + facts.sizes
      fault.countedWork = facts.countedWork
    } else {
      let possible = assessment.causes.prefix(1).flatMap(\.supporting).compactMap { groups[$0] }
      fault.excerpts = FileExcerpt.of(
        nil, report.groups.filter { $0.severity == .error } + possible)
    }
    if isFirst { fault.effects = assessment.effects }
    if let check, Self.decides(check, fault) { fault.check = check }
    if let stated = headline.stated { fault.complete(stated, of: subject) }
    fault.addWorkspace(of: subject, report.changes)
    fault.addSubject()
    fault.mark(subject.error?.places ?? [])
    fault.setCoincidencesAside()
    GeneralStep(report).add(to: &fault)
    if isFirst, subject.isSplitCluster { reduceToTable(&fault) }
    return fault
  }

  /// Leaves a split cluster to its table, to which the routine lines of its nodes add nothing.
  private func reduceToTable(_ fault: inout Fault) {
    fault.quotes.removeAll { quote in quote.group?.isWarning != false }
    fault.facts.removeAll { [spread = fault.spread] fact in fact == spread }
    if fault.remedy?.patch != nil { fault.excerpts = [] }
    guard let (message, remark, line) = misleadingMessage else { return }
    var quote = Fault.Quote(evidence: line)
    (quote.location, quote.evidence.text) = (report.citation(line), message)
    fault.sideEffect = (remark, quote)
  }

  private static func explains(_ cause: FoundCause, _ incident: Incident) -> Bool {
    cause.incident.map { $0 == incident.root }
      ?? cause.subjects.contains { $0.name == incident.root }
  }

  /// Whether a check is worth showing: it is readable, and its result could change the answer.
  private static func decides(_ check: NextCheck, _ fault: Fault) -> Bool {
    guard ShellText.isPlain(check.command) else { return false }
    guard let cause = fault.cause else { return true }
    // `fix --apply` checks an edit by its result.
    guard fault.remedy?.edits.isEmpty ?? true else { return false }
    return (fault.remedy == nil || cause.confidence < .confirmed && check.separates.count > 1)
      && check.separates.contains(cause.id)
  }

  /// Drops the quotes, excerpts and facts that an earlier fault already shows.
  private static func withoutRepeats(_ faults: [Fault]) -> [Fault] {
    var seen: Set<String> = []
    return faults.map { fault in
      var fault = fault
      fault.quotes = fault.quotes.filter {
        seen.insert($0.evidence.location + $0.evidence.text).inserted
      }
      // The reason of a service that cannot start ends with the engine's message.
      let shown = ([fault.headline] + fault.facts).map(ErrorIdentity.init(message:))
      fault.quotes.removeAll { quote in
        let identity = ErrorIdentity(message: quote.evidence.text)
        return quote.evidence.line == nil && shown.contains { identity.sharesReason(with: $0) }
      }
      fault.excerpts = fault.excerpts.filter {
        seen.insert("\($0.file) \($0.lines.map { "\($0.number) \($0.note)" })").inserted
      }
      fault.facts = fault.facts.filter { seen.insert($0).inserted }
      return fault
    }
  }

  /// Adds the lines of files and the facts that belong to a cause.
  private func describe(_ cause: FoundCause, of subject: FaultSubject, in fault: inout Fault) {
    let (incident, name, remedy) = (subject.incident, subject.name, subject.remedy)
    let supporting = subject.supporting
    fault.excerpts =
      cause.places.isEmpty
      ? FileExcerpt.of(cause.showsOwnLines ? nil : remedy, supporting)
      : FileExcerpt.of(cause.places)
    for (index, quote) in fault.quotes.enumerated()
    where cause.isComposeState && quote.evidence.around == nil {
      let message = cause.title.split(separator: ": ", maxSplits: 1).dropFirst().first
      fault.quotes[index].isInHeadline = message.map(quote.evidence.text.hasSuffix) ?? false
    }
    // A marked line or the engine's own message needs no explanation.
    let isPlain =
      cause.supporting == [cause.id] && cause.isComposeState || !fault.excerpts.isEmpty
      || fault.quotes.contains { $0.evidence.line == nil }
    let apiTitle = supporting.first { $0.kind == .api }.map { Self.title(of: $0, below: name) }
    let explanation = Prose.sentences(cause.explanation, fitting: 150)
    let own = [cause.service, incident?.root].compactMap(\.self) + cause.subjects.map(\.name)
    // Beside a fix, a general explanation adds nothing; a cluster's faults are too unfamiliar for that.
    let addsFact =
      remedy == nil || cause.group == .weaviate || explanation.contains(where: \.isNumber)
      || (cause.objects + own).contains(where: explanation.contains)
    let reason = apiTitle ?? (isPlain || !addsFact ? "" : explanation)
    // The marked port says what the engine's long message says.
    let isQuoted =
      !fault.quotes.isEmpty || cause.failureClass == .portTaken && isPlain
      || incident.flatMap { statuses[$0.root]?.faultTitle } == cause.title
    // The output of Compose is no service, and has no state.
    let isFromComposeOutput = cause.isComposeState && cause.service == nil
    let states =
      isFromComposeOutput
      ? []
      : incident.map { incident in
        let facts = IncidentFacts(incident, name: name, statuses: statuses)
        let state = facts.state(isQuoted: isQuoted, hasAPIFinding: apiTitle != nil)
        return [state, facts.spread].compactMap(\.self) + facts.sizes
      } ?? state(of: name, in: supporting, besides: fault.quotes)
    if let incident {
      let facts = IncidentFacts(incident, name: name, statuses: statuses)
      (fault.spread, fault.countedWork) = (facts.spread, facts.countedWork)
    }
    let shown = ([cause.title] + states).joined(separator: " ")
    fault.facts = (Prose.repeats(reason, shown) ? [] : [reason]) + cause.facts + states
  }

  /// A finding's title, with its services unless it is about the one in the headline.
  private static func title(of group: FindingGroup, below name: String?) -> String {
    let services = group.findings.compactMap(\.service).distinct()
    return services == [name] ? group.title : Prose.naming(services, in: group.title)
  }

  /// The container's state from the engine, for a cause without an incident.
  private func state(
    of service: String?, in supporting: [FindingGroup], besides quotes: [Fault.Quote]
  ) -> [String] {
    let quoted = quotes.map(\.evidence)
    return supporting.flatMap(\.findings).filter {
      $0.kind == .container && $0.severity >= .warning && $0.subject?.name == service
        && !$0.samples.contains(where: quoted.contains)
    }.prefix(1).map { Prose.naming([service].compactMap { $0 }, in: $0.title) }
  }

  /// A ruled-out log message that is often mistaken for the cause, with its explanation.
  private var misleadingMessage: (message: String, remark: String, line: Evidence)? {
    for entry in assessment.ruledOut {
      guard let message = entry.misleadingMessage else { continue }
      let lines = entry.evidence.compactMap { groups[$0]?.quotable }
      guard let line = lines.first(where: { $0.text.contains(message) }) else { continue }
      return (message, "Not the cause: " + Prose.sentences(entry.because, fitting: 70), line)
    }
    return nil
  }
}

extension FindingGroup {
  /// The line that shows a log finding; other kinds have no line to quote.
  var quotable: Evidence? {
    kind == .log ? samples.first { $0.line != nil && !$0.text.isEmpty } : nil
  }
}
