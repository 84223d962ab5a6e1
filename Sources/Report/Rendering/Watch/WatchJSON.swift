import Diagnosis
import Findings
import JSON

/// Writes watch events as JSON Lines, each with its `type`.
package enum WatchJSON {
  package static func line(_ finding: WatchFinding) -> String {
    JSONOutput.members([
      "type": "finding", "time": .time(finding.first ?? finding.last), "id": .string(finding.id),
      "kind": .string(finding.kind.rawValue), "severity": .string(finding.severity.rawValue),
      "title": .string(finding.title),
      "subject": .subject(finding.subject),
      "count": .integer(finding.count), "last": .time(finding.last), "text": .string(finding.text),
      "source": .string(finding.source),
    ]).line
  }

  package static func line(_ diagnosis: WatchDiagnosis) -> String {
    JSONOutput.members([
      "type": "diagnosis", "time": .time(diagnosis.time), "since": .time(diagnosis.since),
      "verdict": .string(diagnosis.verdict.rawValue), "isTakenDown": .bool(diagnosis.isTakenDown),
      "summary": .string(diagnosis.summary),
      "causes": .array(
        diagnosis.causes.map {
          .members([
            "id": .string($0.id), "confidence": .string($0.confidence.rawValue),
            "title": .string($0.title),
          ])
        }),
      "services": .strings(diagnosis.failureSummaries), "remedies": .strings(diagnosis.remedies),
    ]).line
  }

  package static func line(_ change: WatchChange) -> String {
    JSONOutput.members([
      "type": "state", "time": .time(change.time), "service": .string(change.service),
      "container": .string(change.container), "state": .string(change.change),
      "exitCode": .optional(integer: change.exitCode),
      "restarts": .optional(integer: change.restarts),
    ]).line
  }

  /// A notice about the watch itself.
  package static func line(note: String) -> String {
    JSONOutput.members(["type": "note", "text": .string(note)]).line
  }
}
