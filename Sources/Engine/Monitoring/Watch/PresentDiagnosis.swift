package import Analysis
import Diagnosis
import Findings
import Health
import ReportModel

/// One analysis during a watch, with what the screen needs of it.
package struct PresentDiagnosis {
  package let outcome: TriageRun.Outcome

  var assessment: Assessment { outcome.report.assessment }

  /// The causes that are sure enough to report.
  private var causes: [FoundCause] { assessment.causes.filter { $0.confidence > .possible } }

  /// The failing services.
  private var inTrouble: [ServiceStatus] { assessment.services.filter(\.state.isTrouble) }

  /// A sentence for each failing service, with its decisive line.
  var failureSummaries: [String] {
    inTrouble.map { service in
      let replica = assessment.incidents.first { $0.root == service.name }?.replica
      return "\(replica ?? service.name) \(service.reason)"
        + (decisiveLine(of: service).map { "; its log: \($0.evidence.text)" } ?? "")
    }
  }

  /// The decisive lines of the failing services, if no cause explains them.
  var unexplainedLines: [DecisiveLine] {
    causes.isEmpty ? inTrouble.compactMap(decisiveLine) : []
  }

  private func decisiveLine(of service: ServiceStatus) -> DecisiveLine? {
    outcome.report.decisive.first { $0.service == service.name }
  }

  /// Each failing service with its deciding rule; a change means a new diagnosis.
  var troubled: [String] { inTrouble.map { "\($0.name) \($0.rule)" } }

  /// Whether all failing services are recovering.
  var isRecovering: Bool { inTrouble.allSatisfy { $0.state == .recovering } }

  /// Whether the only faults are manually stopped services.
  var isTakenDown: Bool {
    !assessment.isFaultSeen && assessment.services.contains { $0.state == .stopped }
  }

  /// The time of recovery; nil if the stack is still failing or never failed.
  var healthySince: Timestamp? {
    assessment.verdict == .recovered ? assessment.recovered.compactMap(\.until).max() : nil
  }

  /// A fingerprint that changes when the diagnosis does.
  var fingerprint: String {
    "\(assessment.verdict.rawValue) "
      + causes.map { "\($0.id)=\($0.confidence.rawValue)" }.joined(separator: " ")
      + troubled.joined(separator: ",")
  }
}
