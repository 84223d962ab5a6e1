import Analysis
import Collecting
import Diagnosis
import Docker
import Findings
import Health
import Intake
import Live
import Redaction
import Rendering
package import ReportModel
import Viewing

/// Output of a watch: findings, the diagnosis, the current state and the report.
extension WatchSession {
  /// The number of findings and past diagnoses kept for display.
  private static let maxShown = 200
  private static let maxHistory = 50
  /// Seconds for which a diagnosis has to hold to be remembered.
  private static let minEpisodeSeconds = 5.0

  // MARK: Findings

  /// Reports new findings, and forgets resolved ones so that a recurrence is reported.
  func notify(_ findings: [Finding]) {
    let ended = self.present?.outcome.ended
    var present: [Finding] = []
    for finding in findings {
      if ended?.finding(finding.id, about: finding.subject)?.count == finding.count {
        reportedFindings.forget(finding)
      } else {
        present.append(finding)
      }
    }
    // Keyword hints are scored, but not reported.
    present.removeAll { FailureID.hints.contains($0.id) }
    let time = now
    let new = reportedFindings.new(of: present, minSeverity: options.minSeverity)
    let sorted = new.sorted {
      ($0.first ?? time, $1.severity) < ($1.first ?? time, $0.severity)
    }
    for finding in sorted {
      var entry = WatchFinding(finding, &redactor)
      entry.first = entry.first ?? time
      notifications?.notify(WatchJSON.line(entry))
      guard
        options.showsObjects || entries.admits(finding, hasCrashed: hasCrashed(finding), at: time)
      else { continue }
      newest.insert(entry, at: 0)
      if newest.count > Self.maxShown { newest.removeLast() }
      display.show(entry)
    }
  }

  /// Whether the service of a finding has ended with an error.
  private func hasCrashed(_ finding: Finding) -> Bool {
    events.contains {
      $0.action == "die" && $0.exitCode != 0
        && logs.service(of: $0.container) == finding.subject?.name
    }
      || stack.inspections.contains {
        $0.service == finding.subject?.name && $0.state.exitCode != 0
      }
  }

  // MARK: Diagnosis

  /// Reports the services that recovered since the last diagnosis.
  func reportRecoveries(_ diagnosis: PresentDiagnosis, after last: PresentDiagnosis?) {
    let before = last?.assessment.services ?? []
    let troubled = Set(before.filter { $0.state.isTrouble && $0.state != .stopped }.map(\.name))
    for service in diagnosis.assessment.services
    where troubled.contains(service.name) && [.healthy, .recovered].contains(service.state) {
      display.show(
        WatchChange(
          time: now, service: service.name, container: "", change: "recovered",
          text: "\(service.name): well again"))
    }
  }

  /// Reports a diagnosis if it differs from the last one, or has a new line to explain it.
  func notify(_ diagnosis: PresentDiagnosis) {
    let answer = HeadlineHold.Answer(diagnosis.assessment)
    guard options.showsObjects || headline.admits(answer, at: .now) else { return }
    headline.show(answer)
    let isNew = diagnosis.fingerprint != shownFingerprint
    var next = WatchDiagnosis(
      diagnosis.assessment, failureSummaries: diagnosis.failureSummaries,
      isTakenDown: diagnosis.isTakenDown,
      time: now, since: shown?.since, &redactor)
    // The error itself says more than the name of its class.
    if diagnosis.assessment.causes.first?.isLastResort == true, var active = redactor {
      next.summary = diagnosis.outcome.report.redacted(by: &active).answer.headline
      redactor = active
    }
    if isNew { next.since = beginning(of: next, diagnosis) }
    let before = shown
    shown = next
    // While a fault fades, its cause may go before its last errors do.
    let isFading = diagnosis.isRecovering || next.causes.isEmpty && worst?.causes.isEmpty == false
    if next.isFault, !isFading || worst == nil { worst = next }
    let isFirst = shownFingerprint.isEmpty
    // A partial recovery was already reported.
    let isLess =
      before.map { $0.verdict == next.verdict && $0.causes.map(\.id) == next.causes.map(\.id) }
      ?? false && !next.isTakenDown && shownTroubles.isSuperset(of: diagnosis.troubled)
    (shownFingerprint, shownTroubles) = (diagnosis.fingerprint, Set(diagnosis.troubled))
    if isNew, let before { remember(before, next) }
    let isDifferent = isNew && (!isLess || options.showsObjects)
    if isDifferent { quotedLines = QuotedLines() }
    let hasNewLine = quotedLines.insert(diagnosis.unexplainedLines)
    // A healthy start is not reported.
    if isFirst, next.verdict == .healthy, next.causes.isEmpty, !options.showsObjects { return }
    if isDifferent || hasNewLine { display.show(next) }
  }

  /// The start time of the current state, as far as it is known.
  private func beginning(of next: WatchDiagnosis, _ diagnosis: PresentDiagnosis) -> Timestamp {
    if let recovery = diagnosis.healthySince {
      // A later crash is no part of the episode that ended then.
      let isEpisode = shown?.isFault == true || shown?.isTakenDown == true
      return isEpisode && recovery < shown?.since ?? recovery ? now : recovery
    }
    // A refined diagnosis of the same fault keeps its start time.
    if let shown, let since = shown.since, shown.isFault, next.isFault {
      return since
    }
    guard next.isFault else { return now }
    let services = diagnosis.assessment.incidents.compactMap(\.since)
    let causes = diagnosis.assessment.causes.filter { $0.confidence > .possible }
      .compactMap(\.first)
    let first = (services + causes).min() ?? now
    // The stack was healthy until then.
    return max(first, shown?.since ?? first)
  }

  private func remember(_ before: WatchDiagnosis, _ next: WatchDiagnosis) {
    guard let since = before.since, now.seconds(since: since) >= Self.minEpisodeSeconds,
      before.isFault || before.isTakenDown, !next.isFault || next.isTakenDown
    else { return }
    var past = before.isFault ? worst ?? before : before
    (past.since, worst) = (before.since, nil)
    history.insert(WatchEpisode(past, to: next.since ?? now), at: 0)
    if history.count > Self.maxHistory { history.removeLast() }
  }

  // MARK: Current state

  func showSnapshot(_ moment: ContinuousClock.Instant) {
    let seconds = (moment - traffic.at) / .seconds(1)
    if seconds >= 0.9 {
      traffic = (logs.records, moment, Int(Double(logs.records - traffic.records) / seconds))
    }
    var snapshot = WatchSnapshot()
    snapshot.services = services
    let running = snapshot.services.count { ![.stopped, .completed].contains($0.state) }
    snapshot.title =
      (options.choice.project.map { "\($0): " } ?? "")
      + "\(running) of \(snapshot.services.count) services, \(traffic.rate) lines/s, "
      + "\(logs.records) lines"
    snapshot.clock = Phrase.zonedTime(now)
    snapshot.diagnosis = shown
    snapshot.history = history
    snapshot.findings = newest
    display.show(snapshot) { service in
      self.settledRecords[service]?.lines(self.logs.index, &self.redactor) ?? []
    }
  }

  private var services: [WatchSnapshot.Service] {
    let containers = Dictionary(grouping: stack.inspections, by: \.service)
    let statuses = Dictionary((present?.assessment.services ?? []).map { ($0.name, $0) }) { $1 }
    let names = options.readsInput ? logs.loggedServices : containers.keys.sorted()
    let errors = logs.errorsPerMinute(until: now)
    return names.map { name in
      let own = containers[name] ?? []
      let load = own.compactMap { loads[$0.id] ?? loads[String($0.id.prefix(12))] }.first
      let state = statuses[name]?.state ?? .unknown
      return WatchSnapshot.Service(
        name: name, state: state,
        restarts: own.map(\.restartCount).max() ?? 0, errors: errors[name] ?? [],
        cpu: load?.processor ?? "", memory: load?.memory ?? "")
    }
  }

  // MARK: The report

  /// The report of the last diagnosis, redacted.
  package var report: TriageReport? {
    guard let report = reportWithHistory else { return nil }
    guard var active = redactor else { return report.answered() }
    defer { redactor = active }
    active.keep(report.meaningfulNames)
    return report.redacted(by: &active)
  }

  /// Writes the report that a key press requested.
  func writeRequestedReport() {
    let stamp = now.description.prefix(19).filter { $0 != ":" }
    writeReport(to: options.report ?? "logtriage-\(stamp).html")
  }

  /// Writes the report's file, if one is wanted.
  func writeReport() { if let path = options.report { writeReport(to: path) } }

  private func writeReport(to path: String) {
    if !options.readsInput { evidence.engineInfo = source.program.info }
    conclude()
    // A file is passed on, and the screen is not.
    redactor?.hidesAddresses = true
    defer { redactor?.hidesAddresses = false }
    guard let report else { return }
    do {
      try text(of: report, for: path).writeDefused(to: path)
      display.note("the report is in \(path)")
    } catch {
      problem = "\(path): the report cannot be written"
      display.note("\(path): the report cannot be written")
    }
  }

  /// The report in the format that the extension of a path selects.
  private func text(of report: TriageReport, for path: String) -> String {
    switch path.split(separator: ".").last?.lowercased() {
    case "md", "markdown":
      return MarkdownRenderer(budget: MarkdownRenderer.defaultBudget).render(report)
    case "html", "htm":
      let lines = HTMLRenderer.outages(of: report).addingLines(from: logs.lastRecords) {
        redactor?.redact($0) ?? $0
      }
      return HTMLRenderer().render(report, lines: lines)
    case "json": return JSONRenderer().render(report)
    case "sarif": return SARIFRenderer().render(report)
    default: return TerminalRenderer(columns: 80, detail: .verbose).render(report)
    }
  }

  func reportNotificationProblem() {
    guard let notifications else { return }
    if let problem = notifications.problem { display.note("--on-finding: \(problem)") }
    if notifications.dropped > 0 {
      display.note("--on-finding: too many findings; skipped \(notifications.dropped)")
    }
  }
}
