import Findings
import LogStream

/// The first `Finding.maxValues` distinct texts in byte order, whatever the order in which they come.
///
/// They stay bytes, so that a flood of matches makes no string.
struct SmallestValues: Sendable {
  let name: String
  private var bytes: [UInt8] = []
  /// Where each text stands in `bytes`, in ascending order of the texts.
  private var ranges: [Range<Int>] = []

  init(name: String) { self.name = name }

  var strings: [String] { ranges.map { String(decoding: bytes[$0], as: UTF8.self) } }

  mutating func insert(_ value: String) {
    value.withByteText { insert($0) }
  }

  /// Adds a text that is valid UTF-8.
  mutating func insert(_ text: ByteText) {
    guard let index = insertionIndex(of: text) else { return }
    if ranges.count == Finding.maxValues { bytes.removeLast(ranges.removeLast().count) }
    let start = index < ranges.count ? ranges[index].lowerBound : bytes.count
    text.withBytes { bytes.insert(contentsOf: $0, at: start) }
    for later in index..<ranges.count {
      ranges[later] =
        (ranges[later].lowerBound + text.count)..<(ranges[later].upperBound + text.count)
    }
    ranges.insert(start..<(start + text.count), at: index)
  }

  /// Nil for a text that is there, or behind all that are kept.
  private func insertionIndex(of text: ByteText) -> Int? {
    bytes.withUnsafeBytes { bytes in
      var (low, high) = (0, ranges.count)
      // Of a flood with ever new values, nearly all are behind the last.
      var middle = high - 1
      while low < high {
        let order = text.compare(to: ByteText(bytes)[ranges[middle]])
        if order == 0 { return nil }
        if order < 0 { high = middle } else { low = middle + 1 }
        middle = (low + high) / 2
      }
      return low < Finding.maxValues ? low : nil
    }
  }
}
