package import Findings
package import Health

extension EngineRecords {
  /// The end of these records by the engine's clock.
  package var now: Timestamp? { lastMoment(ContainerHistory(events.values)) }

  /// The timeline of each service's container; of several replicas, the least healthy.
  ///
  /// Inspect output is preferred, then a listing, then events.
  package var timelines: [String: ContainerTimeline] {
    let history = ContainerHistory(events.values)
    let now = lastMoment(history)
    var all = inspections.values.filter { !$0.isOneOff }.map { container in
      let runs = history.runs[container.service, default: []]
      var timeline = ContainerTimeline(container, runs: self.runs(of: container, in: history))
      timeline.earlierRuns = runs.filter { history.destroyed.contains($0.container) }.map(
        \.inTimeline)
      timeline.pauses = history.pauses[container.service]
      let unhealthy = history.unhealthyPeriods(of: container)
      if timeline.probe != nil, !unhealthy.isEmpty { timeline.unhealthyPeriods = unhealthy }
      return (container.service, timeline)
    }
    for row in uninspectedRows {
      if let timeline = ContainerTimeline(row) { all.append((service(of: row), timeline)) }
    }
    if inspections.isEmpty {
      all += history.containers.map { ($0.service, ContainerTimeline($0, runs: $1)) }
        .filter { listed.isEmpty || $1.isCrashLoop(at: now) }
    }
    func rank(_ timeline: ContainerTimeline) -> Int {
      if timeline.isCrashLoop(at: now) { return 4 }
      if timeline.phase == .running {
        return timeline.probe == .failing || timeline.isFlapping(at: now) ? 2 : 1
      }
      // A replica that was stopped beside a running one was scaled down.
      return timeline.wasStopped || timeline.phase == .exited && timeline.exitCode == 0 ? 0 : 3
    }
    return Dictionary(all) { rank($1) > rank($0) ? $1 : $0 }
  }

  /// The timeline of each of some containers, with its own runs alone.
  package func timelines(of containers: [ContainerInspection]) -> [ContainerTimeline] {
    let history = ContainerHistory(events.values)
    return containers.map { container in
      ContainerTimeline(container, runs: runs(of: container, in: history))
    }
  }

  /// The runs of a container by the events, and a stop that the engine's short history has lost.
  func runs(of container: ContainerInspection, in history: ContainerHistory) -> [ContainerRun] {
    var runs = history.runs[container.service, default: []]
      .filter { $0.container == container.id || container.id.isEmpty }
    if let first = runs.first, wasRestartedByHand(container, after: first, in: history) {
      runs[0].hasStopEvent = true
    }
    guard runs.isEmpty, wasKilledByStop(container) else { return runs }
    return [
      ContainerRun(
        container: container.id, service: container.service, image: container.image,
        start: container.state.started, end: container.state.finished,
        exitCode: container.state.exitCode, hasStopEvent: true)
    ]
  }

  /// Whether the events begin too late to show a stop request, and nothing indicates a crash.
  private func wasRestartedByHand(
    _ container: ContainerInspection, after run: ContainerRun, in history: ContainerHistory
  ) -> Bool {
    guard run.start == nil, let end = run.end, !run.wasOutOfMemory, container.state.isRunning,
      container.restartCount == 0
    else { return false }
    let restarts = history.restartedByHand[container.service, default: []].compactMap(\.time)
    // The `restart` event follows the new start, which takes seconds on a busy engine.
    let mayBeStop: Bool = ContainerTimeline.signalStatuses.union([137]).contains(run.exitCode ?? 0)
    let maxDelay: Double = mayBeStop ? HealthPolicy.shutdownPeriod : HealthPolicy.sameEvent
    return run.exitCode == 0
      || restarts.contains { time in (0...maxDelay).contains(time.seconds(since: end)) }
  }

  /// Whether it ended with 137 while a server of its project was stopped; a job ends at any time.
  private func wasKilledByStop(_ container: ContainerInspection) -> Bool {
    let state = container.state
    guard state.status == "exited", state.exitCode == 137, !state.wasOutOfMemory,
      let end = state.finished, let project = container.project
    else { return false }
    return inspections.values.contains { other in
      other.project == project && other.state.status == "exited"
        && (ContainerTimeline.signalStatuses.contains(other.state.exitCode)
          || other.state.exitCode == 0 && !other.exposedPorts.isEmpty)
        && abs(other.state.finished?.seconds(since: end) ?? .infinity)
          <= HealthPolicy.shutdownPeriod
    }
  }

  /// Corrects the findings about restarted containers, where their logs show more than the engine.
  package func revised(_ findings: [Finding], by services: [ServiceTimeline]) -> [Finding] {
    revisedRestarts(findings, by: services).flatMap { finding -> [Finding] in
      guard finding.id == "container/restart-loop-exit-zero",
        let service = services.first(where: { $0.name == finding.subject?.name }),
        !mayBeFinishedJob(service, among: services)
      else { return [finding] }
      var (loop, crash) = (finding, finding)
      (loop.id, crash.id) = ("container/restart-loop", "container/crashes")
      return [loop, crash]
    }
  }

  /// Whether status 0 may mean that the work is done; many servers end with it when they give up.
  private func mayBeFinishedJob(_ service: ServiceTimeline, among services: [ServiceTimeline])
    -> Bool
  {
    let isCalled = services.flatMap(\.symptoms).contains { $0.peers.contains(service.name) }
    let hasFailed = service.symptoms.contains { $0.level >= .error || $0.failureClass != nil }
    return !service.isServer && !service.isMeantToRun && !isCalled && !hasFailed
      && container(of: service.name)?.state.health == nil
  }

  private func revisedRestarts(_ findings: [Finding], by services: [ServiceTimeline]) -> [Finding] {
    let restarted = services.filter { service in
      service.container.map { $0.phase == .running && $0.restarts + $0.crashes.count > 0 } ?? false
    }
    guard !restarted.isEmpty else { return findings }
    let history = ContainerHistory(events.values)
    let now = lastMoment(history)
    let containers = Dictionary(grouping: inspections.values, by: \.service)
    var (wrong, right) = (FindingSet(), [Finding]())
    for service in restarted where service.log.loopStarts == nil {
      let hasCrashed = service.hasCrashed(at: now)
      guard hasCrashed != service.container?.isCrashLoop(at: now),
        let container = containers[service.name]?.first(where: {
          $0.state.started == service.container?.started
        })
      else { continue }
      let runs = history.runs[service.name, default: []].filter { $0.container == container.id }
      let state = ContainerFindings(
        container: container, runs: runs, now: now, inspectSource: inspections.source,
        eventSource: events.source)
      wrong.merge(FindingSet(state.findings(whileLooping: !hasCrashed)))
      right += state.findings(whileLooping: hasCrashed)
    }
    return findings.filter { wrong.finding($0.id, about: $0.subject) == nil } + right
  }
}

extension ContainerHistory {
  /// The last container of each service that was not removed, as far as events describe it.
  var containers: [(container: ContainerInspection, runs: [ContainerRun])] {
    runs.compactMap { service, runs in
      guard let last = runs.last, !destroyed.contains(last.container) else { return nil }
      let own = runs.filter { $0.container == last.container }
      var container = ContainerInspection()
      (container.id, container.service, container.image) = (last.container, service, last.image)
      let ends = own.count { $0.end != nil && !$0.isStopRequested }
      let isDown = last.end != nil
      container.state.isRunning = !isDown
      container.state.isRestarting = isDown && ends > 1 && !last.isStopRequested
      container.state.status =
        container.state.isRestarting ? "restarting" : isDown ? "exited" : "running"
      container.state.started = last.start
      container.state.exitCode = last.exitCode ?? 0
      return (container, own)
    }
  }
}

extension ContainerTimeline {
  init(_ container: ContainerInspection, runs: [ContainerRun]) {
    let state = container.state
    // The engine reports a container that waits for its restart as running.
    if state.isRestarting || state.status == "restarting" {
      self.init(.restarting)
    } else if state.isRunning || state.status == "running" || state.status.isEmpty {
      self.init(state.isPaused ? .paused : .running)
    } else if !state.error.isEmpty {
      self.init(.startFailed(state.error))
    } else {
      self.init(state.status == "created" ? .created : .exited)
    }
    (exitCode, wasOutOfMemory) = (state.exitCode, state.wasOutOfMemory)
    (created, started, finished) = (container.created, state.started, state.finished)
    restarts = container.restartCount
    alwaysRestarts = ["always", "unless-stopped"].contains(container.restartPolicy)
    self.runs = runs.map(\.inTimeline)
    guard phase == .running, let health = state.health else { return }
    probe = Probe(health.status)
    probeFailsSince = health.probes.suffix(max(1, health.failingStreak)).first?.end
    passedProbes = health.probes.compactMap { probe in
      guard probe.exitCode == 0, let start = probe.start, let end = probe.end, start <= end else {
        return nil
      }
      return start...end
    }
  }

  /// Nil for a status that is not known.
  fileprivate init?(_ row: ListedContainer) {
    let phases: [String: Phase] = [
      "running": .running, "restarting": .restarting, "paused": .paused, "exited": .exited,
      "dead": .exited, "created": .created,
    ]
    guard let phase = phases[row.status] else { return nil }
    self.init(phase)
    exitCode = row.exitCode ?? 0
    probe = Probe(row.health)
  }
}

extension ContainerTimeline.Probe {
  fileprivate init?(_ status: String) {
    switch status {
    case "healthy": self = .passing
    case "unhealthy": self = .failing
    case "starting": self = .starting
    default: return nil
    }
  }
}

extension ContainerRun {
  fileprivate var inTimeline: ContainerTimeline.Run {
    ContainerTimeline.Run(
      start: start, end: end, exitCode: exitCode, isStopRequested: isStopRequested)
  }
}
