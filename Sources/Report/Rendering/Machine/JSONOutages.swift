import Diagnosis
import Findings
import JSON
import ReportModel

/// The outages and the activity of a report as JSON.
struct JSONOutages {
  let story: Story

  private func headline(of incident: Incident) -> JSONOutput {
    .optional(story.events.first { event in event.incident == incident }?.headline)
  }

  func incident(_ incident: Incident) -> JSONOutput {
    .members([
      "headline": headline(of: incident),
      "kind": .string(incident.kind.rawValue),
      "root": .string(incident.root), "affected": .strings(incident.affected),
      "since": .time(incident.since), "server": .optional(incident.server),
      "failedRequests": .optional(integer: incident.outage?.failedRequests),
      "outage": Self.details(of: incident),
    ])
  }

  func recovered(_ past: Incident) -> JSONOutput {
    .members([
      "headline": headline(of: past),
      "id": .string(past.cause.id), "first": .time(past.since), "last": .time(past.until),
      "explanation": .string(past.cause.text), "evidence": .strings(past.cause.evidence),
      "kind": .string(past.kind.rawValue), "root": past.root.isEmpty ? .null : .string(past.root),
      "failedRequests": .optional(integer: past.outage?.failedRequests),
      "outage": Self.details(of: past), "ending": .optional(past.ending),
      "remembered": Self.remembered(of: past), "withDeployments": withDeployments(past),
    ])
  }

  /// The period and the count of its row in a ticket, which include the deployments at either end.
  private func withDeployments(_ past: Incident) -> JSONOutput {
    let row = story.events.first { event in event.incident == past }
    return .members([
      "first": .time(row?.first), "last": .time(row?.last),
      "failedRequests": .optional(integer: row?.outage?.failedRequests),
    ])
  }

  private static func remembered(of past: Incident) -> JSONOutput {
    guard let sighting = past.sighting else { return .null }
    return .members([
      "line": .optional((sighting.line ?? past.outage?.line?.evidence)?.text),
      "place": .optional(sighting.place),
      "change": .optional(sighting.change?.place),
      "changedLines": .strings(sighting.change?.rows.map(\.text) ?? []),
      "failures": .integer(past.outage?.failures.count ?? sighting.statedFailures ?? 0),
      "isPeriodExact": .bool(past.isPeriodExact),
    ])
  }

  static func interruption(_ outage: Outage) -> JSONOutput {
    .members([
      "first": .time(outage.first), "last": .time(outage.last),
      "failedRequests": .optional(integer: outage.failedRequests),
      "started": .strings(outage.restarted),
    ])
  }

  private static func details(of incident: Incident) -> JSONOutput {
    guard let outage = incident.outage else { return .null }
    return .members([
      "front": .string(outage.front), "requests": .optional(integer: outage.requests),
      "errors": .optional(
        integer: outage.kind == .failed && outage.failedRequests == nil
          ? outage.failures.count : nil),
      "route": .optional(outage.route), "firstLine": .integer(outage.failures.first.line),
      "lastLine": .integer(max(outage.failures.first.line, outage.failures.last.line)),
      "basis": .string(incident.basis.rawValue),
      "line": .optional(outage.line?.evidence.text), "replica": .optional(incident.replica),
      "collections": .strings(incident.collections), "slow": .array(outage.slowWork.map(slowWork)),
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
