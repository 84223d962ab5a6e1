import Basics
import Diagnosis
import Findings
import ReportModel

extension Fault {
  private static let ofConnections: Set<FailureClass?> = [
    .nameNotResolved, .connectionRefused, .peerUnreachable, .notReadyYet, .wrongCredentials,
  ]

  /// Adds the place in the code and the recent changes of the fault's own service.
  mutating func addWorkspace(of report: TriageReport, _ status: ServiceStatus?) {
    for index in quotes.indices { quotes[index].location = report.citation(quotes[index].evidence) }
    guard let status else { return }
    mayBeOver = status.state == .recovering
    // A line that is marked as wrong, or a state of compose, says more than a mere hint.
    let isTakenBack = remedy?.takenBack.isEmpty == false
    let wantsHints = isTakenBack || excerpts.isEmpty && cause?.isComposeState != true
    changes = report.changes.filter {
      $0.service == status.name && (wantsHints || $0.workedUntil != nil)
    }
    if isTakenBack { return excerpts.removeAll() }
    let code = report.code.first { $0.service == status.name } ?? errors.first?.code
    // A line that came with none of the failing work is quoted, but does not speak for it.
    let isAside =
      cause == nil && code == nil && status.basis == nil && errors.allSatisfy(\.work.isEmpty)
      && report.assessment.incidents.contains {
        $0.root == status.name && $0.outage != nil && $0.outage?.line == nil
      }
    if !isAside { nameError(of: status, raisedAt: code) }
    // Where a client fails to reach its server or to log in, the call that tried says nothing.
    guard let code, excerpts.isEmpty, !Self.ofConnections.contains(cause?.failureClass) else {
      return
    }
    let inContainer = code.file == nil ? "" : " (\(code.path) in the container)"
    if let text = code.text {
      var excerpt = FileExcerpt(
        file: code.file ?? code.path, lines: [FileExcerpt.Line(number: code.line, text: text)])
      excerpt.remark = code.isEditedSince ? " (as it was; saved again since)" : inContainer
      excerpts = [excerpt]
    } else {
      facts.insert("The error is in \(code.location)\(inContainer)", at: 0)
    }
  }
}

extension TriageReport {
  /// Where a reader finds a line: in its file, or for a running stack by service and time.
  func citation(_ evidence: Evidence) -> String {
    guard let source = Self.liveSource(evidence.source) else { return evidence.location }
    // The name of a bundle's own file does not say what it holds.
    let isOfEngine = evidence.line == nil && !evidence.source.hasPrefix("logs/")
    guard isLive else { return evidence.location + (isOfEngine ? " (\(source))" : "") }
    return source + (evidence.time.map { ", \(Phrase.zonedTime($0))" } ?? "")
  }

  /// The report with the origin of each file of a running stack in place of its name.
  var withLiveSources: TriageReport {
    guard isLive else { return self }
    func rename(_ evidence: inout Evidence) {
      guard let source = Self.liveSource(evidence.source) else { return }
      let isPrinted =
        evidence.source.hasPrefix("logs/") && Evidence.logFile(at: evidence.source) == nil
      evidence.source = isPrinted ? "docker logs \(source)" : source
    }
    var report = self
    for index in findings.indices {
      for sample in findings[index].samples.indices {
        rename(&report.findings[index].samples[sample])
      }
    }
    for index in decisive.indices {
      rename(&report.decisive[index].evidence)
      for other in decisive[index].also.indices { rename(&report.decisive[index].also[other]) }
    }
    for index in unexplained.indices { rename(&report.unexplained[index].sample) }
    return report
  }

  /// What a member of a temporary bundle was read from; nil for a file of the project.
  private static func liveSource(_ path: String) -> String? {
    if let file = Evidence.logFile(at: path) { return "\(file.service):\(file.path)" }
    return switch path {
    case "inspect.json": "docker inspect"
    case "events.jsonl": "docker events"
    case "ps.jsonl": "docker ps"
    case "checks.json": "check of the container"
    case _ where path.hasPrefix("logs/") && path.hasSuffix(".log"):
      String(path.dropFirst("logs/".count).dropLast(".log".count))
    default: nil
    }
  }
}

extension RecentChange {
  private static let maxRows = 6
  private static let maxSecondsToFailure = 120

  /// Whether the service worked with it for so long that it is no lead, unless the error names it.
  var hasLasted: Bool { hasWorkedSince && secondsBefore ?? .max > Self.maxSecondsToFailure }

  /// A clause with the first line of a deletion, which the reader cannot look up in the file.
  var removal: String {
    guard let line = lines.first, !lines.contains(where: \.isAdded) else { return "" }
    return "; removed: " + Wrapping.cut(SanitizedText.line(line.text.trimmingBlanks), width: 60)
  }

  /// The changed lines with their numbers and signs.
  var rows: [(text: String, isAdded: Bool?)] {
    if lines.count == 2, lines[0].text == lines[1].text, lines[0].isAdded != lines[1].isAdded {
      let text = SanitizedText.line(lines[1].text.trimmingBlanks)
      return [("\(lines[1].number)   \(text)  (the value changed)", nil)]
    }
    let named = lines.firstIndex { $0.number == namedLine } ?? 0
    let shown = lines.prefix(max(named + 1, Self.maxRows)).suffix(Self.maxRows)
    let digits = shown.map { String($0.number).count }.max() ?? 1
    let indent = shown.map { $0.text.prefix { $0 == " " }.count }.min() ?? 0
    let rows = shown.map { line -> (text: String, isAdded: Bool?) in
      let number = blanks(digits - String(line.number).count) + String(line.number)
      let text = SanitizedText.line(String(line.text.dropFirst(indent)))
      return ("\(number) \(line.isAdded ? "+" : "-") \(text)", line.isAdded)
    }
    return rows + (lines.count > shown.count ? [("more lines have changed", nil)] : [])
  }
}
