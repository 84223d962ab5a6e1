import Findings
import Health

/// Tells a deployment from a fault.
extension Circumstances {
  /// Whether it was only a deployment or a first start, and took no longer than those do.
  var isInterruption: Bool {
    let isRefusedByNewServer =
      !unlogged.isEmpty
      && (isUnanswered
        || lines.contains { line in line.symptom.failureClass == .connectionRefused })
    guard period.status == .over, period.kind == .failed, period.first != nil,
      !restarted.isEmpty || isRefusedByNewServer, !front.wasDiagnosed(period.failures),
      !lines.contains(where: isFault), !suspects.contains(where: hasCrashed)
    else { return false }
    let isReplaced = restarted.flatMap(\.runs.creations).contains { time in
      abs(time - span.first) <= IncidentPolicy.maxInterruption
    }
    // A server that answers with errors has started, even if its log is gone.
    let isLong = (isReplaced || touchesNeighbor) && (isUnanswered || !front.isProxy)
    let limit = isLong ? IncidentPolicy.maxDeployment : IncidentPolicy.maxInterruption
    return period.countsRequests && span.length <= limit || isFirstStart
  }

  private var isFirstStart: Bool {
    // A container whose log began before the failures was not replaced by a repair.
    let isFirstRun = restarted.map(\.timeline).contains { service in
      let start = service.log.start.map { start in max(start, service.container?.created ?? start) }
      return (start?.clock ?? .infinity) - span.first <= OutagePolicy.lead
        && service.container?.finished == nil
    }
    let begin = stack.services.compactMap(\.timeline.log.start).min()?.clock ?? 0
    return isFirstRun && !followsSuccess && span.last - begin <= OutagePolicy.maxFirstStart
  }

  /// Whether a line is more than a wait for a start, or what a stopped server says about its sessions.
  private func isFault(_ line: NewLine) -> Bool {
    let isRestarted = restarted.contains { service in service === line.service }
    if line.isAboutConnection {
      // A client's own start does not explain why a stack that has worked lacks a server.
      let needed = line.service.dependencies.union(line.symptom.peers)
      let hasServerStarted = (restarted + unlogged).contains { server in
        server !== line.service && (needed.isEmpty || needed.contains(server.name))
      }
      if line.service.isProxy || !followsSuccess || hasServerStarted { return false }
    }

    return !line.isAside
      && (line.lasts || !isRestarted && !line.blamesClient && line.symptom.level >= .error)
  }
}
