import Basics
import Findings

extension Remedy {
  /// The changed lines of the diff without their indentation; what all services get stands once.
  package var shortDiff: [String] {
    let outline: [String] = (patch?.outline ?? []).map { row in
      Self.isChange(row) ? row.prefix(1) + " " + row.dropFirst().drop { $0 == " " } : row
    }
    let rows: [String] = outline.filter(Self.isChange)
    let services: Int = Set(changes.map(\.service)).count
    guard services > 1, let place = outline.first,
      Dictionary(grouping: rows, by: \.self).values.allSatisfy({ $0.count == services })
    else { return outline }
    return ["\(place), and the same for \(Phrase.count(services - 1, "other node"))"]
      + rows.distinct()
  }

  /// The same without the lines of the `precautions`; nil if it has none, or changes several places.
  package var shortDiffOfCause: [String]? {
    let rows: [String] = shortDiff
    let kept: [String] = rows.filter { row in !precautions.contains { name in row.contains(name) } }
    return kept.count < rows.count && rows.dropFirst().allSatisfy(Self.isChange) ? kept : nil
  }

  private static func isChange(_ row: String) -> Bool { row.hasPrefix("+") || row.hasPrefix("-") }
}
