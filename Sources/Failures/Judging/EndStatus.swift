import Findings
import Health

/// What the status tells with which a container ended.
enum EndStatus {
  /// The error status that compose reported last, unless the program has run for long since.
  static func errorStatus(of tally: FailureTally) -> Int? {
    tally.ends.last { end in
      end.status != 0 && !ContainerTimeline.signalStatuses.contains(end.status)
        && tally.records - end.record < HealthPolicy.manyRecords
    }?.status
  }

  /// The kind of fault that a status stands for, and whether it is sure.
  ///
  /// Above 128 a signal ended the program, and no word of its own can say why.
  static func meaning(of status: Int) -> (failureClass: FailureClass, isSure: Bool)? {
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
    /// The shell mostly says why before.
    static let notBegun = 1.0
    /// Better than no line at all.
    static let other = -1.5
  }

  /// The line that told how a container ended last; nil where nothing did.
  static func line(of tally: FailureTally) -> ClassifiedLine? {
    guard let end = tally.ends.last(where: { $0.status != 0 }) ?? tally.ends.last,
      !end.text.isEmpty
    else { return nil }
    let meaning = meaning(of: end.status)
    let candidate = CandidateLine(
      source: end.source, line: end.line, lastLine: end.line, time: end.time, recordLevel: .unknown,
      written: end.text, messageText: end.text, count: tally.ends.count, first: end.record,
      last: end.record, lastTime: end.time)
    var line = ClassifiedLine(
      evidence: Evidence(source: end.source, line: end.line, time: end.time, text: end.text),
      messageText: end.text, candidate: candidate, offset: 0,
      score: meaning == nil ? Score.other : end.status > 128 ? Score.killed : Score.notBegun,
      failureClass: meaning?.failureClass, quality: .none, isClear: true, knownError: nil,
      example: nil,
      objects: [], isHarmless: false, count: tally.ends.count, first: end.record, last: end.record,
      recordLevel: .unknown, lastTime: end.time, lastLine: end.line)
    if let meaning { (line.quality, line.isClear) = (.knownMessage, meaning.isSure) }
    line.reportsFailure = meaning != nil
    return line
  }
}
