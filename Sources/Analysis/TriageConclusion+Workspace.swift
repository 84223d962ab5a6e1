import ComposeFile
import Diagnosis
import Docker
import Findings
import ReportModel

extension TriageConclusion {
  /// Adds what the project folder shows: the user's code, compose's states, and recent changes.
  static func revise(_ report: inout TriageReport, notices: inout [String], by stack: ObservedStack)
  {
    OwnCode(stack: stack).revise(&report)
    ComposeStates(stack: stack).revise(&report)
    report.changes = RecentChanges(stack: stack).all(in: report)
    report.isLive = stack.workspace?.isLive ?? false
    report.folder = stack.workspace?.folder
    let ids = report.assessment.causes.map(\.id) + report.assessment.risks.map(\.id)
    if ids.contains(ComposeState.fileRefused.rawValue) {
      let said = Set((stack.evidence.writtenProject?.warnings ?? []).map(\.description))
      notices.removeAll(where: said.contains)
    }
  }

  /// Whether a finding calls variables unset that the shell gave to the service's container.
  static func isSetByShell(_ finding: Finding, _ evidence: StackEvidence) -> Bool {
    guard ["compose/variable-unset", "compose/variable-not-passed"].contains(finding.id),
      let container = evidence.engine.inspections.values.first(where: {
        $0.service == finding.service
      }), let written = evidence.project?[service: container.service]
    else { return false }
    return (finding.values["setting"] ?? finding.values["variable"] ?? []).allSatisfy { name in
      container.variable(name).map { $0 != written[environment: name]?.value } ?? false
    }
  }
}
