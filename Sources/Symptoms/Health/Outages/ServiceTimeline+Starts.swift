package import Findings

/// The starts and ends of a service, by the engine and by its own lines.
extension ServiceTimeline {
  private var allRuns: [ContainerTimeline.Run] {
    (container?.earlierRuns ?? []) + (container?.runs ?? [])
  }

  /// The starts that its ready lines and the engine show.
  package var starts: [Burst] {
    let times = ([container?.started] + allRuns.map(\.start)).compactMap { $0 }
    let recorded = times.map { Occurrence(record: 0, line: 0, time: $0) }
    return readyLines + recorded.map { Burst(first: $0, last: $0, count: 1) }
  }

  /// Whether a ready line follows a reload of its configuration, and no start of its container.
  package func isReload(at start: Timestamp) -> Bool {
    func isJustBefore(_ time: Timestamp?) -> Bool {
      time.map { time in (0...OutagePolicy.lag).contains(start.seconds(since: time)) } ?? false
    }
    let lines = activity.kinds.filter { kind in WorkSign.configurationReload.isIn(kind.text) }
    return lines.flatMap(\.bursts.kept).contains { burst in isJustBefore(burst.last.time) }
      && !([container?.started] + allRuns.map(\.start)).contains(where: isJustBefore)
  }

  /// The times of the lines about its own stops.
  var loggedStops: [Timestamp] {
    let kinds = activity.kinds.filter { kind in
      kind.role != .error && WorkSign.stop.isIn(kind.text)
    }
    return kinds.flatMap(\.bursts.kept).flatMap { [$0.first, $0.last] }.compactMap(\.time)
  }

  /// The ends of its runs that the engine knows.
  var ends: [Timestamp] { (allRuns.map(\.end) + [container?.finished]).compactMap { $0 } }

  /// The first line about its own stop, within some seconds from a moment.
  func stopLine(_ seconds: ClosedRange<Double>, from moment: Occurrence) -> DecisiveLine? {
    let lines = activity.kinds.filter { $0.role != .error }.flatMap { kind in
      kind.bursts.kept.map(\.first).filter { place in
        seconds.contains(place.seconds(since: moment) ?? .infinity) && WorkSign.stop.isIn(kind.text)
      }.map { line(kind, at: $0) }
    }
    return lines.min { $0.evidence.line ?? 0 < $1.evidence.line ?? 0 }
  }

  /// Whether a burst came in the first seconds of its log.
  func isAtFirstStart(_ burst: Burst) -> Bool {
    let age = log.start.flatMap { start in burst.last.time?.seconds(since: start) }
    return age ?? .infinity <= OutagePolicy.lead
  }
}
