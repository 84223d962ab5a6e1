import Findings
import Health

/// A program that starts again and again, as its log alone tells it.
///
/// `docker logs` begins with the first start. Where the line that stood there comes back, with little
/// between, nothing else has to say that the container ends each time.
enum RestartLoop {
  /// The line with which each start begins; nil where the log shows no loop that still goes on.
  ///
  /// The engine knows better whether a container restarts, but not what a supervisor in it does.
  static func line(of tally: FailureTally, isEngineKnown: Bool) -> CandidateLine? {
    (tally.readyLines + tally.suspects).first { line in
      if isOfSupervisor(line), tally.records - line.last <= HealthPolicy.recordsAfterExit {
        return true
      }
      guard !isEngineKnown, line.first <= HealthPolicy.firstRecords,
        line.count >= HealthPolicy.minLoopStarts, !line.isSteady,
        isOfAStart(line.messageText),
        Double(line.gaps?.upperBound ?? 0) / 1e9 <= HealthPolicy.maxLoopRun
      else { return false }
      // The loop goes on if the present run is not much longer than the others.
      let run = (line.last - line.first) / (line.count - 1)
      return run > 1 && tally.records - line.last <= 2 * run
    }
  }

  /// What supervisord says of a program that it starts again and again.
  private static func isOfSupervisor(_ line: CandidateLine) -> Bool {
    line.count >= HealthPolicy.minLoopStarts && line.messageText.contains("exited: ")
      && line.messageText.contains("not expected")
  }

  private static func isOfAStart(_ text: String) -> Bool {
    let text = text.lowercased()
    return ["starting", "started", "version", "boot", "initiali", "launch"].contains {
      text.contains($0)
    } && !["request", " get ", " post ", "http/1"].contains { text.contains($0) }
  }
}
