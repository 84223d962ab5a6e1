import Basics
import Findings
import Interpretation
import LogStream
package import Rules

/// The way of a record to the output: the filter, the redaction, the folding of repeats, the writer.
package struct RecordPrinter {
  package var filter: RecordFilter = RecordFilter()
  /// Nil shows secrets.
  package var redaction: RecordRedaction?
  /// Whether records in a row that differ only in their time are counted instead of shown.
  package var folds: Bool = false
  /// The number of records that passed the filter.
  package private(set) var count: Int = 0
  private let writer: RecordWriter
  private let interpreter: TextInterpreter
  private var keys = PrivateKeys()
  private var lastKind: UInt64?
  private var repeats: (count: Int, last: ViewedRecord)?

  package init(_ writer: RecordWriter, redaction: RecordRedaction?, rules: RuleIndex? = nil) {
    interpreter = TextInterpreter(rules)
    self.writer = writer
    self.redaction = redaction
  }

  /// Whether enough was written for one system call.
  package var isFull: Bool { writer.byteCount >= 1 << 16 }

  package mutating func take(_ record: ViewedRecord) {
    choose(record) { printer, chosen in printer.show(chosen) }
  }

  /// Hands a record that passes the filter to `body`, redacted, instead of writing it.
  package mutating func pass(
    _ record: ViewedRecord, shown: RecordRedaction.Extent, to body: (ViewedRecord) -> Void
  ) {
    choose(record) { printer, chosen in
      guard var chosen else { return }
      printer.redaction?.hide(in: &chosen, shown: shown)
      body(chosen)
    }
  }

  /// Reads all records, and returns the last ones that pass the filter, for `show`.
  package mutating func last(_ count: Int, of records: some Sequence<ViewedRecord>)
    -> ArraySlice<ViewedRecord>
  {
    var kept: [ViewedRecord] = []
    for record in records {
      choose(record) { _, chosen in
        if let chosen { kept.append(chosen) }
      }
      if kept.count > 2 * count { kept.removeFirst(kept.count - count) }
    }
    return kept.suffix(count)
  }

  private mutating func choose(_ record: ViewedRecord, _ body: (inout Self, ViewedRecord?) -> Void)
  {
    guard writer.form == .raw || !record.isBlank else { return }
    var record = record
    if redaction != nil { keys.hide(in: &record) }
    redaction?.learn(from: record)
    var filter = exchange(&self.filter, with: RecordFilter())
    filter.take(record, interpreter, writer) { body(&self, $0) }
    self.filter = filter
  }

  /// Returns what was written; unless `isPause`, a run of repeats may go on.
  package mutating func takeBytes(isPause: Bool = true) -> [UInt8] {
    if isPause { endRepeats() }
    return writer.takeBytes()
  }

  /// Writes a record that has passed the filter; nil stands for those that are left out.
  package mutating func show(_ record: ViewedRecord?) {
    guard var record else {
      endRepeats()
      return writer.write(remark: "--")
    }
    count += 1
    redaction?.hide(in: &record)
    if folds {
      let kind = self.kind(of: record)
      guard kind != lastKind else { return repeats = ((repeats?.count ?? 0) + 1, record) }
      endRepeats()
      lastKind = kind
    }
    writer.write(record)
  }

  private mutating func endRepeats() {
    lastKind = nil
    guard let (count, last) = repeats.take() else { return }
    guard count > 1 else { return writer.write(last) }
    let until = last.time.map { ", until " + Phrase.timeOfDay(Timestamp(nanoseconds: $0)) }
    writer.write(remark: "   ... \(count) more times\(until ?? "")")
  }

  /// A hash of the service, the level and the message without its times of day.
  private func kind(of record: ViewedRecord) -> UInt64 {
    let message = Array(writer.message(of: record).utf8)
    var hash = FNV.combine(
      FNV.hash((record.replica ?? record.service).utf8), UInt64(record.level?.rank ?? 9))
    var index = 0
    message.withUnsafeBytes { bytes in
      let (text, colon) = (ByteText(bytes), UInt8(ascii: ":"))
      while index < text.count {
        let isClock =
          text.byte(index + 2) == colon && text.byte(index + 5) == colon
          && [0, 1, 3, 4, 6, 7].allSatisfy { text.byte(index + $0).isDigit }
        hash = FNV.combine(hash, isClock ? 0 : UInt64(text.byte(index)))
        index += isClock ? 8 : 1
      }
    }
    return hash
  }
}
