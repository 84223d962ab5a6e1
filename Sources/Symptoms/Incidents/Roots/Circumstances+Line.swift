import Findings
import Health

/// Chooses the line that a report quotes for a period.
extension Circumstances {
  /// The root's own reason, else a line that names it, else the refusal that one of its servers logged.
  func line(about root: Root) -> DecisiveLine? {
    let service = root.service
    let useful = lines.filter { line in !isSummaryOfProxy(line) && !isAccessLine(line) }
    let own = useful.filter { line in line.service === service }
    let naming = useful.filter { line in
      line.symptom.peers.contains(service.name) && !line.service.isProxy
    }
    let ofFront = useful.filter { line in line.service === front }
    if root.basis == .ended {
      let announced = service.runs.stops.first { stop in
        stop.line != nil && period.span.widened(by: HealthPolicy.sameEvent).contains(stop.time)
      }
      let last = period.kind == .down ? announced?.line : nil
      // A server that is stopped logs errors about the sessions that it ends.
      let ownReasons = own.filter { line in !line.isAboutConnection && hasCrashed(service) }
      return last ?? (ownReasons + naming + own + ofFront).first?.decisive
    }
    if let line = period.line ?? waits.first(where: { $0.service == service.name }) { return line }
    let telling = (own + naming).filter { line in !line.isAboutConnection }
    let candidates = telling + naming + useful.filter(\.blamesClient) + own + ofFront
    return (candidates.first(where: isFrequent) ?? candidates.first)?.decisive
  }

  /// The error of another service that best explains why the front's work fails, while both go on.
  var leadingLine: NewLine? {
    guard period.status == .ongoing, !period.keepsClientsWaiting,
      let line = reasons.first(where: { !$0.blamesClient })
        ?? lines.first(where: { $0.service !== front })
    else { return nil }
    let silence = Moment(period.failures.last).seconds(since: line.symptom.last) ?? 0
    return line.service !== front && line.symptom.isSeries && silence <= OutagePolicy.lead
      ? line : nil
  }

  /// Whether a proxy only says that no server is left, just after its line that says why.
  private func isSummaryOfProxy(_ line: NewLine) -> Bool {
    line.service.isProxy && line.symptom.failureClass == .peerUnreachable
      && lines(of: line.service).contains { reason in
        reason.symptom.failureClass == .connectionRefused
          && reason.symptom.first.record + 1 == line.symptom.first.record
      }
  }

  /// Some proxies log each failed request as an error, which gives no reason.
  private func isAccessLine(_ line: NewLine) -> Bool {
    line.service.isProxy && line.symptom.failureClass == nil
      && line.service.activity.failures.kept.contains { burst in
        // The request may be counted at the error just before its access line.
        (0...1).contains(line.symptom.first.record - burst.first.record)
      }
  }
}
