import Basics
import Findings
import Health

/// Finds the rule that knows the error behind a cause more exactly than the cause does.
struct RuleAdviceLookup {
  let library: CauseLibrary
  let base: EvidenceBase
  let choice: CauseChoice

  func rule(for candidate: Candidate) -> RuleAdvice? {
    let cause = candidate.cause
    if let own = candidate.rule { return own }
    let isFromRule = library.cause(cause.id)?.isFromRule == true || cause.group == .failureClass
    if isFromRule, candidate.isFromPatternFile {
      let findings = candidate.text?.findings(cause.supporting) ?? []
      return findings.firstResult { RuleAdvice(values: $0.values, meaning: $0.proves) }
        ?? advice(for: candidate.error ?? base.decisive[cause.incident ?? ""])?.rule
        ?? ofUnexplainedConnection(cause)
    }
    guard isGeneral(candidate) else { return nil }
    let replaced = choice.passedOver.map(\.candidate).filter { other in
      other.cause.incident == cause.incident && other.error?.id == candidate.error?.id
    }
    return replaced.firstResult(\.rule) ?? ofDecisiveLine(behind: candidate)
  }

  /// The possible cause of an error that no other explains, if a signature has advice for it.
  func lead(for root: String) -> DiagnosedCause? {
    guard let (found, rule) = advice(for: base.decisive[root]), found.family != "failure" else {
      return nil
    }
    var cause = FoundCause(observed: found.id, found.title, service: root, confidence: .possible)
    (cause.incident, cause.supporting) = (root, [found.id])
    return DiagnosedCause(score: cause, repair: nil, rule: rule)
  }

  /// The advice for an error: that of its class's finding, else of a signature.
  private func advice(for line: DecisiveLine?) -> (finding: Finding, rule: RuleAdvice)? {
    guard let line else { return nil }
    let ofService = base.findings.all.filter { $0.service == line.service }
    let own = ofService.filter { $0.quotes(line.evidence) }
    let ofTrace = ofService.filter { line.signatures.contains($0.id) }
    return (own.filter { $0.family == "failure" } + own + ofTrace).firstResult { finding in
      RuleAdvice(values: finding.values, meaning: finding.proves).map { rule in (finding, rule) }
    }
  }

  /// Whether a cause covers many different messages, and nothing in the stack narrows it down.
  private func isGeneral(_ candidate: Candidate) -> Bool {
    guard candidate.isFromPatternFile else {
      return candidate.hasGeneralAdvice || candidate.repair == nil
    }
    guard let file = library.cause(candidate.cause.id) else { return false }
    return !candidate.isBackedByStack && (file.isGeneral || candidate.repair == nil)
  }

  /// The things to check when a service fails to connect, and the evidence does not show why.
  private func ofUnexplainedConnection(_ cause: FoundCause) -> RuleAdvice? {
    guard !cause.isAccepted, [.connectionRefused, .nameNotResolved].contains(cause.failureClass),
      base.health.services[cause.incident ?? ""]?.status.state == .failing,
      let summary = library.cause(cause.id)?.remedy?.title
    else { return nil }
    return RuleAdvice(values: ["fix": [summary], "rule-source": [cause.id]], meaning: "")
  }

  private func ofDecisiveLine(behind candidate: Candidate) -> RuleAdvice? {
    let cause = candidate.cause
    guard candidate.ground != .failedBuild, let line = candidate.error,
      let failureClass = line.failureClass, let rule = advice(for: line)?.rule, !rule.isUsualGuess
    else { return nil }
    let quotesLine = candidate.complaints.contains { finding in finding.quotes(line.evidence) }
    return quotesLine || [failureClass, .programBug].contains(cause.failureClass) ? rule : nil
  }
}

extension Candidate {
  /// Whether a setting or a check supports it, beyond error messages and exit statuses.
  var isBackedByStack: Bool {
    complaints.contains { finding in
      finding.kind != .log && finding.role != .state && !finding.isStartError
        && !finding.id.hasPrefix("container/exit-")
    }
  }
}

extension Finding {
  fileprivate func quotes(_ line: Evidence) -> Bool {
    samples.contains { $0.location == line.location || $0.text.contains(line.text.trimmingBlanks) }
  }

  /// Whether it is a message with which Docker has refused to start a container.
  var isStartError: Bool { id.hasPrefix("container/start-") || id == "container/not-started" }
}
