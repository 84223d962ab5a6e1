/// A range of lines and their replacement; lines keep their line ends.
package struct LineChange: Equatable, Sendable {
  /// The 0-based lines that are replaced; empty where lines are only added.
  package var range: Range<Int>
  package var lines: [[UInt8]]

  /// The changes that turn one text into another, in order.
  package static func all(from before: [UInt8], to after: [UInt8]) -> [LineChange] {
    let new = UnifiedDiff.lines(after)
    return UnifiedDiff.changes(from: UnifiedDiff.lines(before), to: new).map {
      LineChange(range: $0.old, lines: new[$0.new].map(Array.init))
    }
  }

  /// A text with the changes of several edited versions of it; nil where two change the same line
  /// in different ways.
  package static func merge(_ versions: [[UInt8]], of before: [UInt8]) -> [UInt8]? {
    var changes: [LineChange] = []
    for change in versions.flatMap({ all(from: before, to: $0) }) where !changes.contains(change) {
      changes.append(change)
    }
    changes.sort {
      ($0.range.lowerBound, $0.range.upperBound) < ($1.range.lowerBound, $1.range.upperBound)
    }
    let lines = UnifiedDiff.lines(before)
    var result: [UInt8] = []
    var next = 0
    for change in changes {
      guard change.range.lowerBound >= next else { return nil }
      result += lines[next..<change.range.lowerBound].joined()
      result += change.lines.joined()
      next = change.range.upperBound
    }
    return result + lines[next...].joined()
  }
}
