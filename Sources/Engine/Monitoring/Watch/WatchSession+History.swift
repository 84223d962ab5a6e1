import ComposeFile
import Analysis
import Collecting
import Diagnosis
import Docker
import Findings
import Intake
import Live
import Redaction
import ReportModel

/// A watch keeps what it sees, since a repair may delete the log at any moment.
extension WatchSession {
  /// How old the kept counts of a present fault may get.
  private static let keepEvery: Duration = .seconds(15)

  /// Nil for piped lines, whose containers are not known.
  var historyKeeper: HistoryKeeper? {
    options.readsInput ? nil : HistoryKeeper(of: stack.inspections, source.environment)
  }

  /// What the history has of the present containers; their first lines are not read yet, so it gives all.
  var keptLogsOfContainers: [KeptLog] {
    guard !options.skipsPast else { return [] }
    let starts = Dictionary(stack.inspections.map { ($0.id, now) }) { first, _ in first }
    let logs = historyKeeper?.history(logStarts: starts).logs ?? []
    return logs.filter { log in starts[log.id] != nil }
  }

  func keepIncidentsIfDue() {
    guard let assessment = present?.assessment else { return }
    let roots = assessment.verdict == .faulty ? assessment.incidents.map(\.root).sorted() : []
    // Only an analysis with the project's folder finds the change behind a new fault.
    if !Set(roots).isSubset(of: kept.roots) { fullAnalyses?.repeatNow() }
    guard roots != kept.roots || ContinuousClock.now - kept.at >= Self.keepEvery else { return }
    kept = (roots, .now)
    keepIncidents()
  }

  /// Stores the evidence of the present faults; a report, which knows the history, later sees how they ended.
  func keepIncidents() {
    guard var outcome = present?.outcome, outcome.report.assessment.verdict == .faulty else {
      return
    }
    outcome.report.assessment.recovered = []
    outcome.secrets = logs.secrets
    var reading = BundleReading(intake: EvidenceIntake(paths: []), outcome: outcome)
    let variables = stack.inspections.map { container in
      container.environment.joined(separator: "\n")
    }
    let files = (evidence.project?.files ?? []).compactMap(evidence.readFile)
    reading.learnOtherSecrets = { [earlier = redactor?.pseudonyms.originals ?? [:]] redactor in
      for text in variables { redactor.learn(text) }
      for bytes in files { redactor.learn(bytes) }
      for secret in earlier.values { redactor.learn(secret: secret) }
    }
    _ = historyKeeper?.keep(reading)
  }
}
