import Basics
package import Findings

extension RecentChange {
  private static let maxRows = 6
  private static let maxSecondsToFailure = 120

  /// Whether the service worked with it for so long that it is no lead, unless the error names it.
  package var hasLasted: Bool { hasWorkedSince && secondsBefore ?? .max > Self.maxSecondsToFailure }

  /// A clause with the first line of a deletion, which the reader cannot look up in the file.
  package var removal: String {
    guard let line = lines.first, !lines.contains(where: \.isAdded) else { return "" }
    return "; removed: " + Wrapping.cut(SanitizedText.line(line.text.trimmingBlanks), width: 60)
  }

  /// The changed lines with their numbers and signs.
  package var rows: [(text: String, isAdded: Bool?)] {
    if lines.count == 2, lines[0].text == lines[1].text, lines[0].isAdded != lines[1].isAdded {
      let text = SanitizedText.line(lines[1].text.trimmingBlanks)
      return [("\(lines[1].number)   \(text)  (the value changed)", nil)]
    }
    let named = lines.firstIndex { $0.number == namedLine } ?? 0
    let shown = lines.prefix(max(named + 1, Self.maxRows)).suffix(Self.maxRows)
    let digits = shown.map { String($0.number).count }.max() ?? 1
    let indent = shown.map { $0.text.prefix { $0 == " " }.count }.min() ?? 0
    let rows = shown.map { line -> (text: String, isAdded: Bool?) in
      let number =
        String(repeating: " ", count: digits - String(line.number).count) + String(line.number)
      let text = SanitizedText.line(String(line.text.dropFirst(indent)))
      return ("\(number) \(line.isAdded ? "+" : "-") \(text)", line.isAdded)
    }
    return rows + (lines.count > shown.count ? [("more lines have changed", nil)] : [])
  }
}
