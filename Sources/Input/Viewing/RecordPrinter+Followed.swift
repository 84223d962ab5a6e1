import LogStream
import Redaction

/// A followed log is shown a moment late, so that a label in the next lines still hides a secret.
extension RecordPrinter {
  /// Beyond so many held bytes, the oldest records are shown early.
  private static let maxHeldBytes = 8 << 20

  /// Learns the secrets of a batch, and writes the records that have waited long enough.
  package mutating func follow(
    _ batch: [ViewedRecord], at now: ContinuousClock.Instant,
    isWanted: (_ service: String) -> Bool = { _ in true }
  ) {
    var wait = redaction == nil ? .zero : LabelWait.short
    for var record in batch {
      learn(from: &record)
      guard isWanted(record.service) else { continue }
      if wait == LabelWait.short, LabelWait.isLong(for: record.text) { wait = LabelWait.long }
      heldBytes += record.byteCount
      held.add(record, until: now + wait)
    }
    while let record = heldBytes > Self.maxHeldBytes ? held.next() : held.next(at: now) {
      release(record)
    }
  }

  /// Writes the records that are still held, since no more will come.
  package mutating func endFollowing() {
    while let record = held.next() { release(record) }
  }

  private mutating func release(_ record: ViewedRecord) {
    heldBytes -= record.byteCount
    chooseLearned(record) { printer, chosen, followsGap in
      printer.show(&chosen, followsGap: followsGap)
    }
  }
}
