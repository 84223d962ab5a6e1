import Basics
package import Findings
package import LogStream
import Matching
import Rules

/// Decides the level of a record that may report trouble; the first row with an answer wins.
///
/// The verdict, the list of errors, the charts and `view` all take this level, and none changes it.
struct LevelTable {
  private let event: LogEvent
  private let rules: RuleIndex
  private let text: String

  private static let rows: [@Sendable (LevelTable) -> LineLevel?] = [
    // Some servers log each 404 as an error; the requests of its route tell whether that matters.
    { $0.event.isRefusal && !($0.event.role == .error && $0.isKnownFailure) ? .warning : nil },
    // `ERROR the drawer is jammed`.
    { LineLevel($0.event.record.level) },
    // `app: fatal error: no input`.
    { line in LineLevel(line.event.namedLevel).map { max($0, line.event.levelOfSignatures) } },
    // A stack trace without a header, or the line of a signature.
    { $0.event.role == .error ? .error : $0.event.role == .warning ? .warning : nil },
    // `INFO dial tcp db:5432: connection refused`, but not `INFO 0 jobs failed`.
    { $0.event.isNote ? ($0.hasFrames || $0.isKnownFailure ? .warning : .quiet) : nil },
    // `tillError: null`, as a program prints an object.
    { $0.isEmptyField ? .unknown : nil },
    // `KeyError: 'x'`.
    {
      $0.hasFrames || TraceRules.opening($0.event.record.message.firstLine) != .none ? .error : nil
    },
    // Python's warnings, and Django's line for a status 404, have no level.
    { $0.text.holds("Warning: ") && $0.text.holds(".py:") ? .warning : nil },
    { $0.text.hasPrefix("Not Found: /") ? .warning : nil },
    // Mere words do not outweigh a signature that knows the line as harmless.
    { $0.event.isHarmless ? ($0.isKnownFailure ? .error : .unknown) : nil },
    // `cannot open the drawer`, or `database is locked`.
    { Complaints.level(of: $0.text) == .error || $0.isKnownFailure ? .error : nil },
    // `ignoring the option`.
    { LineLevel(Complaints.level(of: $0.text)) },
  ]

  static func level(of event: LogEvent, rules: RuleIndex) -> LineLevel {
    let record = event.record
    let text = event.isNote && !record.message.isEmpty ? record.message : record.text
    let line = LevelTable(event: event, rules: rules, text: text.string(limit: 2000))
    return rows.firstResult { row in row(line) } ?? .unknown
  }

  private var hasFrames: Bool {
    TraceRules.hasTrace(event.record.text) || event.record.text.contains("  File \"")
  }

  /// Whether a rule knows its words; against a level that the record states, the rule must be specific.
  private var isKnownFailure: Bool {
    let line = FoldedText(text)
    let hits = rules.messageHits(in: line).filter {
      !line.endsCamelWord(at: $0.match.range.lowerBound)
    }
    let failures = hits.filter { $0.rule.role == .failure || $0.rule.role == .givenUp }
    guard event.record.level != nil, event.reasons.isEmpty else { return !failures.isEmpty }
    return !hits.contains { $0.rule.role == .noise && $0.holdsForAnyProduct }
      && failures.contains {
        $0.holdsForAnyProduct && line.beginsWord(at: $0.match.range.lowerBound)
      }
  }

  /// The name of an exception begins with a capital, or with its package.
  private var isEmptyField: Bool {
    let message = event.record.message
    return message.hasSuffix("Error: null") && !message.contains(".")
      && message.byte(message.skippingBlanks(from: 0)).isLower
  }
}

extension LineLevel {
  /// Nil below the level of a warning.
  package init?(_ level: Level?) {
    guard let level, level >= .warning else { return nil }
    self = level == .fatal ? .fatal : level == .error ? .error : .warning
  }
}
