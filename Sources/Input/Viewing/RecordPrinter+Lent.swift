import Interpretation
import LogStream
import Rules

/// The shortcut for saved logs: a record is copied only if it may be shown or counted.
///
/// The result is that of `take` for each record.
extension RecordPrinter {
  /// Writes the next records that pass the filter, until the output is full or they end.
  package mutating func fill(from records: MergedRecords) {
    while !isFull, chooseNext(of: records, { $0.show(&$1, followsGap: $2) }) {}
  }

  /// Hands each record that passes the filter to `body`, redacted, instead of writing it.
  package mutating func pass(
    _ records: MergedRecords, shown: RecordRedaction.Extent, to body: (ViewedRecord) -> Void
  ) {
    func deliver(_ printer: inout Self, _ record: inout ViewedRecord, _: Bool) {
      printer.redaction?.hide(in: &record, shown: shown)
      body(record)
    }
    while chooseNext(of: records, deliver) {}
  }

  /// Counts the work of all records that pass the filter.
  package mutating func count(_ records: MergedRecords, in grouping: inout WorkGrouping) {
    let shown = grouping.shown
    func deliver(_ printer: inout Self, _ record: inout ViewedRecord, _: Bool) {
      printer.redaction?.hide(in: &record, shown: shown)
      grouping.take(record)
    }
    while chooseNext(of: records, needsOnlyWork: shown == .nameOfWork, deliver) {}
  }

  /// Reads all records, and returns the last ones that pass the filter, for `show`.
  package mutating func last(_ count: Int, of records: MergedRecords) -> ArraySlice<ViewedRecord> {
    var kept: [ViewedRecord] = []
    while chooseNext(of: records, { _, record, _ in kept.append(record) }) {
      if kept.count > 2 * count { kept.removeFirst(kept.count - count) }
    }
    return kept.suffix(count)
  }

  /// Filters the next record; false at the end.
  private mutating func chooseNext(
    of records: MergedRecords, needsOnlyWork: Bool = false, _ deliver: Delivery
  ) -> Bool {
    if skipped == nil, let sieve = filter.sieve {
      skipped = SkippedRecords(of: records, sieve, interpreter, context: filter.context)
    }
    let lent = records.lend()
    if let lent, !lent.isEvent, !lent.queue.isForeign, !keys.mayHide(lent) {
      choose(lent, needsOnlyWork: needsOnlyWork, deliver)
      return true
    }
    guard let record = lent?.kept ?? records.next() else { return false }
    catchUp(with: record.replica ?? record.service, deliver)
    choose(record, deliver)
    return true
  }

  private mutating func choose(_ lent: LentRecord, needsOnlyWork: Bool, _ deliver: Delivery) {
    guard writer.form == .raw || !lent.text.isBlank else { return }
    guard filter.includes(lent.time), !filter.mayOmitMisses || skipped?.skips(lent) != true else {
      redaction?.learn(from: lent.text)
      return
    }
    let container = lent.queue.container
    catchUp(with: container, deliver)
    guard filter.needsEvents(for: writer) else { return choose(lent.kept, deliver) }
    let event = interpreter.event(of: lent.text, in: container, time: lent.time, level: lent.level)
    redaction?.learn(from: lent.text, cues: interpreter.secretCues)
    if filter.wantsErrorsOnly, filter.context == 0, filter.mayOmitMisses,
      !interpreter.isError(event)
    {
      return
    }
    if needsOnlyWork, filter.choosesByTimeAlone, case nil = event.work, !event.isUnreadRequest {
      var record = ViewedRecord(service: lent.queue.service, time: lent.time, text: [])
      return deliver(&self, &record, false)
    }
    var record = lent.kept
    let isMatch = filter.matches(&record, event, interpreter, writer)
    offer(&record, isMatch: isMatch, deliver)
  }

  private mutating func catchUp(with container: String, _ deliver: Delivery) {
    guard let skipped else { return }
    for neighbour in skipped.catchUp(with: container) { judge(neighbour, deliver) }
  }
}
