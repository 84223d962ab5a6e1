import Failures
import Findings
import Interpretation
import LogStream

/// A part of version 2, which had a store each for time spans, failures and unexplained lines.
struct EarlierPart: Decodable {
  private struct Span: Decodable {
    private struct Counts: Decodable {
      var troubles: IntervalCounts?
    }

    let log: ServiceLog
    /// Only the oldest parts have them here.
    let intervals: IntervalCounts?

    init(from decoder: any Decoder) throws {
      (log, intervals) = try (ServiceLog(from: decoder), Counts(from: decoder).troubles)
    }
  }

  private struct Shapes: Decodable {
    struct Note: Decodable {
      var severity: Severity
      var sample: Evidence
    }

    struct Row: Decodable {
      var text: [UInt8]
      var count: Int
      var note: Note?
    }

    var shapes: [Row]
  }

  private struct Unexplained: Decodable {
    var container: String
    var signatures: [String]
    var lines: Shapes
  }

  private var spans: [Span]
  private var failures: [String: Activity.EarlierLines]?
  private var loose: [String: Shapes]
  private var restricted: [Unexplained]

  /// By container.
  var activities: [String: Activity] {
    var all: [String: Activity] = [:]
    for name in Set(spans.map(\.log.service)).union((failures ?? [:]).keys) {
      let span = spans.first { $0.log.service == name }
      all[name] = Activity(failures?[name], log: span?.log, hash: LineKind.of)
      if let intervals = span?.intervals { all[name]?.intervals = intervals }
    }
    let unmatched = loose.map { Unexplained(container: $0.key, signatures: [], lines: $0.value) }
    for group in unmatched + restricted {
      for row in group.lines.shapes {
        guard let note = row.note else { continue }
        all[group.container]?.lines.sumUp(
          UnexplainedLines(
            shape: String(decoding: row.text, as: UTF8.self), signatures: group.signatures,
            count: row.count, severity: note.severity, sample: note.sample))
      }
    }
    return all
  }

  /// Reads the event of a sample, of which only the message and the header's level were stored.
  static func interpret(_ sample: inout LineSample, by interpreter: TextInterpreter) {
    let stated = Level.allCases.last { LineLevel($0) ?? .quiet == sample.recordLevel }
    (sample.level, sample.namedLevel) = sample.excerpt.words.message.withByteText { text in
      let event = interpreter.event(of: text) { $0.level = stated }
      return (event.level, LineLevel(event.namedLevel))
    }
  }
}
