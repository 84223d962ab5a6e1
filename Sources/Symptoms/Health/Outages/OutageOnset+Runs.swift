import Findings

/// What the ends and starts of runs say about an outage.
extension OutageOnset {
  /// Whether something started at its end, nothing failed by itself, and no report found a cause.
  var isDeployment: Bool {
    let hasStart = !outage.restarted.isEmpty || isRefusedByReplacedServer
    let wasDiagnosed = service(outage.front)?.wasDiagnosed(outage.failures) == true
    return hasStart && !wasDiagnosed && !hasOwnError && !ended.contains(where: hasCrashed)
  }

  /// Whether it is a deployment or a first start, and took no longer than those do.
  var isInterruption: Bool {
    guard let first = outage.first, let last = outage.last, isDeployment else { return false }
    // A server that answers with errors has started, even if its log is gone.
    let isAnswered =
      (!unlogged.isEmpty || followsFault && precedesOther)
      && service(outage.front).map { $0.isProxy && !$0.activity.hasGatewayErrors(in: outage) }
        == true
    let limit =
      (isWaitForNewContainer || followsFault) && !isAnswered
      ? OutagePolicy.maxDeployment : OutagePolicy.maxInterruption
    let isBrief =
      outage.countsRequests && last.seconds(since: first) <= limit
    // A container whose log began before the failures was not replaced by a repair.
    let isFirstRun = outage.restarted.compactMap(service).contains { service in
      let start = service.log.start.map { start in max(start, service.container?.created ?? start) }
      return start?.seconds(since: first) ?? .infinity <= OutagePolicy.lead
        && service.container?.finished == nil
    }
    let age = services.compactMap(\.log.start).min().map(last.seconds(since:)) ?? .infinity
    return isBrief || isFirstRun && !followsSuccess && age <= OutagePolicy.maxFirstStart
  }

  /// Whether it was divided from the fault just before it, as a rollback is.
  private var followsFault: Bool {
    neighbors.contains { other in
      abs(outage.failures.first.seconds(since: other.last) ?? .infinity) <= OutagePolicy.lag
    }
  }

  /// Whether other failures follow at once, as those of the rollback that ends a bad release do.
  private var precedesOther: Bool {
    neighbors.contains { other in
      abs(other.first.seconds(since: outage.failures.last) ?? .infinity) <= OutagePolicy.lag
    }
  }

  /// Whether the container that ended it was created at its onset, so that no broken one ran in between.
  private var isWaitForNewContainer: Bool {
    outage.restarted.compactMap(service).contains { service in
      let earlier = (service.container?.earlierRuns ?? []).map(\.start)
      // An earlier container's first run is the one with which its log begins.
      let logStarts = (service.activity.lostPeriods ?? []).map(\.upperBound)
      let hasNewLog = logStarts.contains { start in
        outage.overlaps(start, nil, within: OutagePolicy.lag)
      }
      return ([service.container?.created] + (hasNewLog ? earlier : [])).contains { time in
        let lead = time.flatMap { time in outage.first?.seconds(since: time) } ?? .infinity
        return abs(lead) <= OutagePolicy.maxInterruption
      }
    }
  }

  /// A server that is stopped logs errors about the sessions that it ends, which do not count.
  private var hasOwnError: Bool {
    lines.contains { line in
      let length = line.symptom.last.seconds(since: line.symptom.first) ?? 0
      let isAboutClients = line.isAside || line.blamesClient && length <= HealthPolicy.sameEvent
      return !isWaitForStart(line) && !isAboutClients && mayCause(line.name)
        && (!outage.restarted.contains(line.name) || length > HealthPolicy.sameEvent)
    }
  }

  /// A client's own start does not explain why a stack that has worked lacks a server.
  private func isWaitForStart(_ line: Line) -> Bool {
    guard line.passesOn else { return false }
    guard !line.service.isProxy, followsSuccess else { return true }
    let needed = line.service.dependencies.union(line.symptom.peers)
    return (outage.restarted + unlogged).contains { name in
      name != line.name && (needed.isEmpty || needed.contains(name))
    }
  }

  private func hasCrashed(_ service: ServiceTimeline) -> Bool {
    mayCause(service.name) && (crashedMeanwhile(service) || isLooping(service))
  }

  private func crashedMeanwhile(_ service: ServiceTimeline) -> Bool {
    (service.container?.pastCrashes ?? []).compactMap(\.end).contains { end in
      outage.overlaps(end, nil, within: OutagePolicy.lead) && !belongsToOtherOutage(end)
    }
  }

  /// Whether a service crashed, or most failures of a past outage came while it did not run.
  ///
  /// Otherwise it was deployed, and what it did afterwards is the fault.
  func endExplainsFailures(_ service: ServiceTimeline) -> Bool {
    guard outage.status != .ongoing, outage.kind == .failed, outage.measure == .work,
      !crashedMeanwhile(service), let front = self.service(outage.front)
    else { return true }
    let stops = service.ends + service.loggedStops
    let ready = service.readyLines.flatMap { [$0.first, $0.last] }.compactMap(\.time)
    let starts = service.starts.compactMap(\.last.time)
    let work = FailedWork.all(of: outage, in: front.activity)
    let inGaps = work.filter { share in
      guard let time = share.failures.first.time,
        let stop = stops.filter({ stop in stop <= time }).max()
      else { return true }
      // A program that logs no ready line needs a moment after the start of its container.
      let nextStop = stops.filter { other in other > time }.min()
      let isWithinRun = { (start: Timestamp) in start >= stop && start <= nextStop ?? start }
      let back = ready.filter(isWithinRun).min() ?? starts.filter(isWithinRun).min()
      return back.map(time.seconds(since:)) ?? 0 <= OutagePolicy.lag
    }
    return 2 * inGaps.total >= work.total
  }

  /// Whether a start or an end lies beyond the middle of a pause between this outage and another.
  private func belongsToOtherOutage(_ time: Timestamp) -> Bool {
    guard let first = outage.first, let last = outage.last else { return false }
    return neighbors.contains { other in
      let pause = -other.sharedSeconds(with: outage.failures)
      let isEarlier = other.begins(before: outage.failures)
      let distance = isEarlier ? first.seconds(since: time) : time.seconds(since: last)
      return pause > OutagePolicy.lag && distance > pause / 2
    }
  }

  /// Whether a server did not listen whose start at that time would be lost with its log.
  private var isRefusedByReplacedServer: Bool {
    guard !unlogged.isEmpty else { return false }
    return lines.contains { line in line.symptom.failureClass == .connectionRefused }
      || service(outage.front)?.foundNoServer(in: outage) == true
  }

  func isLooping(_ service: ServiceTimeline) -> Bool {
    let starts = service.starts
    // Each worker of a server may log that it is ready, so the rarest such line counts the starts.
    let few = starts.filter { start in start.count < HealthPolicy.minLoopStarts }
    return starts.contains { start in
      start.count >= HealthPolicy.minLoopStarts && isDuring(start) && !belongsToNeighbor(start)
        && !few.contains { other in other.distance(to: start) <= HealthPolicy.sameEvent }
    }
  }

  func isDuring(_ start: Burst) -> Bool {
    guard let first = outage.first, let time = start.last.time else { return false }
    // The start that ends a fault comes only after the failures of its deployment.
    let deployment = neighbors.first { other in
      abs(other.first.seconds(since: outage.failures.last) ?? .infinity) <= OutagePolicy.lag
        && other.seconds ?? 0 <= OutagePolicy.maxDeployment
    }
    let reach = OutagePolicy.lead + (deployment?.seconds ?? 0)
    let nearest = max(first, start.first.time ?? time)
    return time > first && outage.overlaps(start.first.time, time, within: reach)
      && (deployment != nil || !belongsToOtherOutage(nearest))
  }

  func endedAtOnset(_ service: ServiceTimeline, isRestarted: Bool) -> Bool {
    guard let first = outage.first, !service.isFinishedJob else { return false }
    // A proxy that logs the failures was running, however shortly before it had been replaced.
    if service.isProxy, outage.kind == .failed, outage.services.contains(service.name),
      !isRestarted || outage.countsRequests && service.name == outage.front
    {
      return false
    }
    // An end before the last failure of another outage belongs to that one.
    let pauses = neighbors.compactMap { other in outage.failures.first.seconds(since: other.last) }
    let lead = pauses.filter { pause in pause >= 0 }.reduce(OutagePolicy.lead, min)
    let onset = -lead...OutagePolicy.lag
    let ends = service.ends.filter { end in onset.contains(end.seconds(since: first)) }
    if !ends.allSatisfy(belongsToOtherOutage) { return true }
    // A reload or a single worker logs such a line too, but then the log simply goes on.
    let isSilent = service.log.end.time?.seconds(since: first) ?? 0 <= OutagePolicy.lag
    guard let stop = service.stopLine(onset, from: outage.failures.first),
      stop.evidence.time.map(belongsToOtherOutage) != true
    else { return false }
    // An idle server is silent too, but it got ready after its last stop.
    let isBack = stop.evidence.time.flatMap { service.log.ready?.time?.seconds(since: $0) } ?? 0 > 0
    return isRestarted || (isSilent && service.isLogOnly && service.log.ready != nil && !isBack)
  }
}
