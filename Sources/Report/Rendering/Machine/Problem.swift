import Diagnosis
import Findings
import JSON
import ReportModel

/// A cause or a risk, as the CI formats list it.
struct Problem {
  /// The raw values are those of SARIF.
  enum Level: String {
    case error, warning, note
  }

  static let verdictID: String = "verdict/faulty"

  var id: String
  var title: String
  var text: String
  var level: Level
  var subjects: [Subject]
  var evidence: [FindingGroup]
  var properties: KeyValuePairs<String, JSONOutput>
  /// The lines of the user's files that its error is about.
  var places: [Place] = []
  /// Log lines that belong to no finding.
  var lines: [Evidence] = []

  /// Where it was seen, the strongest evidence first.
  var locations: [(evidence: Evidence, isCompose: Bool)] {
    evidence.flatMap { group in group.samples.map { ($0, group.kind == .compose) } }
      + places.map { (Evidence(source: $0.file, line: $0.line, text: $0.text), true) }
      + lines.map { ($0, false) }
  }
}

extension TriageReport {
  /// Causes and risks, the most probable first, for formats that list problems.
  var problems: [Problem] {
    let byID = groups.byID
    let located = decisive.filter { !$0.places.isEmpty }
    let causes = assessment.causes.map { cause in
      let headline = answer.faults.first { fault in fault.cause == cause }?.headline ?? cause.title
      return Problem(
        id: cause.id, title: cause.title,
        text: cause.explanation.isEmpty ? headline : "\(headline)\n\n\(cause.explanation)",
        level: cause.confidence == .confirmed
          ? .error : cause.confidence == .likely ? .warning : .note,
        subjects: cause.subjects, evidence: cause.supporting.compactMap { byID[$0] },
        properties: ["confidence": .string(cause.confidence.rawValue)],
        places: located.first { $0.service == cause.incident ?? cause.service }?.places ?? [])
    }
    let unexplained = located.filter { line in !causes.contains { $0.places == line.places } }.map {
      Problem(
        id: "failure/unexplained", title: "An error of \($0.service) points at this line",
        text: $0.evidence.text, level: .note, subjects: [.service($0.service)], evidence: [],
        properties: ["kind": "place"], places: $0.places)
    }
    let isUntold = assessment.verdict == .faulty && causes.allSatisfy { $0.level == .note }
    return causes + unexplained + (isUntold ? [faultWithoutCause] : [])
      + assessment.risks.map { risk in
        Problem(
          id: risk.id, title: risk.explanation,
          text: risk.explanation + (risk.command.map { "\nRun: \($0)" } ?? ""), level: .note,
          subjects: [],
          evidence: risk.evidence.compactMap { byID[$0] }, properties: ["kind": "risk"])
      }
  }

  /// The verdict itself, so that a pipeline shows a fault that no likely cause explains.
  private var faultWithoutCause: Problem {
    let headline = answer.headline
    return Problem(
      id: Problem.verdictID, title: headline, text: headline, level: .error, subjects: [],
      evidence: [], properties: ["kind": "verdict"], lines: decisive.map(\.evidence))
  }
}
