import Findings
package import Intake
import Interpretation
import LogStream
package import Redaction
package import Rules

/// Reads the log of one service again, for the records around a time, a line or a text.
package struct ServiceLines {
  /// Where to look: at the last record that meets all conditions.
  package struct Place {
    /// The record is not later than this.
    package var time: TimeBound?
    /// The same to the nanosecond.
    package var end: Int64?
    /// The record does not begin below this line.
    package var line: Int?
    /// The file of that line, for a log of several.
    package var path: String?
    /// The record has this text, in any case.
    package var text: String?

    package init() {}
  }

  /// The redacted records at a place.
  package struct Excerpt {
    /// The records up to the place and including it.
    package var before = FoldedRecords(capacity: 60)
    package var after = FoldedRecords(capacity: 20)
    /// The records up to the place that have the text.
    package var matches = FoldedRecords(capacity: 20)
    /// The number of records in the whole log.
    package var total: Int = 0
  }

  package let logs: LogView
  private let rules: RuleIndex

  /// The bytes of a record that are kept at its start, and as many at its end.
  private static let maxRecordBytes = 4096
  /// The bytes of a log in which every line is scanned for secrets; later lines need a cue.
  private static let maxLearnedBytes = 16 << 20

  package init(_ intake: EvidenceIntake, _ rules: RuleIndex) {
    (logs, self.rules) = (LogView(intake), rules)
  }

  /// Reads the records at a place; with `folds`, each kind of record is listed once.
  package func excerpt(
    of service: String, at place: Place, folds: Bool = true, _ redactor: inout Redactor
  ) -> Excerpt {
    var excerpt = Excerpt()
    var (end, learned): (Int64?, Int) = (nil, 0)
    var later = LoggedSecrets()
    read(service) { _, record in
      excerpt.total += 1
      end = record.time ?? end
      learned += record.text.count
      if learned <= Self.maxLearnedBytes {
        redactor.learn(record.text)
      } else {
        record.withText { text in later.take(text, cues: SecretCues(in: text)) }
      }
    }
    redactor.learn(logged: later.all)
    let until = place.time?.time(end: Timestamp(nanoseconds: end ?? 0)).nanoseconds ?? .max
    let word = place.text.map { $0.utf8.map(RecordChoice.folded) }
    var anchor = 0
    read(service) { number, record in
      // A time in whole seconds includes that second.
      guard (record.time ?? .min) / 1_000_000_000 <= until / 1_000_000_000,
        record.time ?? .min <= place.end ?? .max,
        record.line <= place.line ?? .max, record.path == place.path ?? record.path
      else { return }
      if let word {
        guard record.withText({ RecordChoice.contains($0, word) }) else { return }
        // A search must not tell what a hidden value is.
        let shown = redactor.redact(Array(record.shortText(Self.maxRecordBytes).utf8))
        guard shown.withUnsafeBytes({ RecordChoice.contains(ByteText($0), word) }) else { return }
        Self.add(record, number, folds: folds, to: &excerpt.matches)
      }
      anchor = number
    }
    guard word == nil || anchor > 0 else { return excerpt }
    read(service) { number, record in
      if number <= anchor {
        Self.add(record, number, folds: folds, to: &excerpt.before)
      } else if !excerpt.after.isFull {
        Self.add(record, number, folds: folds, to: &excerpt.after)
      }
    }
    excerpt.matches.redact { redactor.redact($0) }
    excerpt.before.redact { redactor.redact($0) }
    excerpt.after.redact { redactor.redact($0) }
    return excerpt
  }

  private static func add(
    _ record: ViewedRecord, _ number: Int, folds: Bool, to records: inout FoldedRecords
  ) {
    let text = record.shortText(maxRecordBytes)
    let kind = folds ? record.event?.kind ?? 0 : UInt64(number)
    records.add(text, kind: kind, line: record.line, time: record.time)
  }

  /// Passes each record of a service with its number from 1.
  private func read(_ service: String, _ body: (_ number: Int, ViewedRecord) -> Void) {
    var keys = PrivateKeys()
    var number = 0
    let interpreter = TextInterpreter(rules)
    for var record in logs.records(withEvents: false, of: { $0 == service }) where !record.isBlank {
      number += 1
      keys.hide(in: &record)
      record.interpret(by: interpreter)
      body(number, record)
    }
  }
}
