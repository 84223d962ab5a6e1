import Basics
import Findings
import Health

/// Judges a stack by its incidents and their causes, and then by the states of its other services.
struct VerdictTable {
  private let diagnosis: StackDiagnosis

  init(_ diagnosis: StackDiagnosis) { self.diagnosis = diagnosis }

  private var base: EvidenceBase { diagnosis.base }
  private var starts: StackStarts { StackStarts(base.health) }

  /// The result of the first row that applies.
  var judgement: Judgement {
    let accepted = diagnosis.causes.filter(\.isAccepted)
    if !accepted.isEmpty {
      let titles = accepted.prefix(2).map(\.statement).joined(separator: ". Also: ")
      return fault(isOnlyWaiting ? .unknown : .faulty, titles + ".")
    }
    if has(.failing) || has(.blocked) && !has(.recovering) || has(.stopped) && !base.isStopExpected
      || stackErrors.contains(where: { $0.kind == .container || !diagnosis.causes.isEmpty })
    {
      return fault(.faulty, unprovenSummary)
    }
    if has(.suspect, .recovering) || !stackErrors.isEmpty || !diagnosis.causes.isEmpty
      || !NovelErrors(base: base).lines.isEmpty
    {
      return fault(.unknown, unprovenSummary)
    }
    if !waiting.isEmpty {
      return noFault(.unknown, waiting.map { "\($0.name) \($0.reason)." }.joined(separator: " "))
    }
    if has(.starting) { return noFault(.unknown, starts.sentence) }
    let unread = diagnosis.services.filter { $0.basis == .logUnread }.map(\.name)
    if !unread.isEmpty {
      let subject = Phrase.list(unread, max: 3) + (unread.count == 1 ? " works" : " work")
      return noFault(.unknown, "No log or health check shows whether \(subject).")
    }
    // An incident that is only remembered does not show that the stack works again.
    let isEndLogged =
      !base.health.past.isEmpty || diagnosis.recovered.contains { $0.sighting == nil }
    if !diagnosis.recovered.isEmpty, isEndLogged || has(.healthy, .completed) {
      return noFault(.recovered, "Nothing is broken now. " + diagnosis.recovered.summary)
    }
    if has(.healthy, .completed) { return noFault(.healthy, healthySummary) }
    return noFault(.unknown, noEvidenceSummary)
  }

  private func fault(_ verdict: Assessment.Verdict, _ reason: String) -> Judgement {
    let summary = ([reason] + diagnosis.caveats).joined(separator: " ")
    guard let error = diagnosis.unexplainedError, !summary.contains(error) else {
      return Judgement(verdict, summary)
    }
    return Judgement(verdict, "\(summary.trimmingBlanks) The error is: \(error)")
  }

  private func noFault(_ verdict: Assessment.Verdict, _ reason: String) -> Judgement {
    let summary = ([reason] + diagnosis.caveats).joined(separator: " ")
    guard verdict == .unknown else { return Judgement(verdict, summary, isFaultSeen: false) }
    let step = "Run logtriage again in a moment; logtriage --wait waits for the start to finish."
    return Judgement(
      verdict, summary, isFaultSeen: false, services: waiting.map(\.name) + starts.unremarkable,
      nextStep: starts.all.isEmpty ? nil : step)
  }

  /// Whether every accepted cause ends by itself, and nothing else is broken.
  private var isOnlyWaiting: Bool {
    let accepted = diagnosis.entries.filter(\.score.isAccepted)
    guard accepted.allSatisfy(\.isTransient), !has(.stopped) else { return false }
    let explained = Set(accepted.compactMap(\.score.incident))
    return diagnosis.incidents.allSatisfy { explained.contains($0.root) }
  }

  private func has(_ states: ServiceStatus.State...) -> Bool {
    diagnosis.services.contains { states.contains($0.state) }
  }

  /// Errors that belong to no service.
  ///
  /// Those of a compose file count where nothing else was given: beside logs the file may be an
  /// excerpt.
  private var stackErrors: [Finding] {
    base.findings.all.filter { finding in
      guard finding.severity == .error, !base.ended.contains(finding) else { return false }
      if finding.kind == .compose { return base.inputs == ["compose"] }
      return finding.service == nil
    }
  }

  // MARK: Summaries

  /// The first services that are stopped, or else those that start slowly or have exited alone.
  private var waiting: [ServiceStatus] {
    let state: ServiceStatus.State = has(.stopped) ? .stopped : .starting
    let unremarkable = Set(starts.unremarkable)
    let services = diagnosis.services.filter { service in
      service.state == state && !(state == .starting && unremarkable.contains(service.name))
        || service.basis == .exitedAlone || service.basis == .neverServed
    }
    return Array(services.prefix(3))
  }

  /// The sentences of the summary that are about no single service or cause.
  var caveats: [String] {
    guard !diagnosis.causes.contains(where: \.isAccepted) else { return diagnosis.caveats }
    let open = stackFacts + [NovelErrors(base: base).sentence.trimmingBlanks]
    return open.filter { !$0.isEmpty } + diagnosis.caveats
  }

  private var roots: [ServiceStatus] {
    diagnosis.incidents.prefix(3).compactMap { incident in
      diagnosis.services.first { $0.name == incident.root }
    }
  }

  private var stackFacts: [String] {
    // Where a service has the same finding, its bare title would read as the root's.
    let errors = stackErrors.filter { error in
      roots.isEmpty || base.findings.all(error.id).allSatisfy { $0.service == nil }
    }
    return Array(
      Set(errors.map { $0.title.hasSuffix("?") ? $0.title : $0.title + "." }).sorted().prefix(2))
  }

  private var retry: String? {
    let areUntried = roots.allSatisfy { root in
      root.state == .recovering || root.basis == .onlyOtherWork
    }
    guard !roots.isEmpty, areUntried else { return nil }
    return "Repeat the request or job that failed: if it succeeds, these errors are resolved."
  }

  /// The summary of a fault without an accepted cause.
  private var unprovenSummary: String {
    let facts = roots.map { "\($0.name) \($0.reason)." } + stackFacts
    let cause =
      if let retry {
        retry
      } else if facts.isEmpty, let first = diagnosis.causes.first {
        "No failure is confirmed, but check this: \(first.title)."
      } else if base.inputs == ["compose"] {
        "The compose file has errors."
      } else {
        diagnosis.isErrorLocated ? "" : "No known cause explains this evidence."
      }
    return (facts + [cause]).joined(separator: " ") + NovelErrors(base: base).sentence
  }

  private var healthySummary: String {
    let risks = diagnosis.risks.count { !$0.isPending }
    let tail = risks == 0 ? "" : " \(risks) setting\(risks == 1 ? " is risky" : "s are risky")."
    // Nodes that hold different objects or schemas log nothing about it.
    let isUncompared = !base.inputs.contains("api") && base.clusterNodes.count > 1
    let comparison =
      " The data of the nodes was not compared; run `logtriage cluster` to do that."
    let names = diagnosis.services.filter { $0.state != .unknown }.map(\.name)
    let subject = names.count == 1 ? names[0] : "\(names.count) services"
    return "No fault was found in \(subject)." + (isUncompared ? comparison : "") + tail
  }

  private var noEvidenceSummary: String {
    let lines = base.logs.reduce(0) { $0 + $1.records }
    let what = lines == 0 ? "the input" : lines == 1 ? "this record" : "these \(lines) records"
    return "No fault was found in \(what), but neither was any sign that the stack works."
  }
}

extension [Incident] {
  /// One sentence: the number of incidents with their days, or else the latest faults.
  fileprivate var summary: String {
    let outages = compactMap(\.outage).filter(\.countsRequests)
    guard !outages.isEmpty else {
      let latest = map(\.cause.text).distinct().prefix(2)
      return "Earlier: \(latest.joined(separator: ". Before that: "))."
    }
    let starts = compactMap { incident in incident.outage?.first ?? incident.since }
    let days = starts.sorted().map(Phrase.day).distinct()
    let when = days.isEmpty ? "" : days.count == 1 ? " on \(days[0])" : " since \(days[0])"
    let noun = count > outages.count ? "incident" : "outage"
    return "There \(count == 1 ? "was" : "were") \(Phrase.count(count, noun))\(when)."
  }
}
