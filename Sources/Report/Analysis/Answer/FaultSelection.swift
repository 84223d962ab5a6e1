import Basics
import Diagnosis
import Findings
import ReportModel

/// Pairs incidents with their causes and selects the minimal evidence for each.
struct FaultSelection {
  private let report: TriageReport
  private let groups: [String: FindingGroup]
  /// By service, since a bundle may have thousands of incidents.
  private let statuses: [String: ServiceStatus]
  private let decisive: [String: [DecisiveLine]]
  private let listed: [String: [ErrorList.Entry]]
  private var assessment: Assessment { report.assessment }

  init(_ report: TriageReport) {
    self.report = report
    groups = report.groups.byID
    statuses = Dictionary(report.assessment.services.map { ($0.name, $0) }) { first, _ in first }
    decisive = Dictionary(grouping: report.decisive, by: \.service)
    listed = Dictionary(grouping: report.errors.entries, by: \.service)
  }

  /// One fault for each accepted cause and for each incident without one, in the incidents' order.
  var faults: [Fault] {
    guard assessment.verdict == .faulty || assessment.verdict == .unknown && assessment.isFaultSeen
    else { return [] }
    var remaining = assessment.causes.filter { $0.confidence > .possible }
    var faults: [Fault] = []
    var explained: Set<String> = []
    for incident in assessment.incidents {
      let own = remaining.filter { Self.explains($0, incident) }
      remaining.removeAll(where: own.contains)
      let found = own.map { fault(of: $0, in: incident) }
      faults += found
      explained.formUnion(found.flatMap(\.services))
      // The nodes of a cluster are several roots with one cause.
      if own.isEmpty, !explained.contains(incident.root) { faults.append(fault(of: incident)) }
    }
    faults += remaining.map { fault(of: $0, in: nil) }
    if faults.isEmpty { faults = [faultOfSummary] }
    if faults[0].cause != nil, let (message, remark, _) = misleadingMessage {
      faults[0].quotes.removeAll { quote in quote.evidence.text.contains(message) }
      faults[0].facts.append(remark)
    }
    faults[0].effects = assessment.effects
    if let check = assessment.nextCheck {
      let index = faults.firstIndex { fault in
        fault.cause.map { cause in check.separates.contains(cause.id) } ?? false
      }
      if Self.decides(check, faults[index ?? 0]) { faults[index ?? 0].check = check }
    }
    for index in faults.indices {
      let root = faults[index].cause?.incident ?? faults[index].services.first
      if faults[index].cause == nil, let hint = hint(for: root) {
        faults[index].remedy = hint
        // The rule may be about the error of another service of the incident.
        let advised = assessment.cause(of: hint).flatMap(report.error)
        if advised?.service != faults[index].error?.service { faults[index].quote(advised) }
      }
      faults[index].findGroups(
        among: faults[index].services.distinct().flatMap { listed[$0] ?? [] })
      faults[index].addWorkspace(of: report, root.flatMap { statuses[$0] })
      faults[index].addSubject()
      faults[index].mark(faults[index].error?.places ?? [])
      faults[index].setCoincidencesAside()
      if let incident = assessment.incidents.first(where: { $0.root == root }),
        let server = incident.server
      {
        faults[index].blame(server, for: incident, decisive[server]?.first)
      }
      GeneralStep(report).add(to: &faults[index])
    }
    if report.cluster?.groups.count ?? 0 > 1 { reduceToTable(&faults[0]) }
    return Self.withoutRepeats(faults)
  }

  /// Leaves a split cluster to its table: no single node is at fault, and its routine lines add nothing.
  private func reduceToTable(_ fault: inout Fault) {
    guard let cause = fault.cause, cause.confidence == .confirmed,
      fault.remedy?.joinsCluster == true, fault.effects.contains(where: { $0.table != nil })
    else { return }
    fault.headline = cause.title
    fault.quotes.removeAll { quote in quote.group?.isWarning != false }
    fault.facts.removeAll { [spread = fault.spread] fact in fact == spread }
    if fault.remedy?.patch != nil { fault.excerpts = [] }
    guard let (message, remark, line) = misleadingMessage else { return }
    var quote = Fault.Quote(evidence: line)
    (quote.location, quote.evidence.text) = (report.citation(line), message)
    fault.sideEffect = (remark, quote)
  }

  /// The advice of the rule that matches an error, for a fault without an accepted cause.
  private func hint(for root: String?) -> Remedy? {
    assessment.remedies.first { remedy in
      remedy.isHint && (remedy.incident == root || assessment.incidents.isEmpty)
    }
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

  // MARK: With a cause

  private func fault(of cause: FoundCause, in incident: Incident?) -> Fault {
    let supporting = cause.supporting.compactMap { groups[$0] }.map { group in
      // Each service has its own line in a finding that marks one, or that is a mismatch.
      var group = group
      let isMismatch = cause.mismatch != nil && group.kind == .compose
      let own = group.findings.filter {
        $0.service == cause.service && (isMismatch || $0.values["marked"] != nil)
      }
      if !own.isEmpty { group.findings = own }
      return group
    }
    let subjects = cause.subjects.filter { $0.kind == .service || $0.kind == .container }
      .map(\.name)
    let services = [cause.service, incident?.root].compactMap { $0 } + subjects
    let remedy = assessment.remedy(of: cause)
    let name = name(of: cause, in: incident, subjects, supporting)
    var fault = Fault(
      headline: headline(of: cause, name: name), services: services + (incident?.affected ?? []),
      cause: cause)
    fault.remedy = remedy
    fault.error = report.error(of: cause)
    fault.quotes = Self.quotes(of: fault.error, for: cause, supporting)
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
    // Beside a fix, a general explanation adds nothing; a cluster's faults are too unfamiliar for that.
    let addsFact =
      remedy == nil || cause.group == .weaviate || explanation.contains(where: \.isNumber)
      || (cause.objects + services).contains(where: explanation.contains)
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
    return fault
  }

  /// A finding's title, with its services unless it is about the one in the headline.
  private static func title(of group: FindingGroup, below name: String?) -> String {
    let services = group.findings.compactMap(\.service).distinct()
    return services == [name] ? group.title : Prose.naming(services, in: group.title)
  }

  /// The service that the headline names.
  private func name(
    of cause: FoundCause, in incident: Incident?, _ subjects: [String],
    _ supporting: [FindingGroup]
  ) -> String? {
    // What compose itself states about no service needs no name.
    if cause.service == nil, cause.isComposeState { return nil }
    if let known = cause.service ?? incident?.root { return known }
    let configured = supporting.first { $0.kind == .compose }?.subjects.map(\.name) ?? []
    if configured.count == 1 { return configured[0] }
    if subjects.count > 2 { return "\(subjects[0]) +\(subjects.count - 1)" }
    return report.decisive.map(\.service).first(where: subjects.contains) ?? subjects.first
  }

  private func headline(of cause: FoundCause, name: String?) -> String {
    let isConfirmed = cause.confidence == .confirmed
    guard let name else {
      return isConfirmed ? cause.title : "Probably \(Prose.continuing(cause.title))"
    }
    if cause.title.lowercased().hasPrefix(name.lowercased() + " ") {
      if isConfirmed { return cause.title }
      if cause.mismatch != nil { return name + " probably" + cause.title.dropFirst(name.count) }
    }
    return "\(name): \(isConfirmed ? "" : "probably ")\(Prose.continuing(cause.title))"
  }

  /// The error that a cause explains, after the message of the engine or of a check that shows the cause.
  private static func quotes(
    of error: DecisiveLine?, for cause: FoundCause, _ supporting: [FindingGroup]
  )
    -> [Fault.Quote]
  {
    let message = engineMessage(in: supporting).flatMap { engine in
      engine.line == nil || error == nil ? engine : nil
    }
    let logs = supporting.filter { group in group.kind == .log }
    let keywords = Prose.words([cause.title] + logs.prefix(1).map(\.title))
    return [message, error?.evidence].compactMap(\.self).distinct(by: \.text).map { line in
      Fault.Quote(evidence: line, keywords: keywords, objects: cause.objects)
    }
  }

  /// The result of a live check, or what Docker says if that is the strongest evidence.
  private static func engineMessage(in supporting: [FindingGroup]) -> Evidence? {
    let check = supporting.first { group in group.findings.contains(where: \.isLiveCheck) }
    let strongest = check ?? supporting.first { group in group.kind != .compose }
    guard let strongest, strongest.kind == .container else { return nil }
    // `nobody` or `exit code 127` says no more than the state of the service.
    return strongest.samples.first { sample in sample.text.split(separator: " ").count > 3 }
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

  // MARK: Without a cause

  private func fault(of incident: Incident) -> Fault {
    let status = statuses[incident.root]
    var fault = Fault(
      headline: status?.sentence ?? "\(incident.root) fails",
      services: [incident.root] + incident.affected)
    fault.quote(decisive[incident.root]?.first ?? incident.outage?.line)
    let facts = IncidentFacts(incident, name: nil, statuses: statuses)
    fault.facts = [facts.spread].compactMap(\.self) + facts.sizes
    fault.countedWork = facts.countedWork
    return fault
  }

  /// The fault for a verdict without an incident or an accepted cause.
  private var faultOfSummary: Fault {
    let possible = assessment.causes.prefix(1).flatMap(\.supporting).compactMap { groups[$0] }
    var fault = Fault(
      headline: assessment.sentence, services: report.decisive.prefix(1).map(\.service))
    fault.quote(report.decisive.first)
    fault.excerpts = FileExcerpt.of(nil, report.groups.filter { $0.severity == .error } + possible)
    return fault
  }
}

extension FindingGroup {
  /// The line that shows a log finding; other kinds have no line to quote.
  var quotable: Evidence? {
    kind == .log ? samples.first { $0.line != nil && !$0.text.isEmpty } : nil
  }
}
