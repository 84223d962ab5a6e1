import Findings
import Health
import Interpretation

/// Detects a restart loop from a log alone.
///
/// `docker logs` begins with the first start. If one of its first lines recurs at short distances,
/// the container restarts.
enum RestartLoop {
  /// The line with which each start begins; nil where the log shows no loop that still goes on.
  ///
  /// The engine knows better whether a container restarts, but not what a supervisor in it does.
  static func line(of activity: Activity, isEngineKnown: Bool, _ classifier: LineClassifier)
    -> CandidateLine?
  {
    (activity.readyLines + activity.suspects + openingLines(of: activity)).first { line in
      if isSupervisorRestart(line), activity.records - line.last <= HealthPolicy.recordsAfterExit {
        return true
      }
      if !isEngineKnown, isRefusalOfEachStart(line, records: activity.records) { return true }
      guard !isEngineKnown, isBanner(line), line.count >= HealthPolicy.minLoopStarts,
        Double(line.gaps?.upperBound ?? 0) / 1e9 <= HealthPolicy.maxLoopRun
      else { return false }
      // Starts without times may be days apart, so a run that answers to its end is no crash.
      if line.gaps == nil, answersToItsEnd(activity, since: line.last) { return false }
      // The loop goes on if the present run is not much longer than the others.
      let run = (line.last - line.first) / (line.count - 1)
      return run > 1 && activity.records - line.last <= 2 * run
        && haveRunsEndedBadly(startingWith: line, in: activity, classifier)
    }
  }

  /// Whether the last run has answered a request, and neither an error nor an exit follows that.
  private static func answersToItsEnd(_ activity: Activity, since start: Int) -> Bool {
    guard let last = activity.lastRequests.all.last?.record, last > start else { return false }
    return last == activity.records
      || activity.records - last < HealthPolicy.minRepeats
        && !activity.suspects.contains { line in line.level >= .error && line.last > last }
        && !activity.ends.contains { end in end.record >= last }
  }

  /// The first lines that announce a start without a keyword, such as the heading of a script.
  private static func openingLines(of activity: Activity) -> [CandidateLine] {
    activity.lines.kinds(of: [.other]).filter { kind in
      kind.first.place.record <= HealthPolicy.firstRecords && kind.role != .debug
        && StartBanner.isIn(kind.text)
    }.map { kind in CandidateLine(kind, of: activity.lines) }
  }

  /// Whether the runs crashed, as opposed to being stopped or restarted by hand.
  private static func haveRunsEndedBadly(
    startingWith banner: CandidateLine, in activity: Activity, _ classifier: LineClassifier
  ) -> Bool {
    if activity.ends.contains(where: { end in end.isCrash || end.isRestarting }) { return true }
    let stopLines = activity.kinds.filter { kind in WorkSign.stopRequest.isIn(kind.text) }
    if let stops = stopLines.max(by: { left, right in left.bursts.count < right.bursts.count }) {
      let startLines = activity.kinds.filter { kind in kind.end == banner.last }
      let startsSinceStop = startLines.flatMap(\.bursts.kept).filter { starts in
        starts.last.record > stops.end
      }
      let unexplained = banner.count - stops.bursts.count
      // Among mostly orderly runs, a few lack their last lines; only the starts since count then.
      let suspect =
        unexplained > stops.bursts.count ? unexplained : startsSinceStop.map(\.count).reduce(0, +)
      guard min(unexplained, suspect) >= HealthPolicy.minLoopStarts else { return false }
    }

    let readyRuns = classifier.lastReady(of: activity)?.count ?? 0
    if readyRuns < banner.count - 1 { return true }
    // A kill leaves no line, but nobody restarts a server by hand every minute.
    if let first = banner.firstTime ?? banner.time, let last = banner.lastTime,
      last.seconds(since: first) <= HealthPolicy.maxRetryGap * Double(banner.count - 1)
    {
      return true
    }
    // An error that recurs within one run has not ended it.
    return activity.suspects.contains { line in
      line.level >= .error && (banner.count - 1...banner.count).contains(line.count)
    }
  }

  /// Whether a log is one complaint at growing intervals, as the engine's delay between restarts grows.
  ///
  /// A client that retries waits longer each time too, but says so, or names what it cannot reach.
  private static func isRefusalOfEachStart(_ line: CandidateLine, records: Int) -> Bool {
    guard line.count == records, line.count > HealthPolicy.minLoopStarts else { return false }
    let gaps = zip(line.recent, line.recent.dropFirst()).compactMap { $1.seconds(since: $0) }
    guard let first = gaps.first, let last = gaps.last, last <= HealthPolicy.maxLoopRun,
      last > first * HealthPolicy.backoffGrowth, last * HealthPolicy.margin >= gaps.max() ?? 0
    else { return false }
    let text = line.messageText.lowercased()
    return !["retry", "attempt", "wait", "connect", "again"].contains { text.contains($0) }
  }

  /// The record with which the last of several runs begins, however few they are.
  static func lastStart(of activity: Activity) -> Int? {
    (activity.readyLines + activity.suspects).filter {
      $0.count > 1 && $0.recordLevel < .error && isBanner($0)
    }.map(\.last)
      .min()
  }

  private static func isBanner(_ line: CandidateLine) -> Bool {
    line.first <= HealthPolicy.firstRecords && !line.isSteady && StartBanner.isIn(line.messageText)
  }

  /// A record before the last two runs, of which the last may not have reached its error yet.
  static func endBeforeLastRuns(_ banner: CandidateLine) -> Int? {
    guard banner.count > 1 else { return nil }
    return banner.last - 2 * (banner.last - banner.first) / (banner.count - 1)
  }

  /// Whether supervisord keeps logging `INFO exited: mailer (exit status 1; not expected)`.
  private static func isSupervisorRestart(_ line: CandidateLine) -> Bool {
    line.count >= HealthPolicy.minLoopStarts && line.messageText.contains("exited: ")
      && line.messageText.contains("not expected")
  }
}
