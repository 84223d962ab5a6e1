import Basics
import Diagnosis
import Findings
import Health
import Intake
import ReportModel

/// Lists the errors that a report quotes: for each incident, first the one that its cause explains.
struct QuotedErrors {
  private let assessed: AssessedFindings
  private let diagnosis: StackDiagnosis
  private let list: ErrorList

  init(_ assessed: AssessedFindings, _ diagnosis: StackDiagnosis, _ list: ErrorList) {
    (self.assessed, self.diagnosis, self.list) = (assessed, diagnosis, list)
  }

  /// In the order of the incidents, with one line for each further service.
  var lines: [DecisiveLine] {
    let ranked = Dictionary(grouping: assessed.decisive.values.sorted { $0.service < $1.service }) {
      line in
      assessed.health.services[line.service]?.incident
    }
    var lines = diagnosis.incidents.flatMap { incident in
      let ofRoot = assessed.decisive[incident.root]
      let own = errors(
        at: incident.root, [ofRoot].compactMap(\.self) + (ranked[incident.root] ?? []))
      let isUnexplained = !accepted.contains { cause in cause.incident == incident.root }
      let needsLine =
        isUnexplained && ofRoot == nil
        && assessed.health.services[incident.root]?.status.basis != .inOutage
      return ([needsLine ? firstError(of: incident.root) : nil].compactMap(\.self) + own)
        .map { line in dated(line, within: incident) }
    }
    let roots = Set(diagnosis.incidents.map(\.root))
    lines += errors(at: nil, (ranked[nil] ?? []).filter { line in !roots.contains(line.service) })
    if lines.isEmpty, roots.isEmpty, accepted.isEmpty {
      let suspects = diagnosis.services.filter { service in service.state == .suspect }
      lines += suspects.map(\.name).compactMap(firstError).prefix(1)
    }
    return lines.distinct(by: \.id).map(finished)
  }

  private var accepted: [FoundCause] {
    diagnosis.causes.filter { cause in cause.confidence > .possible }
  }

  /// The errors that the causes of an incident explain, and then the first-ranked ones of the other services.
  private func errors(at root: String?, _ ranked: [DecisiveLine]) -> [DecisiveLine] {
    let causes = accepted.filter { cause in cause.incident == root }
    // The lines say nothing about a fault that the engine or an API shows.
    if root != nil, !causes.isEmpty, causes.allSatisfy({ cause in cause.error == nil }) {
      return []
    }
    let explained = causes.compactMap { cause in
      diagnosis.explainedErrors.first { $0.id == cause.error }
    }
    let misleading = diagnosis.ruledOut.compactMap(\.misleadingMessage)
    return explained
      + ranked.filter { line in
        !explained.contains { error in error.service == line.service }
          && !misleading.contains(where: line.evidence.text.contains)
      }
  }

  private func finished(_ line: DecisiveLine) -> DecisiveLine {
    var result = line
    let others =
      [assessed.decisive[line.service]].compactMap(\.self)
      + (assessed.otherErrors[line.service] ?? [])
    // Further lines help only when the cause is unconfirmed.
    let isConfirmed = diagnosis.causes.first?.confidence == .confirmed
    result.also =
      isConfirmed
      ? [] : Array((line.also + others.filter { $0.id != line.id }.map(\.evidence)).prefix(2))
    if line.evidence.hasNestedJSON, let error = list.entries.group(of: line)?.error,
      error.type != nil
    {
      result.evidence.text = error.text
    }
    return result
  }

  /// An error that an earlier incident had too is quoted where it occurred in this one.
  private func dated(_ line: DecisiveLine, within incident: Incident) -> DecisiveLine {
    guard let own = incident.outage?.line, own.service == line.service,
      let time = line.evidence.time,
      own.evidence.time?.seconds(since: time) ?? 0 > HealthPolicy.repairDelay
    else { return line }
    let isSamePeerError =
      own.failureClass == line.failureClass && line.failureClass?.isAboutPeer == true
    let belongsToPastIncident =
      line.evidence.errorKey?.matches(own.evidence.errorKey) == true
      && assessed.health.past.contains { past in past.overlaps(time, time) }
    guard isSamePeerError || belongsToPastIncident else { return line }
    var result = line
    result.evidence = own.evidence
    return result
  }

  /// A known error of a service, or else any that is not routine, where no symptom has a line.
  private func firstError(of service: String) -> DecisiveLine? {
    let known = assessed.all.all.filter { finding in
      finding.severity == .error && finding.service == service
    }
    let unknown = list.entries.filter { entry in
      entry.service == service && !entry.isWarning && !entry.isBackground
        && entry.status != .startup
    }
    let logged: [Evidence] = known.filter { finding in finding.kind == .log }.flatMap(\.samples)
    let ofEngine = known.filter { finding in finding.kind == .container }.flatMap(\.samples)
    let first = (logged + unknown.map(\.sample) + ofEngine).first { line in !line.text.isEmpty }
    return first.map { line in DecisiveLine(service: service, evidence: line) }
  }
}

extension TriageReport {
  /// The error that a cause explains.
  func error(of cause: FoundCause) -> DecisiveLine? {
    decisive.first { line in line.id == cause.error }
  }

  /// The line of `--explain` that says why the error of a service or a cause is quoted.
  func explanationOfError(of name: String) -> [String] {
    let own = assessment.causes.first { cause in cause.id == name }.flatMap(error)
    return [own ?? decisive.first { line in line.service == name }].compactMap(\.self).map { line in
      let cause = assessment.causes.first { cause in cause.error == line.id && !cause.isLastResort }
      let reason =
        cause.map { cause in "\(cause.id) explains it" }
        ?? "it ranks first among the lines of its service"
      return "  quoted error: \(line.evidence.location), because \(reason)"
    }
  }

  /// Adds the quoted error to a summary that names no specific cause.
  mutating func addErrorToSummary() {
    let cause = assessment.causes.first { cause in cause.confidence > .possible }
    guard cause?.isLastResort ?? true, let line = decisive.first,
      line.service == assessment.incidents.first?.root,
      let group = errors.entries.filter({ entry in entry.service == line.service }).group(
        of: line.evidence),
      !group.isWarning
    else { return }
    let error = group.error(in: line.evidence).text
    guard !assessment.summary.contains(error) else { return }
    assessment.summary = "\(assessment.summary.trimmingBlanks) The error is: \(error)"
  }
}
