import Basics
import Diagnosis
import Findings
import Redaction
import ReportModel

/// Writes the messages of `watch --notify`: a few short lines without secrets, the verdict first.
struct NotificationText {
  let host: String
  var redactor = Redactor()

  /// The bytes of one line; five of them fit into a push message.
  private static let maxLineBytes = 300

  /// The incident that begins in a service.
  func trouble(of status: ServiceStatus, in project: String, _ report: TriageReport)
    -> StackCondition.Trouble
  {
    let assessment = report.assessment
    let cause = assessment.causes.first { cause in
      cause.confidence > .possible
        && (cause.incident ?? assessment.incidents.first?.root) == status.name
    }
    let affected = assessment.incidents.first { $0.root == status.name }?.affected ?? []
    let word = status.state == .suspect && cause == nil ? "UNKNOWN" : "FAULTY"
    let reason = status.faultTitle.map { ": " + $0 } ?? " " + status.reason
    var lines = [headline(word, project, status.name + reason)]
    if !affected.isEmpty { lines.append("also fails: \(affected.listed(max: 5))") }
    let decisive = report.decisive.first { $0.service == status.name }?.evidence
    lines += explanation(cause, line: decisive, report)
    let name = ShellWord.quoted(project.isEmpty ? status.name : project)
    lines.append("report: logtriage \(name ?? "")")
    return StackCondition.Trouble(cause: cause?.id ?? "", message: message(lines))
  }

  /// A fault that no single service has.
  func trouble(of report: TriageReport) -> StackCondition.Trouble {
    let cause = report.assessment.causes.first { $0.confidence > .possible }
    let lines =
      [headline("FAULTY", "", report.assessment.summary)] + explanation(cause, line: nil, report)
    return StackCondition.Trouble(cause: cause?.id ?? "", message: message(lines))
  }

  func trouble(ofStopped status: ServiceStatus, in project: String) -> StackCondition.Trouble {
    let line = headline("STOPPED", project, "\(status.name) \(status.reason)")
    return StackCondition.Trouble(cause: "stopped", message: message([line]), isStop: true)
  }

  func trouble(ofEngine reason: String) -> StackCondition.Trouble {
    let line = headline("UNKNOWN", "", "\(StackCondition.engine) does not answer")
    return StackCondition.Trouble(message: message([line, "line: \(reason)"]))
  }

  /// The end of an incident; `remaining` are the services whose incidents go on.
  func recovery(of service: String, in project: String, remaining: [String]) -> String {
    let rest = remaining.isEmpty ? [] : ["not well yet: \(remaining.listed(max: 5))"]
    return message([headline("RECOVERED", project, "\(service) is well again")] + rest)
  }

  /// The message of `--notify-test`.
  func test(project: String) -> String {
    message([headline("TEST", project, "messages of logtriage watch arrive here")])
  }

  private func headline(_ word: String, _ project: String, _ text: String) -> String {
    "\(word)  \(project.isEmpty ? "" : project + " on ")\(host): \(text)"
  }

  private func explanation(_ cause: CauseScore?, line: Evidence?, _ report: TriageReport)
    -> [String]
  {
    let supporting = report.findings.first {
      $0.kind == .log && cause?.supporting.contains($0.id) == true
    }
    let quote = (line ?? supporting?.samples.first).map { ["line: \($0.text)"] } ?? []
    guard let cause else { return ["cause: not known"] + quote }
    var lines = ["cause (\(cause.confidence.rawValue)): \(cause.title) [\(cause.id)]"] + quote
    let assessment = report.assessment
    // Two incidents may have causes of one id; remedies are in the order of the causes.
    let earlier = assessment.causes.prefix { $0 != cause }.count { $0.id == cause.id }
    if let remedy = assessment.remedies.filter({ $0.cause == cause.id }).dropFirst(earlier).first {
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
