/// A buffer of one container's last lines, shown as context of a finding.
struct RecentLines {
  private var bytes: [UInt8] = []

  /// The bytes kept per container; the buffer is trimmed at twice this size.
  private static let maxBytes = 16 << 10

  /// Appends whole lines.
  mutating func add(_ lines: UnsafeRawBufferPointer) {
    if lines.count >= Self.maxBytes {
      bytes = Array(lines.suffix(Self.maxBytes))
      dropBrokenLine()
      return
    }
    bytes += lines
    trim()
  }

  /// Appends one line that has no line feed.
  mutating func add(line: UnsafeRawBufferPointer) {
    bytes += line.prefix(Self.maxBytes / 4)
    bytes.append(0x0A)
    trim()
  }

  private mutating func trim() {
    guard bytes.count > 2 * Self.maxBytes else { return }
    bytes.removeFirst(bytes.count - Self.maxBytes)
    dropBrokenLine()
  }

  private mutating func dropBrokenLine() {
    guard let end = bytes.firstIndex(of: 0x0A) else { return }
    bytes.removeFirst(end + 1)
  }

  /// The lines without colours, the oldest first; of the engine's stamp only the time of day is left.
  var lines: [String] {
    bytes.split(separator: 0x0A).map { line in
      let text = Self.plain(line)
      let stamp = text.prefix { $0 != " " }
      guard stamp.utf8.count == Self.stamp, stamp.hasSuffix("Z"), stamp.dropFirst(10).first == "T"
      else { return text }
      return String(stamp.dropFirst(11).prefix(8) + text[stamp.endIndex...])
    }
  }

  /// The length of an engine timestamp such as `2026-11-23T00:28:44.822492444Z`.
  private static let stamp = 30

  private static func plain(_ line: ArraySlice<UInt8>) -> String {
    guard line.contains(0x1B) else { return String(decoding: line, as: UTF8.self) }
    var result: [UInt8] = []
    var isSequence = false
    for byte in line {
      if byte == 0x1B {
        isSequence = true
      } else if !isSequence {
        result.append(byte)
      } else if byte != UInt8(ascii: "["), byte >= 0x40 {
        isSequence = false
      }
    }
    return String(decoding: result, as: UTF8.self)
  }
}
