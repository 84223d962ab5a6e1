/// The end of a record that is too long to be kept whole.
///
/// A stack trace names its cause last: Python in the final line, Java in the last `Caused by`.
struct RecordTail {
  private(set) var lines: [[UInt8]] = []
  /// The distance of each line from the record's first one in the input.
  private(set) var lineOffsets: [Int] = []
  /// The number of `at …` frames in a row at the end.
  private var frames = 0

  static let maxLines = 64
  static let maxLineBytes = 2048
  /// Java, Node and .NET print the innermost frames first; the others would bury the cause.
  private static let maxFrames = 3

  var isEmpty: Bool { lines.isEmpty }

  /// Adds the next line of the record, and returns the number of bytes that were dropped for it.
  mutating func append(_ line: ByteText, lineOffset: Int) -> Int {
    let indent = line.skippingBlanks(from: 0)
    frames = indent > 0 && line.hasPrefix("at ", at: indent) ? frames + 1 : 0
    guard frames <= Self.maxFrames else { return line.count + 1 }
    var dropped = max(0, line.count - Self.maxLineBytes)
    if lines.count == Self.maxLines {
      // Unindented lines name exceptions, so frames are dropped first.
      let oldest = lines.firstIndex { $0.first.map { $0 <= UInt8(ascii: " ") } ?? true } ?? 0
      dropped += lines.remove(at: oldest).count + 1
      lineOffsets.remove(at: oldest)
    }
    lineOffsets.append(lineOffset)
    lines.append(line[0..<Self.maxLineBytes].withBytes { Array($0) })
    return dropped
  }
}
