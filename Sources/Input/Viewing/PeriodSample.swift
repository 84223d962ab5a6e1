import Basics
import Interpretation
import LogStream

/// A bounded choice of the records around a period: those before it, the first of each kind in it,
/// its last ones, and those after it.
package struct PeriodSample {
  /// The number of records between the first and the last chosen one that were not chosen.
  package private(set) var leftOut: Int = 0
  private let period: ClosedRange<Int64>
  private var before: ArraySlice<ViewedRecord> = []
  private var firsts: [ViewedRecord] = []
  private var lasts: ArraySlice<ViewedRecord> = []
  private var after: [ViewedRecord] = []
  private var counts: [UInt64: Int] = [:]
  private var ordinaryCount = 0

  /// The records before the period, at its end, and after it.
  private static let margin = 25
  private static let maxOfOneKind = 3
  /// Ordinary lines leave the rest of the room to errors, starts and ends.
  private static let maxOrdinary = 60
  private static let maxFirsts = 150

  /// A missing bound leaves the period open.
  package init(from first: Int64?, to last: Int64?) {
    let start = first ?? .min
    period = start...max(start, last ?? .max)
  }

  package var records: [ViewedRecord] { Array(before) + firsts + lasts + after }

  /// Whether later records would change nothing.
  package var isComplete: Bool { after.count >= Self.margin }

  /// Takes the records in the order of time; one without a time may be in any period.
  package mutating func take(_ record: ViewedRecord) {
    guard !record.isBlank else { return }
    let time = record.time ?? period.lowerBound
    if time < period.lowerBound {
      before.append(record)
      before = before.suffix(Self.margin)
    } else if time > period.upperBound {
      if !isComplete { after.append(record) }
    } else {
      lasts.append(record)
      if lasts.count > Self.margin { keepIfNew(lasts.removeFirst()) }
    }
  }

  private mutating func keepIfNew(_ record: ViewedRecord) {
    leftOut += 1
    guard firsts.count < Self.maxFirsts else { return }
    let isOrdinary = !record.isEvent && record.gravity ?? .info < .warning
    guard !isOrdinary || ordinaryCount < Self.maxOrdinary else { return }
    let kind = FNV.combine(
      record.event?.kind ?? 0, FNV.hash((record.replica ?? record.service).utf8))
    guard counts[kind, default: 0] < Self.maxOfOneKind else { return }
    counts[kind, default: 0] += 1
    if isOrdinary { ordinaryCount += 1 }
    firsts.append(record)
    leftOut -= 1
  }
}
