import Basics
import Findings
import Interpretation
import LogStream
package import Rules

/// The way of a record to the output: the filter, the redaction, the folding of repeats, the writer.
package struct RecordPrinter {
  /// Receives a chosen record, and whether records between two groups are left out before it.
  typealias Delivery = (inout Self, inout ViewedRecord, _ followsGap: Bool) -> Void

  package var filter: RecordFilter = RecordFilter()
  /// Nil shows secrets.
  package var redaction: RecordRedaction?
  /// Whether records in a row that differ only in their time are counted instead of shown.
  package var folds: Bool = false
  /// The number of records that passed the filter.
  package private(set) var count: Int = 0
  let writer: RecordWriter
  let interpreter: TextInterpreter
  private(set) var keys = PrivateKeys()
  var skipped: SkippedRecords?
  /// The records of a followed log that are not shown yet, and their size.
  var held = HeldBack<ViewedRecord>()
  var heldBytes = 0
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
    choose(record) { printer, chosen, followsGap in printer.show(&chosen, followsGap: followsGap) }
  }

  mutating func choose(_ record: ViewedRecord, _ deliver: Delivery) {
    var record = record
    learn(from: &record)
    chooseLearned(record, deliver)
  }

  /// Learns the secrets that a record labels, and hides it if it is a row of a private key.
  mutating func learn(from record: inout ViewedRecord) {
    guard redaction != nil, !record.isBlank else { return }
    keys.hide(in: &record)
    record.withText { text in redaction?.learn(from: text) }
  }

  mutating func chooseLearned(_ record: ViewedRecord, _ deliver: Delivery) {
    guard writer.form == .raw || !record.isBlank else { return }
    if filter.includes(record.time) { judge(record, deliver) }
  }

  /// Interprets a record of the period, and delivers what is due with it.
  mutating func judge(_ record: ViewedRecord, _ deliver: Delivery) {
    var judged = record
    let isMatch: Bool
    if filter.needsEvents(for: writer), !record.isRemark {
      isMatch = record.withEvent(by: interpreter) { event in
        filter.matches(&judged, event, interpreter, writer)
      }
    } else {
      isMatch = filter.matches(uninterpreted: record, writer)
    }
    offer(&judged, isMatch: isMatch, deliver)
  }

  /// Delivers a match, with its neighbours.
  mutating func offer(_ record: inout ViewedRecord, isMatch: Bool, _ deliver: Delivery) {
    guard filter.context > 0 else {
      if isMatch { deliver(&self, &record, false) }
      return
    }
    var due: [ViewedRecord?] = []
    filter.window.take(record, isMatch: isMatch) { chosen in due.append(chosen) }
    for case (let index, var chosen?) in due.enumerated() {
      deliver(&self, &chosen, index == 1 && due[0] == nil)
    }
  }

  /// Returns what was written; unless `isPause`, a run of repeats may go on.
  package mutating func takeBytes(isPause: Bool = true) -> [UInt8] {
    if isPause { endRepeats() }
    return writer.takeBytes()
  }

  /// Writes a record that has passed the filter.
  package mutating func show(_ record: ViewedRecord) {
    var record = record
    show(&record, followsGap: false)
  }

  mutating func show(_ record: inout ViewedRecord, followsGap: Bool) {
    if followsGap {
      endRepeats()
      writer.write(remark: "--")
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
