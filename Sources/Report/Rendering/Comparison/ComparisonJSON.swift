import Diagnosis
import Findings
import JSON
import ReportModel

/// Writes a comparison as one JSON object; keys keep their order, and more may be added.
package struct ComparisonJSON: Sendable {
  package init() {}

  package func render(_ comparison: ReportComparison) -> String {
    JSONOutput.members([
      "schema": "logtriage.comparison/1",
      "outcome": .string(comparison.outcome.rawValue),
      "summary": .string(comparison.outcome.sentence),
      "before": run(comparison.before), "after": run(comparison.after),
      "causes": .array(comparison.causes.map(cause)),
      "findings": .array(comparison.observations.map(observation)),
      "settings": .array(comparison.settings.map(setting)),
      "files": .array(
        comparison.files.map { .members(["path": .string($0.path), "diff": .string($0.diff)]) }),
      "secrets": .strings(comparison.secrets),
      "caveats": .strings(comparison.caveats),
    ]).indented
  }

  private func run(_ run: ComparedRun) -> JSONOutput {
    .members([
      "name": .string(run.name), "verdict": .string(run.report.assessment.verdict.rawValue),
      "summary": .string(run.report.assessment.summary),
      "seconds": .number(run.seconds), "evidence": .strings(run.kinds.sorted()),
    ])
  }

  private func change(_ isBefore: Bool, _ isAfter: Bool) -> JSONOutput {
    .string(isBefore ? (isAfter ? "both" : "gone") : "new")
  }

  private func cause(_ cause: ReportComparison.Cause) -> JSONOutput {
    .members([
      "id": .string(cause.id), "title": .string(cause.title),
      "change": change(cause.before != nil, cause.after != nil),
      "before": rating(cause.before), "after": rating(cause.after),
    ])
  }

  private func rating(_ cause: FoundCause?) -> JSONOutput {
    guard let cause else { return .null }
    return .members(["confidence": .string(cause.confidence.rawValue)])
  }

  private func observation(_ change: ReportComparison.Observation) -> JSONOutput {
    .members([
      "id": .string(change.id), "title": .string(change.title),
      "severity": .string(change.severity.rawValue),
      "change": self.change(change.before != nil, change.after != nil),
      "before": finding(change.before), "after": finding(change.after),
      "reservation": .optional(change.reservation),
    ])
  }

  private func finding(_ group: FindingGroup?) -> JSONOutput {
    guard let group else { return .null }
    return .members([
      "severity": .string(group.severity.rawValue), "count": .integer(group.count),
      "subjects": .strings(group.subjects.map(\.name)),
    ])
  }

  private func setting(_ setting: ReportComparison.Setting) -> JSONOutput {
    .members([
      "service": .string(setting.service), "path": .string(setting.path),
      "before": .optional(setting.before), "after": .optional(setting.after),
      "origin": .string(setting.origin), "running": .bool(setting.isRunning),
    ])
  }
}
