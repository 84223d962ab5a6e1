import Basics
import Diagnosis
import Findings
import ReportModel

/// Decides whether the rules and the ignore list that came with an input may take part in its report.
///
/// Noise and ready rules, formats, classes, product facts and endings can all clear a fault. So no
/// kind of rule is judged; the outcomes without and with them are compared.
struct SendersRules {
  let folders: [String]
  /// The outcome without anything of the sender.
  let plain: TriageRun.Outcome

  private static let danger =
    "This advice comes from the sender's rules, not from logtriage. "
    + "It may lose data, so check it before you follow it."
  private static let attribution = "The sender's rules say: "
  private static let adviceKeys = ["fix", "rule-check"]

  /// Whether an outcome with them is better than the plain one in any respect.
  func clearsFault(in taught: TriageRun.Outcome) -> Bool {
    let (before, after) = (plain.report.assessment, taught.report.assessment)
    let states = Dictionary(after.services.map { service in (service.name, service.state) }) { $1 }
    let isServiceCleared = before.services.contains { service in
      Self.gravity(of: states[service.name] ?? .healthy) < Self.gravity(of: service.state)
    }
    let counts = Self.counts(in: taught.report)
    return taught.error != nil || Self.gravity(of: after) < Self.gravity(of: before)
      || isServiceCleared
      || Self.counts(in: plain.report).contains { what, count in counts[what] ?? 0 < count }
  }

  /// The plain outcome, which says what was left out and why.
  func refused(because reason: String) -> TriageRun.Outcome {
    var outcome = plain
    outcome.report.disclosures += folders.map { folder in
      "The sender's rules in \(folder) were not used, because \(reason). "
        + "If you trust them, name that folder with --patterns."
    }
    return outcome
  }

  /// An outcome with them, in which all advice that the plain one lacks is marked and cannot run.
  func attributed(_ taught: TriageRun.Outcome) -> TriageRun.Outcome {
    var outcome = taught
    outcome.safeguards = plain.safeguards
    guard !folders.isEmpty else { return outcome }
    outcome.projectFolders += folders
    outcome.report.disclosures += folders.map { folder in
      "The sender's rules in \(folder) were used. What they explain or advise is the sender's word."
    }
    attributeRemedies(in: &outcome)
    attributeOtherAdvice(in: &outcome.report)
    return outcome
  }

  private func attributeRemedies(in outcome: inout TriageRun.Outcome) {
    let own = plain.report.assessment
    if outcome.report.findings == plain.report.findings,
      outcome.report.assessment.causes == own.causes
    {
      outcome.report.assessment.remedies = own.remedies
      return
    }
    for (index, taught) in outcome.report.assessment.remedies.enumerated() {
      var remedy = taught
      if let same = own.remedies.first(where: taught.advisesTheSame) {
        remedy = same
      } else {
        remedy.caution = [Self.danger, taught.caution].compactMap(\.self).joined(separator: " ")
        (remedy.isApplicable, remedy.trials) = (false, [])
        outcome.sendersCauses.insert(remedy.cause)
      }
      outcome.report.assessment.remedies[index] = remedy
    }
  }

  private func attributeOtherAdvice(in report: inout TriageReport) {
    let own = plain.report.assessment
    if let check = report.assessment.nextCheck, check != own.nextCheck {
      report.assessment.nextCheck?.why = Self.attribution + check.why
    }
    for (index, risk) in report.assessment.risks.enumerated() where !own.risks.contains(risk) {
      report.assessment.risks[index].explanation = Self.attribution + risk.explanation
    }
    for key in Self.adviceKeys {
      let known = Set(plain.report.findings.flatMap { finding in finding.values[key] ?? [] })
      for (index, finding) in report.findings.enumerated() {
        report.findings[index].values[key] = finding.values[key]?.map { advice in
          known.contains(advice) ? advice : Self.attribution + advice
        }
      }
    }
  }

  private static func gravity(of assessment: Assessment) -> Int {
    switch assessment.verdict {
    case .healthy: 0
    case .recovered: 1
    case .unknown: assessment.isFaultSeen ? 3 : 2
    case .faulty: 4
    }
  }

  private static func gravity(of state: ServiceStatus.State) -> Int {
    switch state {
    case .healthy, .completed: 0
    case .recovered: 1
    case .unknown, .starting: 2
    case .recovering: 3
    case .suspect: 4
    case .blocked, .stopped, .failing: 5
    }
  }

  /// What a report counts against a stack.
  private enum Count: Hashable {
    case incidents, allIncidents, causes
    case errors(service: String)
    case currentErrors(service: String)
  }

  private static func counts(in report: TriageReport) -> [Count: Int] {
    let assessment = report.assessment
    var counts: [Count: Int] = [
      .incidents: assessment.incidents.count,
      .allIncidents: assessment.incidents.count + assessment.recovered.count,
      .causes: assessment.causes.count { cause in cause.confidence > .possible },
    ]
    for entry in report.errors.entries where !entry.isWarning && !entry.isKnownNoise {
      counts[.errors(service: entry.service), default: 0] += entry.extent.count
      guard entry.status == .current else { continue }
      counts[.currentErrors(service: entry.service), default: 0] += entry.extent.count
    }
    return counts
  }
}

extension Remedy {
  fileprivate func advisesTheSame(as other: Remedy) -> Bool {
    cause == other.cause && incident == other.incident && title == other.title
      && caution == other.caution && steps == other.steps && changes == other.changes
  }
}
