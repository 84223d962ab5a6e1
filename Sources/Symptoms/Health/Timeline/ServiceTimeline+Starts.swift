package import Findings

/// The starts of a service, by the engine and by its own lines.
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
}
