package import Diagnosis
package import Findings
package import Redaction

/// A redacted finding for watch output.
package struct WatchFinding: Equatable, Sendable {
  package var id: String
  var kind: Finding.Kind
  var severity: Severity
  package var title: String
  package var subject: Subject?
  package var count: Int
  package var first: Timestamp?
  package var last: Timestamp?
  /// The first line that shows it; empty for a state.
  package var text: String
  package var source: String

  package init(_ finding: Finding, _ redactor: inout Redactor?) {
    func safe(_ text: String) -> String { redactor?.redact(text) ?? text }
    id = finding.id
    kind = finding.kind
    severity = finding.severity
    title = safe(finding.title)
    subject = finding.subject
    count = finding.count
    (first, last) = (finding.first, finding.last)
    let sample = finding.samples.first
    text = sample.map { safe($0.text) } ?? ""
    source = sample?.source ?? ""
  }

  /// The name of its subject, or `stack`.
  var about: String { subject?.name ?? "stack" }
}

/// The current diagnosis of a watch, redacted.
package struct WatchDiagnosis: Equatable, Sendable {
  package struct Cause: Equatable, Sendable {
    package var id: String
    package var confidence: Confidence
    package var title: String
  }

  package var verdict: Assessment.Verdict
  /// Whether the only problem is that services were stopped on purpose.
  package var isTakenDown: Bool
  /// Whether there is a sign of a fault; an unknown verdict alone is none.
  package var isFault: Bool
  package var summary: String
  package var causes: [Cause]
  /// The engine's state of each failing service, a sentence each.
  package var failureSummaries: [String]
  /// The titles of the remedies, marked if they have a danger.
  package var remedies: [String]
  /// When it was made, and since when it holds.
  package var time: Timestamp?
  package var since: Timestamp?

  package init(
    _ assessment: Assessment, failureSummaries: [String], isTakenDown: Bool, time: Timestamp?,
    since: Timestamp?, _ redactor: inout Redactor?
  ) {
    func safe(_ text: String) -> String { redactor?.redact(text) ?? text }
    verdict = assessment.verdict
    self.isTakenDown = isTakenDown
    isFault = assessment.isBroken
    summary = safe(assessment.summary)
    causes = assessment.causes.filter { $0.confidence > .possible }.prefix(3).map { cause in
      Cause(id: cause.id, confidence: cause.confidence, title: safe(cause.title))
    }
    self.failureSummaries = failureSummaries.map(safe).filter { [summary] in !summary.contains($0) }
    remedies = assessment.remedies.prefix(2).map { remedy in
      (remedy.danger?.isEmpty == false ? "(danger: read the report) " : "") + safe(remedy.title)
    }
    (self.time, self.since) = (time, since)
  }

  /// The verdict in one word.
  package var word: String { isTakenDown ? "STOPPED" : verdict.rawValue.uppercased() }
}

/// A diagnosis that held before the present one.
package struct WatchEpisode: Equatable, Sendable {
  package var from: Timestamp?
  package var to: Timestamp?
  package var word: String
  package var summary: String

  package init(_ diagnosis: WatchDiagnosis, to: Timestamp?) {
    (from, self.to) = (diagnosis.since, to)
    (word, summary) = (diagnosis.word, diagnosis.summary)
  }

  /// `10:12:03 to 10:27:40  FAULTY  …`.
  package var line: String {
    let span = [from, to].compactMap { $0 }.map(WatchPage.clock).joined(separator: " to ")
    return "\(span)  \(word)  \(summary)"
  }
}

/// A state change of a service.
package struct WatchChange: Equatable, Sendable {
  package var time: Timestamp?
  package var service: String
  package var container: String
  /// `started`, `ended`, `stopped`, `removed`, `healthy` and so on.
  var change: String
  package var exitCode: Int?
  /// How often the engine restarted it.
  var restarts: Int?
  /// The change as a sentence.
  package var text: String

  package init(
    time: Timestamp?, service: String, container: String, change: String, exitCode: Int? = nil,
    restarts: Int? = nil, text: String
  ) {
    self.time = time
    self.service = service
    self.container = container
    self.change = change
    self.exitCode = exitCode
    self.restarts = restarts
    self.text = text
  }
}
