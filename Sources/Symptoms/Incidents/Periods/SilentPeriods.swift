import Findings
import Health

/// Finds the periods in which one container finished no work, although it should have.
///
/// A time without visitors leaves a gap too, so each needs steady work before it and a second sign.
struct SilentPeriods {
  let service: Service
  let activity: Activity
  let stack: Stack

  /// The service's last record, at the time at which the evidence ends.
  var end: Occurrence {
    Occurrence(record: service.timeline.log.end.record + 1, line: 0, time: stack.end)
  }

  /// The gaps in steady work, each with the count of the work that it lacks.
  private var gaps: [Burst] {
    // The stop of a whole stack leaves a short gap at the end.
    let open = activity.gaps.map { known in WorkGaps.Gap(before: known.last, after: end) }
    let all = (activity.gaps?.kept ?? []) + [open].compactMap(\.self)
    return all.filter { gap in gap.after != end || gap.seconds > IncidentPolicy.minStall }
      .compactMap(missedWork)
  }

  var all: [Outage] {
    let gaps = gaps
    let stops = gaps.filter(isDown)
    let down = stops.overlapping(within: OutagePolicy.lag, by: \.self).filter { gaps in
      gaps.map(\.span.length).reduce(0, +) > IncidentPolicy.maxInterruption
    }
    let stalls = gaps.filter { gap in !stops.contains(gap) && isStall(gap, of: gaps.count) }
    return down.compactMap { gaps in period(.down, gaps) }
      + stalls.compactMap { gap in period(.stalled, [gap]) } + skippedRuns
  }

  private func period(_ kind: Incident.Kind, _ gaps: [Burst]) -> Outage? {
    guard let gap = Burst(spanning: gaps) else { return nil }
    var period = Outage(front: service.name, failures: gap, measure: .gap)
    (period.kind, period.unit, period.gaps) = (kind, activity.unit, gaps.map(\.span.length))
    if gap.last != end { period.status = .over }
    // After the last look at a deleted log, the work may have gone on unseen.
    let looks = (activity.lostPeriods ?? []).map(\.lowerBound)
    if kind == .stalled, let look = looks.first(where: { gap.span.contains($0.clock) }) {
      period.failures.last.time = look
      (period.gaps, period.isEndLost) = ([period.span.length], true)
    }
    return period
  }

  /// The time within which steady work of this rate comes again.
  static func slack(of work: Burst) -> Double {
    max(OutagePolicy.lead, HealthPolicy.quietGaps * work.span.length / Double(work.count))
  }

  /// Nil unless the work before the gap was steady.
  private func missedWork(in gap: WorkGaps.Gap) -> Burst? {
    let intervals = activity.intervals
    guard var start = gap.before.time, let resumed = gap.after.time else { return nil }
    let window = max(IncidentPolicy.steadyTime, gap.seconds, Double(intervals.length))
    let before = intervals.all.filter { interval in
      interval.counts.requests > 0
        && (0...window).contains(start.seconds(since: intervals.start(of: interval)))
    }
    let done = before.map(\.counts.requests).reduce(0, +)
    let seconds =
      before.first.map { first in start.seconds(since: intervals.start(of: first)) } ?? 0
    guard done >= IncidentPolicy.minMissedWork, seconds >= IncidentPolicy.minStall else {
      return nil
    }
    let pace = seconds / Double(done)
    // One person's clicks come in bunches, with long pauses for most of the time.
    let pauses = (activity.gaps?.kept ?? []).filter { pause in
      pause.seconds > HealthPolicy.quietGaps * pace
        && (1...seconds).contains(gap.before.seconds(since: pause.before) ?? 0)
    }
    guard pauses.map(\.seconds).reduce(0, +) < seconds / 2 else { return nil }
    // Where a log was last seen amid its work, the gap begins only with the next log.
    let next = Span(
      start.clock, start.clock + max(OutagePolicy.lead, HealthPolicy.quietGaps * pace))
    if let lost = activity.lostPeriods?.first(where: { next.contains($0.lowerBound.clock) }),
      lost.upperBound <= resumed
    {
      start = lost.upperBound
    }
    var missed = Burst(
      first: gap.before, last: gap.after, count: Int(min(1e9, resumed.seconds(since: start) / pace))
    )
    missed.first.time = start
    return missed.count >= IncidentPolicy.minMissedWork ? missed : nil
  }

  /// Whether the other replicas went on working.
  func isServed(_ gap: Burst) -> Bool {
    let middle = gap.span.widened(by: -gap.span.length / 4)
    return service.activity.counts(within: middle)?.requests ?? 0 > 0
  }

  /// Whether the program ended with its work, or the work came back only with its start.
  private func isDown(_ gap: Burst) -> Bool {
    // Nobody misses a service that mostly answers its health check.
    let probes = activity.routes.filter { service.timeline.probeRoutes.contains($0.text) }
    guard 2 * probes.map(\.successes).reduce(0, +) < activity.requests, !isServed(gap) else {
      return false
    }
    let (span, slack) = (gap.span, Self.slack(of: gap))
    let stops = service.runs.stops.filter { stop in
      Span(span.first - HealthPolicy.sameEvent, span.last).contains(stop.time)
    }
    // A program that ended well after its work did was deployed at a quiet time.
    if let first = stops.first, first.time - span.first > slack { return false }
    guard gap.last != end else {
      // Where the engine is asked, it tells whether the service runs now.
      guard service.timeline.isLogOnly, let stop = stops.last else { return false }
      return (service.timeline.log.end.time?.clock ?? 0) - stop.time <= OutagePolicy.lag
        && !service.runs.starts.contains { start in start > stop.time }
    }
    let ending = Span(max(span.first, span.last - slack), span.last)
    return stops.contains { stop in stop.kind != .announced }
      || service.runs.starts.contains(where: ending.contains)
  }
}
