import Findings

/// Interprets the exit status of a container.
enum EndStatus {
  /// The failure class of an exit status, and whether it is certain.
  ///
  /// Above 128 a signal ended the program, so its log cannot give the reason.
  static func meaning(of status: Int) -> (failureClass: FailureClass, isCertain: Bool)? {
    switch status {
    case 126, 127: (.startCommandBroken, false)
    case 132: (.wrongPlatform, true)
    case 135, 139: (.programBug, false)
    case 137: (.outOfMemory, false)
    default: nil
    }
  }

  private enum Score {
    /// Beats all but a line that names a reason.
    static let killed = 4.0
    /// The shell usually logs the reason before.
    static let notStarted = 1.0
    /// Better than no line at all.
    static let other = -1.5
  }

  /// The line that reported the last exit, such as `web-1 exited with code 1`; nil if there is
  /// none.
  static func line(of activity: Activity) -> ClassifiedLine? {
    guard let end = activity.ends.last(where: { $0.status != 0 }) ?? activity.ends.last,
      !end.text.isEmpty, end.isStopTimeout != true
    else { return nil }
    let meaning = meaning(of: end.status)
    let candidate = CandidateLine(
      source: end.source, line: end.line, time: end.time, level: meaning == nil ? .unknown : .error,
      recordLevel: .unknown,
      written: end.text, messageText: end.text, count: activity.ends.count, first: end.record,
      last: end.record, lastTime: end.time)
    return ClassifiedLine(
      evidence: Evidence(source: end.source, line: end.line, time: end.time, text: end.text),
      messageText: end.text, candidate: candidate, offset: 0,
      score: meaning == nil ? Score.other : end.status > 128 ? Score.killed : Score.notStarted,
      failureClass: meaning?.failureClass, quality: meaning == nil ? .none : .knownMessage,
      isClear: meaning?.isCertain ?? true, recordLevel: .unknown, reportsFailure: meaning != nil)
  }
}
