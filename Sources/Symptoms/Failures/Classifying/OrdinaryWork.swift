import Findings
import Health
import Interpretation
import Rules

/// Recognises that a program does its ordinary work, without knowing its words.
///
/// Work repeats, as `uploaded dump-7.gz` does. The lines of a start or a shutdown all differ.
enum OrdinaryWork {
  /// Lines that repeat while a program cannot work, or while it ends.
  private static let idleWords = [
    "wait", "retry", "retri", "trying", "attempt", "connecting", "reconnect", "sleep",
    "backing off",
    "not ", "unavailable", "starting", "stop", "shut", "exit", "terminat", "kill", "npm ",
  ]

  /// The last record of such work, if the log ends with it.
  static func last(among lines: [CandidateLine], records: Int, rules: RuleIndex) -> Moment? {
    let ordinary = lines.filter {
      records - $0.last < HealthPolicy.lastRecords && isOrdinary($0, rules)
    }
    let repeated = Dictionary(grouping: ordinary, by: firstWords).filter { words, lines in
      !words.isEmpty && (lines.count > 1 || lines.contains { $0.count > 1 })
    }
    return repeated.values.joined().max { $0.last < $1.last }.map {
      Moment(record: $0.last, time: $0.lastTime)
    }
  }

  private static func isOrdinary(_ line: CandidateLine, _ rules: RuleIndex) -> Bool {
    // Only suspicious records have recent occurrences.
    guard line.recordLevel == .quiet || line.recordLevel == .unknown && line.recent.isEmpty,
      line.messageText.first?.isWhitespace == false
    else { return false }
    let text = line.messageText.prefix(Excerpt.maxOrdinaryLength).lowercased()
    let work = TextInterpreter(rules).summary(of: line.written).work
    return work?.outcome ?? .done == .done && work?.isProbe != true && !text.hasPrefix("at ")
      && !idleWords.contains { text.contains($0) }
  }

  /// The kind of a line; its later words and those with a digit vary.
  private static func firstWords(of line: CandidateLine) -> [Substring] {
    let words = line.messageText.prefix(Excerpt.maxOrdinaryLength).split(separator: " ")
    return Array(
      words.filter { $0.contains(where: \.isLetter) && !$0.contains(where: \.isNumber) }.prefix(2))
  }
}
