/// A range of lines and their replacement; lines keep their line ends.
package struct LineChange: Equatable, Sendable {
  /// The 0-based lines that are replaced; empty where lines are only added.
  package var range: Range<Int>
  /// The new lines, with their 0-based numbers in the new text as indices.
  package var lines: ArraySlice<ArraySlice<UInt8>>

  /// The changes that turn one text into another, in order.
  package static func all(from before: [UInt8], to after: [UInt8]) -> [LineChange] {
    let (old, new) = (lines(of: before), lines(of: after))
    var removed: Set<Int> = []
    var added: Set<Int> = []
    for change in new.difference(from: old) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): added.insert(offset)
      }
    }
    var changes: [LineChange] = []
    var (i, j) = (0, 0)
    while i < old.count || j < new.count {
      let (startI, startJ) = (i, j)
      while removed.contains(i) { i += 1 }
      while added.contains(j) { j += 1 }
      if i > startI || j > startJ {
        changes.append(LineChange(range: startI..<i, lines: new[startJ..<j]))
      } else {
        (i, j) = (i + 1, j + 1)
      }
    }
    return changes
  }

  static func lines(of bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    var lines: [ArraySlice<UInt8>] = []
    var rest = bytes[...]
    while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
      lines.append(rest[...end])
      rest = rest[(end + 1)...]
    }
    if !rest.isEmpty { lines.append(rest) }
    return lines
  }
}
