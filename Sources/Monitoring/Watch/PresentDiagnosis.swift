package import Analysis
import Diagnosis
import Findings
import Health
import ReportModel

/// One analysis during a watch, with what the screen needs of it.
package struct PresentDiagnosis {
  package let outcome: TriageRun.Outcome

  var assessment: Assessment { outcome.report.assessment }

  /// The services that are in trouble.
  private var inTrouble: [ServiceStatus] { assessment.services.filter(\.state.isTrouble) }

  /// A sentence for each service in trouble, with its decisive line.
  var complaints: [String] {
    inTrouble.map { service in
      let line = outcome.report.decisive.first { $0.service == service.name }
      return "\(service.name) \(service.reason)"
        + (line.map { "; its log: \($0.evidence.text)" } ?? "")
    }
  }

  /// Each service in trouble with the row that decided: another text is another diagnosis.
  var troubled: [String] { inTrouble.map { "\($0.name) \($0.rule)" } }

  /// Whether all that was in trouble only waits for a sign that it works again.
  var isRecovering: Bool { inTrouble.allSatisfy { $0.state == .recovering } }

  /// Whether nothing is wrong but that somebody stopped services.
  var isTakenDown: Bool {
    !assessment.isFaultSeen && assessment.services.contains { $0.state == .stopped }
  }

  /// Since when all is well again; nil where it is not, or was all along.
  var wellSince: Timestamp? {
    assessment.verdict == .recovered ? assessment.recovered.compactMap(\.last).max() : nil
  }

  /// What makes it another diagnosis than the one before.
  var mark: String {
    let causes = assessment.causes.filter { $0.confidence > .possible }
    return "\(assessment.verdict.rawValue) "
      + causes.map { "\($0.id)=\($0.confidence.rawValue)" }.joined(separator: " ")
      + troubled.joined(separator: ",")
  }
}
