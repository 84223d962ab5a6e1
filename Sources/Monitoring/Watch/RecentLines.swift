/// The last lines of one container, kept as they came: to show what stands around a finding.
struct RecentLines {
  private var bytes: [UInt8] = []

  /// So many bytes are kept of a container, and up to twice as many for a while.
  private static let most = 16 << 10

  /// Takes whole lines.
  mutating func add(_ lines: UnsafeRawBufferPointer) {
    if lines.count >= Self.most {
      bytes = Array(lines.suffix(Self.most))
      dropBrokenLine()
      return
    }
    bytes += lines
    guard bytes.count > 2 * Self.most else { return }
    bytes.removeFirst(bytes.count - Self.most)
    dropBrokenLine()
  }

  /// Takes one line without its end.
  mutating func add(line: UnsafeRawBufferPointer) {
    bytes += line.prefix(Self.most / 4)
    bytes.append(0x0A)
    if bytes.count > 2 * Self.most {
      bytes.removeFirst(bytes.count - Self.most)
      dropBrokenLine()
    }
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

  /// The length of a time with nine digits behind the second.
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
