import Findings

/// Finds the periods in which one container finished no work, although it should have.
///
/// A time without visitors leaves a gap too, so each needs a second sign.
struct GapPeriods {
  let log: WorkLog
  /// All services, since a scheduler logs the jobs that it sends to this one.
  let services: [ServiceTimeline]

  private var activity: Activity { log.activity }

  /// The time since the last work, unless it is as short as the stop of a whole stack.
  private var open: WorkGaps.Gap? {
    let gap = activity.gaps.map { WorkGaps.Gap(before: $0.last, after: log.end) }
    return gap?.seconds ?? 0 > OutagePolicy.minStall ? gap : nil
  }

  /// When it repeated one of its first lines, which is how a program without a ready line starts.
  private var banners: [Timestamp] {
    activity.kinds.map(\.bursts.kept).filter { bursts in
      bursts.first.map { $0.last.record <= HealthPolicy.firstRecords } == true
    }.joined().compactMap(\.first.time)
  }

  /// The gaps from which a start of the program brought the work back, or that follow its stop.
  var down: [Outage] {
    // Nobody misses a service that mostly answers its health check.
    let probes = activity.routes.filter(log.isProbe).map(\.successes).reduce(0, +)
    guard 2 * probes < activity.requests else { return [] }
    let gaps = (activity.gaps?.kept ?? []).compactMap(missedWork)
    let starts = gaps.isEmpty ? [] : log.starts
    var stops = gaps.filter { gap in
      (starts + (stopLine(in: gap) == nil ? [] : banners)).contains { start in
        let delay = gap.last.time?.seconds(since: start) ?? .infinity
        return (0...min(gap.seconds ?? 0, Self.slack(of: gap))).contains(delay)
      } && !ranOn(in: gap) && !isServed(gap)
    }
    // Where the engine is asked, it tells whether the service runs now.
    if log.service.isLogOnly, let gap = open.flatMap(missedWork), !isServed(gap),
      let stop = stopLine(in: gap)?.evidence.time, !ranOn(in: gap),
      log.service.log.end.time?.seconds(since: stop) ?? 0 <= OutagePolicy.lag,
      !log.starts.contains(where: { $0 > stop })
    {
      stops.append(gap)
    }
    return stops.overlapping(within: OutagePolicy.minStall) { $0 }.compactMap { gaps in
      guard gaps.compactMap(\.seconds).reduce(0, +) > OutagePolicy.maxInterruption else {
        return nil
      }
      return outage(.down, gaps)
    }
  }

  /// The gaps in which work was under way, arrived, or waited for a lock.
  var stalled: [Outage] {
    var gaps = activity.gaps?.kept ?? []
    if let open, log.service.isRunning || log.service.isLogOnly { gaps.append(open) }
    let longest = activity.routes.compactMap(\.timing?.durations.median).max() ?? 0
    let limit = max(OutagePolicy.minStall, 2 * longest)
    return gaps.filter { $0.seconds > limit }.compactMap(missedWork)
      .filter { gap in
        isSpannedByWork(gap) || hasArrivals(gap) || hasBacklogGrown(in: gap)
          || waitsForLock(in: gap)
      }
      .compactMap { gap in outage(.stalled, [gap]) }
  }

  /// The series of runs that a scheduler skipped, while a line of its former runs stayed away.
  var skipped: [Outage] {
    // Of replicas that share a lock, all but one skip each run.
    guard log.service.replicas.isEmpty else { return [] }
    return activity.kinds.compactMap { kind in
      guard kind.bursts.count >= OutagePolicy.minFailures, WorkSign.skip.isIn(kind.text),
        let latest = kind.bursts.kept.last, var series = Burst(spanning: kind.bursts.kept)
      else { return nil }
      series.count = kind.bursts.count
      // One run may have been skipped long before; runs that are minutes apart form no burst.
      if latest.count >= OutagePolicy.minFailures, 2 * latest.count > series.count {
        series = latest
      }
      let slack = Self.slack(of: series)
      let results = activity.kinds.filter { isMissing($0, during: series) }
      guard series.seconds ?? 0 > OutagePolicy.minStall, !results.isEmpty else { return nil }
      let hasResumed = results.contains {
        $0.bursts.kept.last?.last.record ?? 0 > series.last.record
      }
      let isOver = hasResumed || log.end.seconds(since: series.last) ?? 0 > slack
      var outage = log.outage(.stalled, series, isOver: isOver)
      outage.measure = .skipped
      outage.line = log.service.line(kind, at: series.first)
      return outage
    }
  }

  /// Whether a line came regularly until the series began, and not in it.
  private func isMissing(_ kind: Activity.Kind, during series: Burst) -> Bool {
    let bursts = kind.bursts.kept
    guard !kind.role.isTrouble, kind.bursts.count >= HealthPolicy.minRepeats,
      !bursts.contains(where: series.meets),
      let before = bursts.last(where: { $0.last.record < series.first.record })
    else { return false }
    return series.first.seconds(since: before.last) ?? .infinity <= Self.slack(of: series)
      && before.last.seconds(since: bursts[0].first) ?? 0 > OutagePolicy.lead
  }

  private func outage(_ kind: Incident.Kind, _ gaps: [Burst]) -> Outage? {
    guard let gap = Burst(spanning: gaps) else { return nil }
    var outage = log.outage(kind, gap, isOver: gap.last != log.end)
    (outage.measure, outage.gaps) = (.gap, gaps.compactMap(\.seconds))
    if kind == .stalled, let seen = lastLook(in: gap) {
      outage.failures.last.time = seen
      outage.gaps = [outage.failures.seconds ?? 0]
      outage.isEndLost = true
    }
    if kind == .down { outage.line = stopLine(in: gap) }
    return outage
  }

  /// The time within which steady work of this rate comes again.
  private static func slack(of work: Burst) -> Double {
    max(OutagePolicy.lead, HealthPolicy.quietGaps * (work.seconds ?? 0) / Double(work.count))
  }

  /// A gap with the count of the work that it lacks; nil unless the work before it was steady.
  private func missedWork(in gap: WorkGaps.Gap) -> Burst? {
    let intervals = activity.intervals
    guard let start = gap.before.time else { return nil }
    let window = max(OutagePolicy.steadyTime, gap.seconds, Double(intervals.length))
    let before = intervals.all.filter { interval in
      interval.counts.requests > 0
        && (0...window).contains(start.seconds(since: intervals.start(of: interval)))
    }
    let done = before.map(\.counts.requests).reduce(0, +)
    let seconds = before.first.map { start.seconds(since: intervals.start(of: $0)) } ?? 0
    guard done >= OutagePolicy.minMissedWork, seconds >= OutagePolicy.minStall else { return nil }
    let missed = Int(min(1e9, Double(done) * gap.seconds / seconds))
    // One person's clicks come in bunches, with long pauses for most of the time.
    let pauses = (activity.gaps?.kept ?? []).filter { pause in
      pause.seconds > HealthPolicy.quietGaps * seconds / Double(done)
        && (1...seconds).contains(gap.before.seconds(since: pause.before) ?? 0)
    }
    let isSteady = pauses.map(\.seconds).reduce(0, +) < seconds / 2
    guard missed >= OutagePolicy.minMissedWork, isSteady else { return nil }
    return withoutLostStart(Burst(first: gap.before, last: gap.after, count: missed))
  }

  /// The time within a gap after which the log is lost, so that the work may have gone on unseen.
  private func lastLook(in gap: Burst) -> Timestamp? {
    guard let first = gap.first.time, let last = gap.last.time else { return nil }
    return activity.lostPeriods?.map(\.lowerBound).first { seen in first < seen && seen < last }
  }

  /// Where a log was last seen amid its work, the gap begins only with the next log.
  private func withoutLostStart(_ gap: Burst) -> Burst? {
    guard let start = gap.first.time,
      let lost = activity.lostPeriods?.first(where: { lost in
        (0...Self.slack(of: gap)).contains(lost.lowerBound.seconds(since: start))
      }), lost.upperBound <= gap.last.time ?? start
    else { return gap }
    var seen = gap
    seen.first.time = lost.upperBound
    guard let seconds = seen.seconds, let whole = gap.seconds, seconds > OutagePolicy.minStall
    else { return nil }
    seen.count = Int(Double(gap.count) * seconds / whole)
    return seen.count >= OutagePolicy.minMissedWork ? seen : nil
  }

  /// Whether the other replicas went on working.
  private func isServed(_ gap: Burst) -> Bool {
    guard let start = gap.first.time, let seconds = gap.seconds else { return false }
    let all = log.service.activity.intervals
    return all.all.contains { interval in
      let offset = all.start(of: interval).seconds(since: start)
      return interval.counts.requests > 0 && offset > seconds / 4
        && offset + Double(all.length) < seconds * 3 / 4
    }
  }

  private func stopLine(in gap: Burst) -> DecisiveLine? {
    log.service.stopLine(-HealthPolicy.sameEvent...(gap.seconds ?? 0), from: gap.first)
  }

  /// Whether the program ended only well after its work did, as in a deployment at a quiet time.
  private func ranOn(in gap: Burst) -> Bool {
    let ends = log.service.ends + [stopLine(in: gap)?.evidence.time].compactMap { $0 }
    let delays = ends.compactMap { end in gap.first.time.map(end.seconds(since:)) }
    return delays.filter((0...(gap.seconds ?? 0)).contains).min() ?? 0 > Self.slack(of: gap)
  }

  /// Whether work that is usually quick began with the gap, or piled up in it, and ended with it.
  private func isSpannedByWork(_ gap: Burst) -> Bool {
    let seconds = gap.seconds ?? 0
    return activity.routes.contains { route in
      guard let timing = route.timing, !WorkSign.heldOpen.isIn(route.text),
        let long = timing.longWork.last(where: { $0.limit <= seconds / 2 })
      else { return false }
      let usual = timing.durations.median ?? 0
      let isFarTooLong = long.limit > max(seconds / 4, OutagePolicy.slowFactor * usual)
      return long.bursts.kept.contains { burst in
        // Work that has piled up ends in any order, so the first to end need not be the oldest.
        let isPile = burst.count >= OutagePolicy.minFailures && isFarTooLong
        let latest = isPile ? seconds : OutagePolicy.lead
        let delay = burst.first.seconds(since: gap.first) ?? .infinity
        return (-OutagePolicy.lead...latest).contains(delay)
          && burst.first.record >= gap.last.record
      }
    }
  }

  /// Whether its jobs went on arriving after the last one was finished.
  private func hasArrivals(_ gap: Burst) -> Bool {
    let jobs = activity.routes.map(\.text).filter { !$0.isEmpty && !$0.contains("/") }
    guard !jobs.isEmpty, let seconds = gap.seconds else { return false }
    let senders = services.prefix(OutagePolicy.maxServices).map(\.activity).filter {
      $0.jobs == nil
    }
    return ([activity] + (isServed(gap) ? [] : senders)).flatMap(\.kinds).contains { kind in
      kind.bursts.kept.contains { burst in
        let first = burst.first.seconds(since: gap.first) ?? .infinity
        let last = burst.last.seconds(since: gap.first) ?? 0
        return burst.count >= HealthPolicy.minRepeats && last > OutagePolicy.lag
          && first <= min(Self.slack(of: gap), seconds - OutagePolicy.minStall)
      } && WorkSign.arrival.isIn(kind.text) && jobs.contains { kind.text.contains($0) }
    }
  }
}
