import Findings

/// Whether a symptom continues.
extension SymptomFacts {
  var goesOn: Bool { cadence != nil && !hasStopped }

  /// Whether a warning with a known fix has come again since the start, and may come next too.
  var isRecurringKnownWarning: Bool {
    guard level == .warning, symptom.hasAdvice, !symptom.isRoutine,
      symptom.count(after: log.ready?.record ?? 0) > 1
    else { return false }
    if let cadence { return goesOn && cadence.maxGap ?? 0 <= HealthPolicy.maxRetryGap }
    let areApart = symptom.last.seconds(since: symptom.first) ?? .infinity > HealthPolicy.sameEvent
    return areApart && isNearEnd && secondsSince ?? 0 < HealthPolicy.freshTime
  }

  /// Whether a series has been silent for longer than its own gaps explain.
  var hasStopped: Bool {
    guard let cadence else { return false }
    guard let mean = cadence.meanGap, let longest = cadence.maxGap, let silence = secondsSince
    else {
      if service.isRunning, secondsSince ?? 0 >= HealthPolicy.minQuiet { return true }
      let usual = Int(HealthPolicy.quietGaps) * cadence.recordGap
      return recordsSince >= max(HealthPolicy.lastRecords, usual)
    }
    // After a restart, silence is the expected result of a repair and needs less proof.
    let gaps = endsAtRestart ? 0 : HealthPolicy.quietGaps
    return silence >= max(HealthPolicy.minQuiet, longest * HealthPolicy.margin, mean * gaps)
  }

  /// Whether some service was started or got ready during or after the last occurrences.
  var endsAtRestart: Bool {
    guard let untilStart = seconds(until: stack.lastStart),
      seconds(from: symptom.first.time, to: stack.lastStart) ?? 0 > 0
    else { return false }
    // Once its servers are ready, a client that still fails has not been repaired by their start.
    let servers = service.cluster == nil ? service.dependencies : []
    let areReady = !servers.isEmpty && servers.allSatisfy(stack.readyTimes.keys.contains)
    let isDue = areReady && symptom.isAboutPeer && ordinarySince < HealthPolicy.minRepeats
    return untilStart > -(isDue ? HealthPolicy.minQuiet : HealthPolicy.repairDelay)
  }

  /// Whether a long series still comes at its rate, which overrides a ready API.
  var isOnSchedule: Bool {
    guard isError, cadence?.attempts ?? 0 >= HealthPolicy.longSeries, service.isRunning,
      symptom.last.seconds(since: symptom.first) ?? 0 >= HealthPolicy.startPeriod,
      let gap = cadence?.maxGap, let silence = secondsSince
    else { return false }
    return silence <= gap * HealthPolicy.margin + HealthPolicy.sameEvent
      && ordinarySince < HealthPolicy.minRepeats
  }

  /// Whether it has come at the same time of each day up to the last, as from a scheduled job.
  var failsEachDay: Bool {
    guard isError, !symptom.isRoutine, !symptom.isAboutClient, symptom.count > 1,
      let span = symptom.last.seconds(since: symptom.first)
    else { return false }
    return abs(span / Double(symptom.count - 1) - HealthPolicy.day) < HealthPolicy.minQuiet
      && secondsSince ?? 0 < HealthPolicy.day
  }

  /// Whether it began with the work that fails now, and best explains that.
  var beganWithOutage: Bool {
    stack.leadingLines.contains { line in
      line.service == service.name && line.text == symptom.text
    }
  }
}
