import Diagnosis
import Findings
import JSON
import ReportModel

/// The outages and the activity of a report as JSON.
enum JSONOutages {
  static func incident(_ incident: Incident) -> JSONOutput {
    .members([
      "root": .string(incident.root), "affected": .strings(incident.affected),
      "since": .time(incident.since), "server": .optional(incident.server),
      "failedRequests": .optional(integer: incident.outage?.failedRequests),
      "outage": incident.outage.map(details) ?? .null,
    ])
  }

  static func recovered(_ episode: RecoveredEpisode) -> JSONOutput {
    .members([
      "id": .string(episode.id), "first": .time(episode.first), "last": .time(episode.last),
      "explanation": .string(episode.explanation), "evidence": .strings(episode.evidence),
      "root": .optional(episode.root),
      "failedRequests": .optional(integer: episode.outage?.failedRequests),
      "outage": episode.outage.map(details) ?? .null,
    ])
  }

  static func interruption(_ outage: Outage) -> JSONOutput {
    .members([
      "first": .time(outage.first), "last": .time(outage.last),
      "failedRequests": .optional(integer: outage.failedRequests),
      "started": .strings(outage.restarted),
    ])
  }

  private static func details(_ outage: Outage) -> JSONOutput {
    .members([
      "front": .string(outage.front), "requests": .optional(integer: outage.requests),
      "errors": .optional(integer: outage.failedRequests != nil ? nil : outage.failures.count),
      "route": .optional(outage.route), "firstLine": .integer(outage.failures.first.line),
      "lastLine": .integer(outage.failures.last.line), "basis": .string(outage.basis.rawValue),
      "line": .optional(outage.line?.evidence.text),
    ])
  }

  static func activity(_ row: ActivityTable.Row, since: Timestamp?) -> JSONOutput {
    .members([
      "service": .string(row.service), "since": .time(since), "summary": .string(row.summary),
      "line": .optional(row.line), "starts": .array(row.starts.map { .time($0) }),
    ])
  }

  /// The intervals with a warning, an error or a failed request; nil for a service without any.
  static func troubles(_ row: ActivityTable.Row) -> JSONOutput? {
    let bars = row.intervals.all.filter {
      $0.counts.warnings + $0.counts.errors + $0.counts.failed > 0
    }
    guard !bars.isEmpty else { return nil }
    return .members([
      "service": .string(row.service), "seconds": .integer(Int(row.intervals.length)),
      "bars": .array(
        bars.map { bar in
          .members([
            "start": .time(row.intervals.start(of: bar)), "warnings": .integer(bar.counts.warnings),
            "errors": .integer(bar.counts.errors), "failedRequests": .integer(bar.counts.failed),
          ])
        }),
    ])
  }
}
