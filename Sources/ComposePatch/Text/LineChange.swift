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
}
