import Basics
import Findings

/// The tables of one database server at one moment, with their numbers of rows.
struct RowCounts {
  /// What has become of the rows between two moments.
  struct Comparison {
    /// For example `shop.orders fell from 3 rows to 0`; the largest loss is first.
    var losses: [String] = []
    /// The tables that one of the two looks could not count.
    var uncounted: [String] = []
  }

  private var tables: Set<String> = []
  /// It lacks the tables that were too slow, locked or not readable.
  private var rows: [String: Int] = [:]

  /// Reads the output of the script `count`; nil unless its list of tables is complete.
  init?(_ output: String) {
    var isListed = false
    for line in output.split(separator: "\n") {
      let fields = line.split(separator: "\t").map(String.init)
      switch (fields.first, fields.count) {
      case ("table", 2): tables.insert(fields[1])
      case ("listed", 1): isListed = true
      case ("rows", 3):
        rows[fields[1]] = Int(fields[2]).flatMap { count in count < 0 ? nil : count }
      default: continue
      }
    }
    guard isListed else { return nil }
  }

  func compared(with later: RowCounts) -> Comparison {
    var losses: [(rows: Int, text: String)] = []
    var comparison = Comparison()
    for table in tables.sorted() {
      let name = table.shortened(to: 200)
      switch (rows[table], later.rows[table]) {
      case (let before, _) where !later.tables.contains(table):
        let content = before.map { count in " with its \(Phrase.count(count, "row"))" } ?? ""
        losses.append((before ?? .max, "\(name) is gone\(content)"))
      case (let before?, let after?):
        guard after < before else { continue }
        let text = "\(name) fell from \(Phrase.count(before, "row")) to \(Phrase.number(after))"
        losses.append((before - after, text))
      default: comparison.uncounted.append(name)
      }
    }
    comparison.losses = losses.sorted { left, right in left.rows > right.rows }.map(\.text)
    return comparison
  }
}
