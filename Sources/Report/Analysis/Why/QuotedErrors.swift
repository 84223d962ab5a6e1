import Basics
import Diagnosis
import Findings
import Health
import Intake
import ReportModel

/// Chooses the error that every form of the report quotes for each incident.
struct QuotedErrors {
  private let assessed: AssessedFindings
  private let diagnosis: StackDiagnosis
  /// By service.
  private let errors: [String: [ErrorList.Entry]]
  private let knownErrors: [String?: [Finding]]

  init(_ assessed: AssessedFindings, _ diagnosis: StackDiagnosis, _ list: ErrorList) {
    self.assessed = assessed
    self.diagnosis = diagnosis
    errors = Dictionary(grouping: list.entries, by: \.service)
    knownErrors = Dictionary(
      grouping: assessed.all.all.filter { finding in finding.severity == .error }, by: \.service)
  }

  /// The decisive lines in the order of the incidents; the first line of each incident is quoted.
  var lines: [DecisiveLine] {
    var remaining = assessed.decisive.compactMapValues(withoutUnrelatedError)
    var lines: [DecisiveLine] = []
    let members = Dictionary(grouping: remaining.keys.sorted()) { name in
      assessed.health.services[name]?.incident
    }
    for incident in diagnosis.incidents {
      let names = [incident.root] + (members[incident.root] ?? [])
      let cause = diagnosis.causes.first { cause in
        cause.incident == incident.root && cause.confidence > .possible
      }
      var own = withProof(
        of: cause, names.compactMap { name in remaining.removeValue(forKey: name) })
      if let cause, isProvenWithout(own, cause) { continue }
      if let first = own.first, let cause, !cause.isLastResort {
        own[0] = withInnerError(first, proving: cause)
      } else if let first = own.first {
        own[0] = withMainError(first, isClassified: cause != nil)
      }
      if let first = own.first { own[0] = withWholeError(first) }
      if cause == nil, !own.contains(where: { line in line.service == incident.root }),
        assessed.health.services[incident.root]?.status.basis != .inOutage,
        let error = firstError(of: incident.root)
      {
        own.insert(error, at: 0)
      }
      lines += own.map { line in Self.dated(line, within: incident) }
    }
    let unplaced = diagnosis.causes.prefix(1).first { cause in cause.incident == nil }
    lines += withProof(of: unplaced, remaining.keys.sorted().compactMap { name in remaining[name] })
    if lines.isEmpty, diagnosis.incidents.isEmpty, unplaced?.confidence ?? .possible == .possible {
      let suspects = diagnosis.services.filter { service in service.state == .suspect }
      lines += suspects.map(\.name).compactMap(firstError).prefix(1)
    }
    return lines.map(finished)
  }

  /// Nil for a message that is often mistaken for the cause, and that the diagnosis has ruled out.
  private func withoutUnrelatedError(_ line: DecisiveLine) -> DecisiveLine? {
    // An old error does not explain why a service behaves differently since a change.
    if let deviation = assessed.timelines.evidence.workspace?.difference?.departure,
      deviation.service == line.service, assessed.health.services[line.service]?.isDown == false,
      let group = errors[line.service]?.group(of: line.evidence), group.status != .current,
      group.extent.last.time ?? deviation.first < deviation.first
    {
      return deviation.line.text.isEmpty
        ? nil : DecisiveLine(service: line.service, evidence: deviation.line).chosen(as: .change)
    }
    let misleading = diagnosis.ruledOut.compactMap(\.misleadingMessage)
    return misleading.contains(where: line.evidence.text.contains) ? nil : line
  }

  private func finished(_ line: DecisiveLine) -> DecisiveLine {
    var result = line
    // Further lines help only when the cause is unconfirmed.
    if diagnosis.causes.first?.confidence == .confirmed { result.also = [] }
    if line.evidence.hasNestedJSON,
      let error = errors[line.service]?.group(of: line.evidence)?.error,
      error.type != nil
    {
      result.evidence.text = error.text
    }
    return result
  }

  /// An error that an earlier incident had too is quoted where it occurred in this one.
  private static func dated(_ line: DecisiveLine, within incident: Incident) -> DecisiveLine {
    guard let own = incident.outage?.line, own.service == line.service,
      own.failureClass == line.failureClass,
      let age = line.evidence.time.flatMap({ time in own.evidence.time?.seconds(since: time) }),
      age > HealthPolicy.repairDelay, line.failureClass?.isAboutPeer == true
    else { return line }
    return line.chosen(own.evidence, as: line.choice)
  }

  /// Joins a message that was split into several groups, and leads with the one that gives its reason.
  private func withWholeError(_ line: DecisiveLine) -> DecisiveLine {
    let listed = errors[line.service] ?? []
    guard let group = listed.group(of: line.evidence), group.code == nil else { return line }
    let exception = listed.first { entry in
      group.error.type == nil && entry.code != nil && entry.error.type != nil
        && entry.isWarning == group.isWarning && group.givesReason(of: entry)
        && group.isSimultaneous(with: entry)
    }
    if let exception { return line.chosen(exception.sample, as: .exception) }
    guard group.isFragment, !ErrorWords(line.evidence.text).isSentence else { return line }
    let following = listed.filter { entry in
      entry.extent.first.record > group.extent.first.record && !entry.isFragment
        && entry.isNext(to: group)
    }
    let reason = following.min { one, other in one.extent.first.record < other.extent.first.record }
    return reason.map { entry in line.chosen(entry.sample, as: .reason) } ?? line
  }

  // MARK: Without a specific cause

  /// Prefers the error of the failing requests, and then an exception, to a warning or a wrapper.
  private func withMainError(_ line: DecisiveLine, isClassified: Bool) -> DecisiveLine {
    let listed = errors[line.service] ?? []
    let candidates = ([line.evidence] + line.also.prefix(1)).compactMap { evidence in
      listed.group(of: evidence).map { group in (evidence: evidence, group: group) }
    }
    let stated = candidates.filter { _, group in !group.isWarning }
    let current = listed.filter { entry in
      entry.status == .current && entry.id != nil && !entry.isWarning
    }
    let ofRequests = current.first { entry in
      guard !entry.work.isEmpty else { return false }
      // An error of the same request may say more, but not one from long before it.
      return stated.prefix(1).allSatisfy { _, group in
        !isClassified && group.work.isEmpty && group.extent.last.record < entry.extent.first.record
      }
    }
    let exception = stated.isEmpty ? current.first { entry in entry.error.type != nil } : nil
    let rivals = stated.filter { _, group in
      !isClassified || group == listed.group(of: line.evidence)
    }
    let group = (rivals.first { _, group in group.error.type != nil } ?? rivals.first)?.group
    // Of the lines of one trace, the one with the message is quoted.
    let ofGroup = rivals.filter { rival in rival.group == group }.map(\.evidence)
    let message = group?.error.message.prefix(40) ?? ""
    let own = ofGroup.first { evidence in evidence.text.contains(message) } ?? ofGroup.first
    guard let best = (ofRequests ?? exception)?.sample ?? own, best != line.evidence else {
      return line
    }
    var result = line.chosen(best, as: ofRequests == nil ? .exception : .failedWork)
    result.also = [line.evidence] + line.also.filter { other in other != best }
    return result
  }

  /// A known error of a service, or else any that is not routine, where no symptom has a line.
  private func firstError(of service: String) -> DecisiveLine? {
    let known = knownErrors[service] ?? []
    let unknown = errors[service, default: []].filter { entry in
      !entry.isWarning && !entry.isBackground && entry.status != .startup
    }
    let logged: [Evidence] = known.filter { finding in finding.kind == .log }.flatMap(\.samples)
    let ofEngine = known.filter { finding in finding.kind == .container }.flatMap(\.samples)
    let first = (logged + unknown.map(\.sample) + ofEngine).first { line in !line.text.isEmpty }
    return first.map { line in
      DecisiveLine(service: service, evidence: line).chosen(as: .firstError)
    }
  }

  // MARK: With a cause

  /// Whether the engine or an API proves a cause in a running service, and no line is about it.
  private func isProvenWithout(_ lines: [DecisiveLine], _ cause: FoundCause) -> Bool {
    let findings = support(of: cause)
    let cited = Set(findings.flatMap(\.samples).map(\.location))
    let isRelated = lines.contains { line in
      cause.isShown(by: line) || cited.contains(line.evidence.location) || line.follows != nil
        || assessed.health.services[line.service]?.isDown == true
        || cause.confidence < .confirmed && line.failureClass != nil
    }
    return !isRelated && findings.contains { finding in [.api, .container].contains(finding.kind) }
  }

  /// Replaces a wrapper such as `configuration error` by its inner exception, if the cause cites that.
  private func withInnerError(_ line: DecisiveLine, proving cause: FoundCause) -> DecisiveLine {
    let cited = support(of: cause).flatMap(\.samples).map(\.text)
    guard let group = errors[line.service]?.group(of: line.evidence), group.error.type != nil,
      !line.evidence.text.contains(group.error.message),
      cited.contains(where: { text in text.contains(group.error.message) }),
      !cited.contains(where: { text in text.contains(line.evidence.text) })
    else { return line }
    return line.chosen(group.sample, as: .innerException)
  }

  private func support(of cause: FoundCause) -> [Finding] {
    cause.supporting.flatMap { id in assessed.all.all(id) }
  }

  /// Prefers the line that proves a cause to a connection error or an unclassified line.
  private func withProof(of cause: FoundCause?, _ lines: [DecisiveLine]) -> [DecisiveLine] {
    guard let cause, cause.confidence > .possible, var proof = proof(of: cause) else {
      return lines
    }
    guard let first = lines.first else { return [proof] }
    let services = assessed.health.services
    let isDown = services[first.service]?.isDown == true
    let isVague = first.failureClass.map { known in known.isAboutPeer || known == .clusterMembership
    }
    let isOtherError =
      isDown
      ? isSideEffect(first, of: cause, provenBy: proof)
      : first.failureClass == nil || first.failureClass != cause.failureClass
    guard isVague == true || isOtherError,
      !isDown || services[proof.service]?.status.state != .blocked
    else { return lines }
    if let known = lines.first(where: { line in line.evidence.location == proof.evidence.location })
    {
      let isAboutFirst = cause.subjects.contains(.service(first.service))
      return isAboutFirst ? lines : [known] + lines.filter { line in line != known }
    }
    let replaced = lines.filter { line in line.service == proof.service }
    proof.also = replaced.map(\.evidence)
    proof.places = replaced.flatMap(\.places).filter(\.isWrong)
    return [proof] + lines.filter { line in line.service != proof.service }
  }

  /// Whether a crashed service logged a line of another class, and then the error of a confirmed cause.
  private func isSideEffect(
    _ line: DecisiveLine, of cause: FoundCause, provenBy proof: DecisiveLine
  )
    -> Bool
  {
    let cited = support(of: cause).flatMap(\.samples).map(\.text)
    let message =
      errors[line.service]?.group(of: line.evidence)?.error.message ?? line.evidence.text
    return cause.confidence == .confirmed && proof.service == line.service
      && proof.evidence.line ?? 0 > line.evidence.line ?? 0
      && line.failureClass != nil && !cause.isShown(by: line)
      && !cited.contains { text in text.contains(message) || text.contains(line.evidence.text) }
  }

  /// The strongest warning or error that supports a cause, preferably one of a single log.
  private func proof(of cause: FoundCause) -> DecisiveLine? {
    let logged = support(of: cause).filter { finding in
      finding.kind == .log && finding.severity >= .warning && !assessed.ended.contains(finding)
    }
    let ofOneLog = logged.first { finding in
      Set(finding.samples.map(\.source)).count == 1
        && finding.subject.map(cause.subjects.contains) == true
    }
    guard let sample = ofOneLog?.samples.last ?? logged.first?.samples.first,
      let service = ofOneLog?.subject?.name ?? writer(of: sample, among: cause.subjects)
    else { return nil }
    return DecisiveLine(service: service, evidence: sample, failureClass: cause.failureClass)
      .chosen(as: .proof)
  }

  /// Nil if several services share the log of the line.
  private func writer(of line: Evidence, among subjects: [Subject]) -> String? {
    let writers = assessed.timelines.timelines.filter { timeline in
      timeline.activity.lines.tail.first?.source == line.source
    }
    return writers.count == 1 && subjects.contains(.service(writers[0].name))
      ? writers[0].name : nil
  }
}

extension DecisiveLine {
  fileprivate func chosen(_ other: Evidence? = nil, as choice: Choice) -> DecisiveLine {
    var line = self
    (line.evidence, line.choice) = (other ?? evidence, choice)
    return line
  }
}

extension TriageReport {
  /// The lines of `--explain` that say why the error of a service or a cause is quoted.
  func explanationOfError(of name: String) -> [String] {
    let root = assessment.causes.first { cause in cause.id == name }?.incident ?? name
    return decisive.filter { line in line.service == root }.map { line in
      "  quoted error: \(line.evidence.location), because \(line.choice.rawValue)"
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
