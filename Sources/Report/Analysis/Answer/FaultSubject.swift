import Basics
import Diagnosis
import Findings
import ReportModel

/// What a fault is about: one error, and at most one explanation of it.
struct FaultSubject {
  let cause: FoundCause?
  /// Nil for a cause without a failing service, and for a fault that only the summary tells.
  let incident: Incident?
  /// The error that the diagnosis has chosen; nil for a failure without a line.
  let error: DecisiveLine?
  /// The remedy of the cause, or else the advice of a rule that matches the error.
  let remedy: Remedy?
  let services: [String]
  /// The service that the sentence of the cause names.
  let name: String?
  /// The state of the root.
  let status: ServiceStatus?
  /// The findings on which the cause rests.
  let supporting: [FindingGroup]
  /// The error, after the message of the engine or of a check that shows the cause.
  let quotes: [Fault.Quote]
  /// Where the application's code raised the error.
  let code: CodeLocation?
  /// Whether a table of the nodes tells the fault, for which no single node is to blame.
  let isSplitCluster: Bool

  init(_ cause: FoundCause?, in incident: Incident?, _ index: FaultSelection) {
    let report = index.report
    let subjects = (cause?.subjects ?? []).filter { [.service, .container].contains($0.kind) }
      .map(\.name)
    let error =
      if let cause {
        report.error(of: cause)
      } else if let incident {
        index.errors[incident.root]?.first
          ?? report.decisive.first { $0.id == incident.outage?.line?.id }
      } else {
        report.decisive.first
      }
    let ofSummary = cause == nil && incident == nil ? error?.service : nil
    let services =
      [cause?.service, incident?.root, ofSummary].compactMap(\.self) + subjects
      + (incident?.affected ?? [])
    let root = cause?.incident ?? services.first ?? ""
    let supporting = cause.map { cause in Self.findings(of: cause, index.groups) } ?? []
    let listed = services.distinct().flatMap { name in index.listed[name] ?? [] }
    let quotes = Self.quotes(of: error, for: cause, supporting).map { quote in
      var result = quote
      result.group = listed.group(of: quote.evidence)
      result.location = report.citation(quote.evidence)
      return result
    }
    self.quotes = quotes
    let isFirstError = error == nil || error?.id == index.errors[root]?.first?.id
    code =
      report.code.first { isFirstError && $0.service == root }
      ?? quotes.compactMap(\.group).first?.code
    // What compose itself states about no service needs no name.
    name =
      cause?.service == nil && cause?.isComposeState == true
      ? nil : services.first ?? error?.service
    let assessment = report.assessment
    let remedy =
      if let cause {
        assessment.remedy(of: cause)
      } else {
        assessment.remedies.first { hint in
          let advised = assessment.cause(of: hint).flatMap(report.error)
          return hint.isHint && (hint.incident == root || assessment.incidents.isEmpty)
            && (advised == nil || advised?.service == error?.service)
        }
      }
    isSplitCluster =
      report.cluster?.groups.count ?? 0 > 1 && cause?.confidence == .confirmed
      && remedy?.joinsCluster == true
      && assessment.effects.contains { effect in effect.table != nil }
    (self.cause, self.incident, self.error, self.services) = (cause, incident, error, services)
    (self.supporting, self.remedy, status) = (supporting, remedy, index.statuses[root])
  }

  /// The errors like the first quote, if that is an error of the root.
  var group: ErrorList.Entry? {
    quotes.first?.group.flatMap { $0.service == status?.name && !$0.isWarning ? $0 : nil }
  }

  /// Whether the error came with none of the failing requests, and so does not speak for them.
  var isErrorBesideOutage: Bool {
    cause == nil && code == nil && status?.basis == nil && incident?.outage != nil
      && incident?.outage?.line == nil && quotes.compactMap(\.group).allSatisfy(\.work.isEmpty)
  }

  private static func findings(of cause: FoundCause, _ groups: [String: FindingGroup])
    -> [FindingGroup]
  {
    cause.supporting.compactMap { groups[$0] }.map { group in
      // Each service has its own line in a finding that marks one, or that is a mismatch.
      var group = group
      let isMismatch = cause.mismatch != nil && group.kind == .compose
      let own = group.findings.filter {
        $0.service == cause.service && (isMismatch || $0.values["marked"] != nil)
      }
      if !own.isEmpty { group.findings = own }
      return group
    }
  }

  private static func quotes(
    of error: DecisiveLine?, for cause: FoundCause?, _ supporting: [FindingGroup]
  ) -> [Fault.Quote] {
    let message = engineMessage(in: supporting).flatMap { engine in
      engine.line == nil || error == nil ? engine : nil
    }
    let titles = [cause?.title, supporting.first { group in group.kind == .log }?.title]
    let keywords = Prose.words(titles.compactMap(\.self))
    return [message, error?.evidence].compactMap(\.self).distinct(by: \.text).map { line in
      Fault.Quote(
        evidence: line, keywords: keywords, objects: cause?.objects ?? error?.objects ?? [])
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
}

extension TriageReport {
  /// The error that a cause explains.
  func error(of cause: FoundCause) -> DecisiveLine? {
    decisive.first { line in line.id == cause.error }
  }

  /// The line of `--explain` that says why the error of a service or a cause is quoted.
  func explanationOfError(of name: String) -> [String] {
    let own = assessment.causes.first { cause in cause.id == name }.flatMap(error)
    guard let line = own ?? decisive.first(where: { $0.service == name }) else { return [] }
    let cause = assessment.causes.first { cause in cause.error == line.id && !cause.isLastResort }
    let reason =
      cause.map { "\($0.id) explains it" } ?? "it ranks first among the lines of its service"
    return ["  quoted error: \(line.evidence.location), because \(reason)"]
  }
}
