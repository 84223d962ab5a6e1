import Findings

/// Messages that are equal but for numbers, ids, addresses, paths and dates.
struct MessageShape: Equatable, Sendable {
  /// The text with `<*>` for what varies, as UTF-8 if the messages were; at most 643 bytes.
  let text: [UInt8]
  /// How many messages had this shape, at least 1.
  var count: Int
  /// The times of the earliest and the latest message; nil if none had a time.
  var first: Timestamp?
  var last: Timestamp?

  var id: ShapeID { ShapeID(of: text) }

  /// Counts more messages, from the earliest to the latest of their times.
  mutating func add(_ more: Int, from start: Timestamp?, to end: Timestamp?) {
    count = Self.sum(count, more)
    if Self.isEarlier(start, first) { first = start }
    if let end, last.map({ $0 < end }) ?? true { last = end }
  }

  /// Adds the count and the times of another shape.
  mutating func merge(_ other: MessageShape) {
    add(other.count, from: other.first, to: other.last)
  }

  /// A saturating sum.
  static func sum(_ left: Int, _ right: Int) -> Int {
    let (sum, overflow) = left.addingReportingOverflow(right)
    return overflow ? .max : sum
  }

  /// Compares two times; nil sorts last.
  static func isEarlier(_ left: Timestamp?, _ right: Timestamp?) -> Bool {
    guard let left else { return false }
    guard let right else { return true }
    return left < right
  }
}

extension [MessageShape] {
  /// All shapes as one, with the text of the first; nil without any.
  var merged: MessageShape? {
    first.map { dropFirst().reduce(into: $0) { $0.merge($1) } }
  }
}
