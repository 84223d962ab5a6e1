import Basics

/// Maps the line numbers of a rewritten text to those of the original file.
///
/// Only the lines at which the difference changes are stored.
struct LineNumbers: Equatable, Sendable {
  private struct Anchor: Equatable, Sendable {
    var line: Int
    var original: Int
  }

  private var anchors: [Anchor] = []
  private var count = 0

  /// Adds the next line, which came from a 1-based line of the file.
  mutating func append(_ original: Int) {
    count += 1
    if let last = anchors.last, last.original + count - last.line == original { return }
    anchors.append(Anchor(line: count, original: original))
  }

  /// The line of the file that a 1-based line came from.
  func original(of line: Int) -> Int {
    let low = anchors.insertionIndex { $0.line <= line }
    guard low > 0 else { return line }
    return anchors[low - 1].original + line - anchors[low - 1].line
  }
}
