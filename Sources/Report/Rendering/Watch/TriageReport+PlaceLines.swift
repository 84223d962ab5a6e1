import Diagnosis
import Findings
package import ReportModel

extension TriageReport {
  /// The headline of each fault with its line, and the edit before them, for a later report to recall.
  package var faultSummary: (text: String, change: String?) {
    let faults = answer.faults.prefix(3)
    let texts = faults.map { fault in
      fault.headline + (fault.quotes.first.map { " (\($0.text(width: 140)))" } ?? "")
    }
    let change = faults.flatMap(\.changes).first.map { change in
      change.name + change.rows.prefix(2).map { ", line " + $0.text }.joined()
    }
    return (texts.isEmpty ? assessment.sentence : texts.joined(separator: ". "), change)
  }

  /// For a notification: the line of a file and the change that the report shows for an incident.
  package func placeLines(of root: String) -> [String] {
    let faults = answer.faults
    guard let fault = faults.first(where: { $0.root == root })
    else { return [] }
    var lines: [String] = []
    if let place = fault.placeLine { lines.append("place: \(place)") }
    if let change = fault.changes.first {
      lines.append("changed: \(change.sentence)")
      for row in change.rows.prefix(2) { lines.append("  \(row.text)") }
    }
    return lines
  }
}
