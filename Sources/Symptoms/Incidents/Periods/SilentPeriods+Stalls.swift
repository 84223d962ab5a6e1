import Findings
import Health

/// The signs that work was waiting while none was finished.
extension SilentPeriods {
  /// The gap is one of `count` in steady work.
  func isStall(_ gap: Burst, of count: Int) -> Bool {
    let timeline = service.timeline
    let longest = activity.routes.compactMap(\.timing?.durations.median).max() ?? 0
    guard gap.span.length > max(IncidentPolicy.minStall, 2 * longest),
      gap.last != end || timeline.isRunning || timeline.isLogOnly
    else { return false }
    return isSpannedByWork(gap) || hasArrivals(in: gap) || hasBacklogGrown(in: gap)
      || waitsForLock(in: gap) || count <= OutagePolicy.minFailures && hasNewError(in: gap)
  }

  /// Whether work that is usually quick began with the gap, or piled up in it, and ended with it.
  private func isSpannedByWork(_ gap: Burst) -> Bool {
    let seconds = gap.span.length
    return activity.routes.contains { route in
      guard let timing = route.timing,
        let long = timing.longWork.last(where: { $0.limit <= seconds / 2 }),
        !WorkSign.heldOpen.isIn(route.text)
      else { return false }
      let usual = timing.durations.median ?? 0
      let isFarTooLong = long.limit > max(seconds / 4, IncidentPolicy.slowFactor * usual)
      return long.bursts.kept.contains { burst in
        // Work that has piled up ends in any order, so the first to end need not be the oldest.
        let isPile = burst.count >= OutagePolicy.minFailures && isFarTooLong
        let delay = burst.first.clock - gap.first.clock
        return (-OutagePolicy.lead...(isPile ? seconds : OutagePolicy.lead)).contains(delay)
          && burst.first.record >= gap.last.record
      }
    }
  }

  /// Whether its jobs went on arriving, by its own log or by that of a scheduler.
  private func hasArrivals(in gap: Burst) -> Bool {
    let jobs = activity.routes.map(\.text).filter { name in !name.isEmpty && !name.contains("/") }
    guard !jobs.isEmpty else { return false }
    let senders = stack.services.prefix(OutagePolicy.maxServices).map(\.activity).filter { other in
      other.jobs == nil
    }
    let latest =
      gap.first.clock + min(Self.slack(of: gap), gap.span.length - IncidentPolicy.minStall)
    return ([activity] + (isServed(gap) ? [] : senders)).flatMap(\.kinds).contains { kind in
      kind.bursts.kept.contains { burst in
        burst.count >= HealthPolicy.minRepeats && burst.first.clock <= latest
          && burst.last.clock > gap.first.clock + OutagePolicy.lag
      } && WorkSign.arrival.isIn(kind.text) && jobs.contains { job in kind.text.contains(job) }
    }
  }

  /// Whether the last lines of the log, written in the gap, count ever more jobs that wait.
  private func hasBacklogGrown(in gap: Burst) -> Bool {
    let lines = activity.lines.tail.filter { line in
      gap.first.record < line.place.record && line.place.record < gap.last.record
    }
    let inOrder = lines.sorted { left, right in left.place.record < right.place.record }
    let lengths = inOrder.compactMap { line in Self.backlog(in: line.excerpt.words.written) }
    guard let first = lengths.first, let last = lengths.last else { return false }
    return last > first && last >= IncidentPolicy.minMissedWork && lengths == lengths.sorted()
  }

  /// The 57 of `depth=57`, `queue length: 57` or `57 jobs pending`.
  private static func backlog(in line: String) -> Int? {
    let words = line.split { character in !character.isLetter && !character.isNumber }
    let numbers = words.indices.filter { index in Int(words[index]) != nil }
    func namesBacklog(_ words: ArraySlice<Substring>) -> Bool {
      WorkSign.backlog.isIn(words.joined(separator: " "))
    }
    let afterName = numbers.first { index in namesBacklog(words[..<index].suffix(2)) }
    let beforeName = numbers.last { index in namesBacklog(words[index...].prefix(3)) }
    return (afterName ?? beforeName).flatMap { index in Int(words[index]) }
  }

  /// Whether a session of one of its servers began to wait with the gap, and waited for long.
  private func waitsForLock(in gap: Burst) -> Bool {
    func logs(_ sign: WorkSign, in server: Service, within seconds: Double) -> Bool {
      let window = Span(gap.first.clock, gap.first.clock + seconds)
      return server.activity.kinds.contains { kind in
        kind.bursts.kept.contains { window.contains($0.first.clock) } && sign.isIn(kind.text)
      }
    }
    return stack.services.prefix(OutagePolicy.maxServices).contains { server in
      (service.dependencies.isEmpty || service.dependencies.contains(server.name))
        && logs(.lockWait, in: server, within: OutagePolicy.lead)
        && !logs(.lockGranted, in: server, within: IncidentPolicy.minStall)
    }
  }

  /// Whether a server logged an error in the gap, and never while it served.
  private func hasNewError(in gap: Burst) -> Bool {
    guard service.logsRequests, !isServed(gap) else { return false }
    let gaps = (activity.gaps?.kept ?? []).map { other in
      Span(other.before.clock, other.after.clock)
    }
    return service.troubleKinds.contains { kind in
      let places = kind.bursts.kept.flatMap(\.ends)
      return kind.role == .error && !kind.isHarmless && places.contains(where: gap.span.contains)
        && places.allSatisfy { time in gaps.contains { other in other.contains(time) } }
    }
  }

  /// The series of runs that a scheduler skipped, while a line of its former runs stayed away.
  var skippedRuns: [Outage] {
    // Of replicas that share a lock, all but one skip each run.
    guard service.timeline.replicas.isEmpty else { return [] }
    return activity.kinds.compactMap { kind in
      guard kind.bursts.count >= OutagePolicy.minFailures, WorkSign.skip.isIn(kind.text),
        let latest = kind.bursts.kept.last, var series = Burst(spanning: kind.bursts.kept)
      else { return nil }
      series.count = kind.bursts.count
      // One run may have been skipped long before; runs that are minutes apart form no burst.
      if latest.count >= OutagePolicy.minFailures, 2 * latest.count > series.count {
        series = latest
      }
      let results = activity.kinds.filter { other in Self.isMissing(other, during: series) }
      guard series.seconds ?? 0 > IncidentPolicy.minStall, !results.isEmpty else { return nil }
      var period = Outage(front: service.name, failures: series, measure: .skipped)
      (period.kind, period.unit) = (.stalled, activity.requests > 0 ? activity.unit : .job)
      period.line = service.timeline.line(kind, at: series.first)
      let hasResumed = results.contains { result in result.end > series.last.record }
      if hasResumed || end.clock - series.last.clock > Self.slack(of: series) {
        period.status = .over
      }
      return period
    }
  }

  /// Whether a line came regularly until the series began, and not in it.
  private static func isMissing(_ kind: Activity.Kind, during series: Burst) -> Bool {
    let bursts = kind.bursts.kept
    guard !kind.role.isTrouble, kind.bursts.count >= HealthPolicy.minRepeats,
      !bursts.contains(where: series.meets),
      let before = bursts.last(where: { burst in burst.last.record < series.first.record })
    else { return false }
    return series.first.clock - before.last.clock <= slack(of: series)
      && before.last.clock - bursts[0].first.clock > OutagePolicy.lead
  }
}
