/// Which line of a file each line of a text came from, where the text was made of the file.
///
/// Only places where the two do not go on side by side are kept.
struct LineNumbers: Equatable, Sendable {
  private struct Place: Equatable, Sendable {
    var line: Int
    var original: Int
  }

  private var places: [Place] = []
  private var count = 0

  /// Adds the next line, which came from a 1-based line of the file.
  mutating func append(_ original: Int) {
    count += 1
    if let last = places.last, last.original + count - last.line == original { return }
    places.append(Place(line: count, original: original))
  }

  /// The line of the file that a 1-based line came from.
  func original(of line: Int) -> Int {
    var (low, high) = (0, places.count)
    while low < high {
      let middle = (low + high) / 2
      if places[middle].line <= line { low = middle + 1 } else { high = middle }
    }
    guard low > 0 else { return line }
    return places[low - 1].original + line - places[low - 1].line
  }
}
