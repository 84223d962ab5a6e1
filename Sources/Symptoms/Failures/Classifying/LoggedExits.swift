package import Findings
import Health
import Interpretation

/// What compose's `exited with code` lines say about the runs of one service.
struct LoggedExits {
  /// The last crash, unless a later run has got further.
  private(set) var crash: Activity.Exit?
  /// The last record before the crashed run.
  private(set) var endBeforeCrashedRun: Int?
  /// The last record before the present run, if that run works or has errors of its own.
  private(set) var earlierRunEnd: Int?
  private(set) var hasRecovered = false
  private(set) var endsWithStop = false

  init(_ activity: Activity, _ log: ServiceTimeline.Log, lastError: Int, completed: CompletedRun?) {
    if let completed {
      earlierRunEnd = completed.endOfEarlierRun
      hasRecovered = true
      return
    }
    guard let last = activity.ends.last else { return }
    let sign = (log.signsOfLife + [log.work]).compactMap { $0?.record }.max() ?? 0
    let crashes = activity.ends.filter(\.isCrash)
    if let end = crashes.last {
      // Compose may print the last lines of a run after its exit, so a run without lines is skipped.
      let before = activity.ends.last { $0.record < end.record }
      let since = activity.records - end.record
      // `compose restart` and a restart policy may print the same line, so only a series is a loop.
      let kills: Int = crashes.count { $0.status == 137 }
      let mayBeByHand: Bool = end.status == 137 && kills < HealthPolicy.minRepeats
      // A restart earns nothing in a loop: the run must do what the crashed ones did not.
      let isLoop = before?.status == end.status && (end.isRestarting || !mayBeByHand)
      let isFurther =
        Double(since) > Double(end.record - (before?.record ?? 0)) * HealthPolicy.margin
        || log.ready?.record ?? 0 > end.record && log.starts < activity.ends.count
      let works = sign > max(end.record, lastError) || sign - end.record >= HealthPolicy.longSeries
      hasRecovered =
        since >= HealthPolicy.manyRecords || works && (!isLoop || isFurther)
        || mayBeByHand && lastError - end.record >= HealthPolicy.minRepeats
      if !hasRecovered { (crash, endBeforeCrashedRun) = (end, before?.record) }
    }
    guard crash == nil else { return }
    if sign > last.record || hasRecovered && lastError > last.record { earlierRunEnd = last.record }
    endsWithStop = last.record == activity.records && !last.isRestarting
  }
}

extension Activity {
  /// Whether the container has written nothing since it crashed.
  package var endsWithCrash: Bool { finalEnd?.isCrash == true }

  /// Whether it has written nothing since it was stopped; a job exits with 0 at any time.
  package var endsWithStop: Bool {
    guard let end = finalEnd else { return false }
    return !end.isCrash && !end.isRestarting && (end.status != 0 || !readyLines.isEmpty)
  }

  private var finalEnd: Exit? { ends.last.flatMap { $0.record == records ? $0 : nil } }

  /// Marks each exit that came while its container was being stopped, whatever its status.
  package static func markingStops(in activities: [String: Activity]) -> [String: Activity] {
    guard activities.values.contains(where: { $0.ends.contains(where: \.isCrash) }) else {
      return activities
    }
    // The lines at which other servers began to shut down, and exited.
    let stops = activities.values.flatMap { other -> [(source: String, line: Int)] in
      guard other.endsWithStop, let end = other.finalEnd else { return [] }
      let shutdown = other.shutdownLines(before: end).map(\.place.line).min() ?? end.line
      return [(end.source, shutdown), (end.source, end.line)]
    }
    return activities.mapValues { activity in
      var stopped = activity
      for (index, end) in activity.ends.enumerated() where end.isCrash && !end.isRestarting {
        let recreation = activity.ends[..<index].suffix(1).filter(\.isRecreation)
        let nearby =
          recreation.map { (source: $0.source, line: $0.line) }
          + (end == activity.finalEnd ? stops : [])
        let isWithOthers = nearby.contains { stop in
          stop.source == end.source && abs(stop.line - end.line) <= HealthPolicy.shutdownLines
        }
        if activity.wasShuttingDown(at: end) || end.mayBeStopTimeout && isWithOthers {
          stopped.ends[index].isStopTimeout = true
        }
      }
      return stopped
    }
  }

  /// A program also shuts down after an error of its own, but then nobody kills it.
  private func wasShuttingDown(at end: Exit) -> Bool {
    shutdownLines(before: end).contains { line in
      guard end.record - line.place.record <= HealthPolicy.shutdownLines else { return false }
      let followsError = errors.all.contains { group in
        !group.key.isWarning
          && (0..<HealthPolicy.lastRecords).contains(line.place.record - group.last.record)
      }
      let isRequested = WorkSign.stopRequest.isIn(line.text) && !WorkSign.reload.isIn(line.text)
      return !followsError && (isRequested || end.mayBeStopTimeout)
    }
  }

  /// The lines in which a run says that it shuts down, after it was last ready or answered a request.
  private func shutdownLines(before end: Exit) -> [(place: Occurrence, text: String)] {
    let previous = ends.last { other in other.record < end.record }?.record ?? 0
    let ready = lines.kinds(of: [.ready, .start]).flatMap(\.bursts.kept).map(\.last.record)
    let signsOfLife = (ready + lastRequests.successes.map(\.record)).filter { record in
      previous < record && record <= end.record
    }
    // The settings that a start prints mention the shutdown too.
    guard let alive = signsOfLife.max() else { return [] }
    return kinds.compactMap { kind in
      let places = kind.bursts.kept.flatMap { burst in [burst.first, burst.last] }
      let text = kind.first.excerpt.words.written
      guard let place = places.first(where: { alive < $0.record && $0.record <= end.record }),
        WorkSign.shutdown.isIn(text) || WorkSign.stopRequest.isIn(text)
      else { return nil }
      return (place, text)
    }
  }
}
