import Diagnosis
import Findings
import JSON
import ReportModel

/// The outages and the activity of a report as JSON.
enum JSONOutages {
  static func incident(_ incident: Incident) -> JSONOutput {
    .members([
      "kind": .string(incident.kind.rawValue),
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
      "kind": .string(episode.kind.rawValue), "root": .optional(episode.root),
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
      "errors": .optional(
        integer: outage.kind == .failed && outage.failedRequests == nil
          ? outage.failures.count : nil),
      "route": .optional(outage.route), "firstLine": .integer(outage.failures.first.line),
      "lastLine": .integer(max(outage.failures.first.line, outage.failures.last.line)),
      "basis": .string(outage.basis.rawValue),
      "line": .optional(outage.line?.evidence.text), "replica": .optional(outage.replica),
      "collections": .strings(outage.collections), "slow": .array(outage.slowWork.map(slowWork)),
    ])
  }

  private static func slowWork(_ work: Outage.SlowWork) -> JSONOutput {
    .members([
      "service": .string(work.service), "route": .string(work.route), "count": .integer(work.count),
      "usualSeconds": .number(work.usual), "seconds": .number(work.seconds),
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
