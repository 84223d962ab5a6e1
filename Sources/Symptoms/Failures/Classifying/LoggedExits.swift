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

  init(_ activity: Activity, _ log: ServiceTimeline.Log, lastError: Int) {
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

extension Activity.Exit {
  var isCrash: Bool {
    status != 0 && !ContainerTimeline.signalStatuses.contains(status) && isStopTimeout != true
  }

  var isRestarting: Bool { text.holds("(restarting)") }

  /// `docker stop` kills a program that ignores SIGTERM, and no restart policy acts on that.
  var mayBeStopTimeout: Bool { status == 137 && !isRestarting }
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

  /// Marks each exit with 137 that came while compose recreated it, or stopped a server beside it.
  package static func markingStops(in activities: [String: Activity]) -> [String: Activity] {
    let stops = activities.values.filter(\.endsWithStop).compactMap(\.finalEnd)
    return activities.mapValues { activity in
      var stopped = activity
      for (index, end) in activity.ends.enumerated() where end.mayBeStopTimeout {
        let recreation = activity.ends[..<index].suffix(1).filter { $0.text.holds("recreated") }
        let isRequested = (recreation + (end == activity.finalEnd ? stops : [])).contains {
          $0.source == end.source && abs($0.line - end.line) <= HealthPolicy.shutdownLines
        }
        if isRequested { stopped.ends[index].isStopTimeout = true }
      }
      return stopped
    }
  }
}
