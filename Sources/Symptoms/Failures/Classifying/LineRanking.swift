import Findings
import Health

/// Ranks the lines of one service by how well they explain its failure.
///
/// A line's score is that of its words (`LineFeatures`) plus that of its position.
struct LineRanking {
  /// The number of the service's last record, and of its last ready line (0 for none).
  let records: Int
  let ready: Int
  let hasEnded: Bool
  let end: RunEnd

  private enum Weight {
    /// The first of consecutive errors is the reason; the others are its consequences.
    static let firstInRun = 0.87
    /// A line such as `error: cannot make /x:` introduces the reason.
    static let afterColon = 0.55
    static let amongLast = 0.63
    static let beforeExit = 0.46
    static let beforeReady = -0.62
    static let afterReady = 0.28
    /// A connection has failed once, and another error goes on after that.
    static let passed = -2.0
    /// Keeps the order among errors that are put before a warning.
    static let order = 0.001
  }

  /// The minimum score of a line that is worth showing.
  static let minScore = 2.0
  /// The maximum distance between consecutive errors, in records.
  private static let maxRunGap = 4

  /// The failure just before a line that supplies its missing object, such as a host or a path.
  static func lineWithObjects(before line: ClassifiedLine, in ranked: [ClassifiedLine])
    -> ClassifiedLine?
  {
    ranked.first { other in
      (1...maxRunGap).contains(line.first - other.first) && !other.isPlain
        && other.recordLevel != .quiet
        && !other.objects.isEmpty
    }
  }

  /// The lines with their final scores, the best first; ties keep the order of the log.
  func ranked(_ lines: [ClassifiedLine]) -> [ClassifiedLine] {
    let lines = promotingFinalNoise(lines)
    let errorRecords = Set(
      lines.filter { $0.statesError && $0.offset == 0 && !$0.isHarmless && !$0.isSummary }.map(
        \.first))
    var colonOffsets: [Int: [Int]] = [:]
    for line in lines where line.endsWithColon {
      colonOffsets[line.first, default: []].append(line.offset)
    }
    // Stack frames count only if there is nothing else.
    let hasMessage = lines.contains { !$0.isHarmless && !$0.isFrame }
    let repeating = lines.filter { line in
      line.isOwnError && line.count >= HealthPolicy.minRepeats && line.knownClass != nil
    }
    let lastRepeat = repeating.map(\.last).max() ?? 0
    let scored = lines.filter { !$0.isHarmless && !($0.isFrame && hasMessage) }.map { line in
      var line = line
      if line.count == 1, line.failureClass?.isAboutPeer == true, line.last < lastRepeat {
        line.score += Weight.passed
      }
      if line.statesError,
        !(line.first - Self.maxRunGap..<line.first).contains(where: errorRecords.contains)
      {
        line.score += Weight.firstInRun
      }
      let followsColon =
        colonOffsets[line.first]?.contains { (1...2).contains(line.offset - $0) } ?? false
        || line.offset == 0 && colonOffsets[line.first - 1] != nil
      if followsColon { line.score += Weight.afterColon }
      let isAtEnd = end.contains(line.candidate)
      if isAtEnd {
        line.score += Weight.amongLast + (hasEnded ? Weight.beforeExit : 0)
      }
      if ready > 0, line.last != ready {
        // The next run of a loop writes its ready line behind the reason of the crash.
        let isAfter = end.isCrash ? isAtEnd || line.first > ready : line.last > ready
        line.score += isAfter ? Weight.afterReady : Weight.beforeReady
      }
      return line
    }
    return Self.puttingErrorsFirst(scored).sorted {
      ($1.score, $0.first, $0.offset) < ($0.score, $1.first, $1.offset)
    }
  }

  /// Raises errors above warnings and the remains of traces, whatever words those have.
  ///
  /// Only a plain error that no rule knows, such as `giving up`, says less than a known warning.
  private static func puttingErrorsFirst(_ lines: [ClassifiedLine]) -> [ClassifiedLine] {
    let asides = lines.filter(\.isAside)
    guard let best = asides.map(\.score).max() else { return lines }
    let bestUnknown = asides.filter { line in line.knownClass == nil }.map(\.score).max()
    return lines.map { line in
      guard line.isOwnError,
        let rival = line.knownClass != nil || line.isException ? best : bestUnknown,
        line.score <= rival
      else { return line }
      var line = line
      line.score = rival + Weight.order * max(1, line.score + 10)
      return line
    }
  }

  /// Counts fatal noise as a failure if it is the last record of a program that was never ready,
  /// and no other line reports one.
  private func promotingFinalNoise(_ lines: [ClassifiedLine]) -> [ClassifiedLine] {
    guard ready == 0, lines.allSatisfy({ $0.isHarmless || $0.isPlain }) else { return lines }
    return lines.map { line in
      var line = line
      if line.isHarmless, line.statedLevel == .fatal, line.last == records {
        (line.isHarmless, line.isClear) = (false, false)
      }
      return line
    }
  }
}

extension ClassifiedLine {
  /// Whether it is of an error that gives a reason.
  fileprivate var isOwnError: Bool {
    candidate.errorKey?.isWarning == false && !isHarmless && !isPlain && !isFrame && !isSummary
      && (!candidate.isHarmless || isException) && messageText.contains(" ")
  }

  /// Whether its program calls it a warning, or it is of a record that is only a piece of an error.
  ///
  /// A product may only warn of its own failure, and a driver of a refused login; the exception that
  /// follows then hides the reason.
  fileprivate var isAside: Bool {
    candidate.level == .warning && statedLevel == .warning && knownClass != .wrongCredentials
      && quality < .knownError
      || candidate.errorKey == nil && candidate.messageText.first?.isWhitespace == true
  }
}

/// The features of a line's text, and their weighted sum.
///
/// The weights come from a softmax over the lines of public reports of broken containers.
struct LineFeatures {
  var level: LineLevel
  var hasFailureKeyword: Bool
  /// The weight of its best class.
  var classWeight: Double
  /// The number of letters of the longest known message.
  var knownLetters: Int
  var hasNames: Bool
  var isPointer: Bool
  /// Whether the record's own level is below `warning`.
  var isQuiet: Bool
  /// Whether a signature knows the line as harmless.
  var isKnownHarmless: Bool
  /// Whether it has no failure keyword, no known message and no level.
  var isPlain: Bool
  /// Whether it gives a reason after a colon: `error: open /x: permission denied`.
  var givesReason: Bool
  var endsWithColon: Bool

  /// The number of letters from which a known message is unambiguous.
  private static let longMessage = 18

  var score: Double {
    var score = level == .fatal ? 0.32 : level == .error ? 0.13 : 0
    if hasFailureKeyword { score += 0.86 }
    score += 1.12 * min(3, classWeight / 10) + 0.32 * min(4, Double(knownLetters) / 10)
    if knownLetters >= Self.longMessage { score -= 0.77 }
    if hasNames { score += 0.6 }
    if endsWithColon { score -= 0.55 }
    if isPointer { score -= 0.33 }
    if isQuiet { score -= 0.46 }
    if isKnownHarmless { score -= 0.32 }
    if isPlain { score -= 1.02 }
    if givesReason { score += 0.62 }
    return score
  }
}
