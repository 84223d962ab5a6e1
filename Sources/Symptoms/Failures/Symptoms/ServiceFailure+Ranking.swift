import Findings
import Health

/// Decides which error of a log ranks first, from that log alone.
extension ServiceFailure {
  typealias RankedLine = (line: ClassifiedLine, status: SymptomStatus)

  /// The lines of a failed build or run lie at most so many records before its closing line.
  private static let maxAttemptRecords: Int = 12

  /// The line with the best words, unless one of the last attempt or of the failing work says more.
  ///
  /// `all` has the lines that count, the best first, and `errors` the current errors.
  static func first(
    among all: [RankedLine], _ errors: [LogAnalysis.Entry], in analysis: LogAnalysis,
    _ failsWork: (ErrorGroup) -> Bool
  ) -> RankedLine? {
    // A service that is known to run has written many lines that do not matter.
    let current = analysis.service.isRunning == true ? all.first { $0.status == .current } : nil
    let notable = all.first { line, _ in
      analysis.hasEnded
        || !line.isPlain && (analysis.log.ready == nil || line.score >= LineRanking.minScore)
    }
    let open = all.first { _, status in status == .current || status == .unconfirmed }
    guard let worded = current ?? notable ?? open else { return nil }
    if let last = ofLastAttempt(after: worded.line, among: all, in: analysis) { return last }
    let best = afterStart(inPlaceOf: worded, among: all, in: analysis) ?? worded
    // A supervisor reports the end of its workers after the exception that ended them.
    let exception = all.first { line, _ in
      best.line.onlyReportsEnd && line.isException
        && (1...HealthPolicy.shutdownLines).contains(best.line.last - line.last)
    }
    let line = exception?.line ?? best.line
    return mainError(among: errors, inPlaceOf: line, failsWork).map { ($0, .current) }
      ?? (line, best.status)
  }

  /// The new error of the last build or run, if a line came with several earlier ones.
  ///
  /// A program that tries again closes each failed attempt with the same line, and so does its log.
  private static func ofLastAttempt(
    after old: ClassifiedLine, among all: [RankedLine], in analysis: LogAnalysis
  ) -> RankedLine? {
    guard let closing = all.map(\.line).max(by: { one, other in one.last < other.last }),
      closing.knownClass == nil, !closing.isException, closing.first > old.first, old.count > 1,
      analysis.log.end.record - closing.last <= maxAttemptRecords,
      case let ends = closing.candidate.recent.map(\.record).filter({ $0 < closing.last }),
      let previous = ends.max(), old.last < previous,
      ends.contains(where: { end in (1...maxAttemptRecords).contains(end - old.last) })
    else { return nil }
    return all.first { line, _ in
      line.first > previous && (1...maxAttemptRecords).contains(closing.last - line.last)
        && (line.statesError || line.isException) && !line.onlyReportsEnd
    }
  }

  /// The error of the failing work goes before any line of a start that went on.
  private static func afterStart(
    inPlaceOf best: RankedLine, among all: [RankedLine], in analysis: LogAnalysis
  ) -> RankedLine? {
    let end = (analysis.log.ready ?? analysis.log.successes.first)?.record ?? 0
    guard !analysis.hasEnded, best.status != .current, best.line.last < end else { return nil }
    return all.first { line, status in
      let isGraver = status == .current || (status == .unconfirmed && best.status == .minor)
      return isGraver && line.last > end && line.candidate.level >= .error
    }
  }

  /// The error of the failing work, or an exception, if the line with the best words says less.
  private static func mainError(
    among errors: [LogAnalysis.Entry], inPlaceOf best: ClassifiedLine,
    _ failsWork: (ErrorGroup) -> Bool
  ) -> ClassifiedLine? {
    let own = errors.first { entry in entry.lines[0].first == best.first }?.symptom.group
    // A known message is a warning only if its program calls it one.
    let isWarning =
      best.candidate.errorKey?.isWarning == true && best.knownClass != .wrongCredentials
      && (best.knownClass == nil || best.statedLevel == .warning)
    guard best.knownClass ?? .programBug == .programBug || isWarning && best.quality < .knownError
    else { return nil }
    let concernsOtherWork = own.map(failsWork) != true && (best.knownClass == nil || isWarning)
    // An error of the same request may say more, but not one from long before it.
    let ofWork = errors.first { entry in
      entry.symptom.group.map { group in
        concernsOtherWork && failsWork(group) && (isWarning || best.last < group.first.record)
      } ?? false
    }
    let exception = errors.first { entry in
      guard own?.error.type == nil, let error = entry.symptom.group?.error, error.type != nil else {
        return false
      }
      // A known line is an error of its own, unless it passes this one on.
      let isNear = entry.lines[0].score > best.score - LineRanking.minScore
      guard !isWarning, best.knownClass != nil else { return isWarning || isNear }
      return ErrorIdentity(message: best.messageText)
        .includes(ErrorIdentity(message: error.message))
    }
    return (ofWork ?? exception)?.lines[0]
  }
}
