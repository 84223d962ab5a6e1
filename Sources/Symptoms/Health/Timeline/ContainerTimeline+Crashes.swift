package import Findings

/// The crashes of a container, as far as the engine alone shows them.
extension ContainerTimeline {
  /// The runs that ended without a stop request.
  package var crashes: [Run] { runs.filter { $0.end != nil && !$0.isStopRequested } }

  var crashCount: Int { max(restarts, crashes.count) }

  /// The runs of this and of earlier containers that ended with an error.
  package var pastCrashes: [Run] {
    (earlierRuns + (hasCrashedAfterStartup ? runs : [])).filter(\.isFailure)
  }

  /// Whether it crashed after the start period, in which it may wait for dependencies.
  var hasCrashedAfterStartup: Bool {
    guard crashCount > 0 else { return false }
    return created.flatMap { started?.seconds(since: $0) } ?? .infinity > HealthPolicy.startPeriod
  }

  /// Whether it keeps crashing, and the present run has not outlived the others.
  package func isCrashLoop(at now: Timestamp?) -> Bool {
    guard phase != .restarting else { return true }
    guard isRestartedAfterCrash, crashCount > 1 else { return false }
    guard let age = age(at: now) else { return restarts >= HealthPolicy.minRepeats }
    // Crashes that are hours apart are single crashes.
    return longestCrashedRun.map { $0 < HealthPolicy.longTime && !HealthPolicy.outlives(age, $0) }
      ?? false
  }

  /// Whether it runs because it was restarted after a crash.
  ///
  /// A manual start resets the restart count. One exit with status 0 is a program that reloads.
  var isRestartedAfterCrash: Bool {
    guard phase == .running, crashCount > 0 else { return false }
    guard restarts == 0, created != nil else {
      return crashCount > 1 || crashes.last?.exitCode != 0
    }
    // Podman reports a clean stop as an end without a request and without a status.
    return crashes.count { $0.exitCode != nil } > 1
      && runs.last { $0.end != nil }?.isStopRequested == false
  }

  /// The crash after which somebody started or replaced the container.
  ///
  /// The run in between, if there is one, was stopped before it had outlived that crash.
  var crashBeforeManualStart: Run? {
    let ended = (earlierRuns + runs).filter { $0.end != nil }.suffix(2)
    guard let crash = ended.last(where: \.isFailure), let last = ended.last else { return nil }
    return last.isFailure || !HealthPolicy.outlives(last.length ?? 0, crash.length ?? 0)
      ? crash : nil
  }

  /// The seconds for which the present run has lasted.
  func age(at now: Timestamp?) -> Double? {
    guard let started, let now else { return nil }
    // Events may be newer than the inspection, and show how the inspected run ended.
    let latest = runs.last { $0.start != nil }
    let since = max(started, latest?.start ?? started)
    return (latest?.end.flatMap { $0 > since ? $0 : nil } ?? now).seconds(since: since)
  }

  /// The longest of the last crashed runs; without events, the mean run since creation.
  var longestCrashedRun: Double? {
    crashes.suffix(HealthPolicy.minRepeats).compactMap(\.length).max()
      ?? created.flatMap { started?.seconds(since: $0) }.map { $0 / Double(max(restarts, 1)) }
  }

  /// A time between the records of the present run and those of the run before.
  var startOfPresentRun: Timestamp? {
    started.map { border(before: max($0, runs.last?.start ?? $0)) }
  }

  /// The last run that crashed, from a time before its first record.
  package var lastCrash: (start: Timestamp?, end: Timestamp?)? {
    if phase == .exited || phase == .restarting, finished ?? started != nil {
      return (started.map(border), finished)
    }
    guard crashCount > 0 else { return nil }
    // The events may begin or end before the crash that the inspection knows.
    guard let run = crashes.last, let end = run.end,
      finished?.seconds(since: end) ?? 0 < HealthPolicy.sameEvent
    else { return (nil, finished) }
    return (run.start.map(border), end)
  }

  /// The engine notes a start when the program has already written, so the end before is safer.
  private func border(before start: Timestamp) -> Timestamp {
    let early = Timestamp(nanoseconds: start.nanoseconds &- Int64(HealthPolicy.sameEvent * 1e9))
    let ends = (runs.map(\.end) + [finished]).compactMap { $0 }.filter { $0 <= start }
    return ends.max() ?? early
  }
}

extension ContainerTimeline.Run {
  var length: Double? { start.flatMap { end?.seconds(since: $0) } }

  /// Whether it ended by itself, with an error.
  var isFailure: Bool { end != nil && !isStopRequested && exitCode != 0 }
}
