/// Learns which unnamed numbers in the lines of one container are no statuses.
///
/// A size or a counter looks like a status now and then, but mostly does not. A column is a place
/// after one sequence of words, numbers, method and path.
struct StatusColumns: Sendable {
  private var trust: [UInt64: Int] = [:]

  /// At this much distrust a column is settled, and no run of plausible numbers changes that.
  private static let limit = 8
  private static let maxColumns = 1024

  /// Notes a whole number, and returns whether its column may hold the status.
  mutating func admits(_ status: Int?, in column: UInt64) -> Bool {
    let known = trust[column] ?? 0
    guard known > -Self.limit else { return false }
    let change = status.map { WorkParts.isUsual($0) ? 1 : 0 } ?? -2
    if known + change <= Self.limit {
      if trust.count == Self.maxColumns { trust.removeAll(keepingCapacity: true) }
      trust[column] = known + change
    }
    return known >= 0
  }
}
