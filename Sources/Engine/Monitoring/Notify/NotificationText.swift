import Analysis
import Basics
import Diagnosis
import Findings
import Redaction
import Rendering
import ReportModel

/// Writes the messages of `watch --notify`: a few short lines without secrets, the verdict first.
struct NotificationText {
  let host: String
  var redactor = Redactor()

  /// The bytes of one line; five of them fit into a push message.
  private static let maxLineBytes = 300

  /// Hides the secrets of a report as a whole, since a line of a file alone may not show one.
  mutating func redacted(_ report: TriageReport) -> TriageReport {
    redactor.keep(report.meaningfulNames)
    redactor.hidesAddresses = true
    return report.redacted(by: &redactor)
  }

  /// The incident that begins in a service.
  func trouble(of status: ServiceStatus, in project: String, _ report: TriageReport)
    -> StackCondition.Trouble
  {
    let assessment = report.assessment
    let cause = assessment.causes.first { cause in
      cause.confidence > .possible
        && (cause.incident ?? assessment.incidents.first?.root) == status.name
    }
    let incident = assessment.incidents.first { $0.root == status.name }
    let affected = incident?.affected ?? []
    let word = status.state == .suspect && cause == nil ? "UNKNOWN" : "FAULTY"
    let reason = status.faultTitle.map { ": " + $0 } ?? " " + status.reason
    var lines = [headline(word, project, (incident?.replica ?? status.name) + reason)]
    if incident?.outage != nil { lines += incident?.extent.prefix(1).map { "so far: \($0)" } ?? [] }
    if !affected.isEmpty { lines.append("also fails: \(affected.listed(max: 5))") }
    let decisive = report.decisive.first { $0.service == status.name }?.evidence
    lines += explanation(cause, line: decisive, places: report.placeLines(of: status.name), report)
    lines += Self.notes(report.disclosures)
    let name = ShellWord.quoted(project.isEmpty ? status.name : project)
    lines.append("report: logtriage \(name ?? "")")
    return StackCondition.Trouble(
      cause: cause?.id ?? "", message: message(lines),
      summary: summary(
        cause, or: incident?.outage == nil ? status.name + reason : "the outage of \(status.name)"),
      loggedSeconds: incident?.outage?.failures.seconds ?? 0)
  }

  /// The latest outage of a service that is over.
  func pastOutage(of name: String, _ report: TriageReport) -> StackCondition.PastOutage? {
    guard
      let incident = report.assessment.recovered.first(where: {
        $0.root == name && $0.outage != nil
      }),
      let first = incident.since, let last = incident.until
    else { return nil }
    return StackCondition.PastOutage(
      summary: message(Array(incident.extent.prefix(1))), seconds: last.seconds(since: first),
      end: Double(last.nanoseconds) / 1e9)
  }

  /// A fault that no single service has.
  func trouble(of report: TriageReport) -> StackCondition.Trouble {
    let cause = report.assessment.causes.first { $0.confidence > .possible }
    let lines =
      [headline("FAULTY", "", report.assessment.summary)] + explanation(cause, line: nil, report)
      + Self.notes(report.disclosures)
    return StackCondition.Trouble(
      cause: cause?.id ?? "", message: message(lines),
      summary: summary(cause, or: report.assessment.summary))
  }

  func trouble(ofStopped status: ServiceStatus, in project: String, _ report: TriageReport)
    -> StackCondition.Trouble
  {
    let text = "\(status.name) \(status.reason)"
    let lines = [headline("STOPPED", project, text)] + Self.notes(report.disclosures)
    return StackCondition.Trouble(
      cause: "stopped", message: message(lines),
      summary: message([text]), isStop: true)
  }

  func trouble(ofEngine reason: String) -> StackCondition.Trouble {
    let text = "\(StackCondition.engine) does not answer"
    return StackCondition.Trouble(
      message: message([headline("UNKNOWN", "", text), "line: \(reason)"]), summary: text)
  }

  /// The end of an incident: what it was, how long it lasted, and what still fails.
  func recovery(_ recovery: IncidentTracker.Recovery, in condition: StackCondition) -> String {
    let failing = condition.services.filter { $1.isFailing || $1.trouble != nil }
      .filter { $1.project == recovery.project || recovery.project.isEmpty }.keys.sorted()
    let verb = recovery.services.count == 1 ? "is" : "are"
    // A push message may show only its first line.
    let rest = failing.isEmpty ? "" : "; still failing: \(failing.listed(max: 5))"
    let text = "\(Phrase.list(recovery.services, max: 5)) \(verb) well again\(rest)"
    var lines = [headline("RECOVERED", recovery.project, text)]
    lines += recovery.ended.distinct().prefix(5).map { "ended: \($0)" }
    lines += recovery.sizes.prefix(5).map { "in all: \($0)" }
    if let seconds = recovery.seconds.flatMap({ Int(exactly: $0.rounded()) }), seconds >= 0 {
      let (size, unit) = seconds < 120 ? (1, "s") : seconds < 3 * 3600 ? (60, "min") : (3600, "h")
      lines.append("lasted: about \(seconds / size) \(unit)")
    }
    return message(lines + Self.notes(condition.disclosures))
  }

  /// What `x-logtriage` has ignored, with a line for each sentence, so that no cut removes its origin.
  private static func notes(_ disclosures: [String]) -> [String] {
    disclosures.flatMap { text in
      text.replacing(". ", with: ".\n").split(separator: "\n").map { sentence in "note: \(sentence)"
      }
    }
  }

  private func summary(_ cause: FoundCause?, or state: String) -> String {
    message([cause.map { "\($0.title) [\($0.id)]" } ?? state])
  }

  /// The message of `--notify-test`.
  func test(project: String) -> String {
    message([headline("TEST", project, "messages of logtriage watch arrive here")])
  }

  private func headline(_ word: String, _ project: String, _ text: String) -> String {
    "\(word)  \(project.isEmpty ? "" : project + " on ")\(host): \(text)"
  }

  private func explanation(
    _ cause: FoundCause?, line: Evidence?, places: [String] = [], _ report: TriageReport
  )
    -> [String]
  {
    let supporting = report.findings.first {
      $0.kind == .log && cause?.supporting.contains($0.id) == true
    }
    let quote = (line ?? supporting?.samples.first).map { ["line: \($0.text)"] } ?? []
    guard let cause else { return ["cause: not known"] + quote + places }
    var lines =
      ["cause (\(cause.confidence.rawValue)): \(cause.title) [\(cause.id)]"] + quote + places
    if let remedy = report.assessment.remedy(of: cause) {
      // The text of a danger does not fit, and a part of it would mislead.
      let warning = remedy.danger?.isEmpty == false ? "(danger: read the report first) " : ""
      lines.append("fix: \(warning)\(remedy.title)")
    }
    return lines
  }

  /// Redacts before it shortens, since a cut may leave a part of a secret unrecognisable.
  private func message(_ lines: [String]) -> String {
    var redactor = redactor
    return lines.map { line in
      let safe = SanitizedText.line(redactor.redact(line))
      guard safe.utf8.count > Self.maxLineBytes else { return safe }
      var bytes = 0
      return safe.prefix {
        bytes += $0.utf8.count
        return bytes <= Self.maxLineBytes
      } + "…"
    }.joined(separator: "\n")
  }
}
