/// The container and payload offset of a line, found without parsing it fully.
struct LineSource {
  let container: ContainerLines
  let start: Int
  private let isJSONFile: Bool

  /// The length from which a line may be a piece of one that the engine split.
  private static let longLine = 8000

  /// Returns nil for a line that needs full parsing.
  init?(_ line: ByteText, _ rule: PrefixRule, _ directory: ContainerDirectory) {
    if rule.isExpected {
      guard let prefix = ComposePrefix.parse(line, blanks: rule.blanks) else { return nil }
      container = directory.container(named: line[prefix.name])
      isJSONFile = false
      start = Self.behindStamp(line, prefix.payload)
    } else {
      container = directory.main
      isJSONFile = JSONFileLine.looksLikeOne(line)
      start = isJSONFile ? JSONFileLine.opening : Self.behindStamp(line, 0)
    }
  }

  /// The offset after the engine's timestamp and the CRI fields, if present.
  private static func behindStamp(_ line: ByteText, _ start: Int) -> Int {
    guard EngineStamp.hasShape(line, at: start) else { return start }
    let end = start + EngineStamp.length + 1
    return line.hasPrefix("stdout F ", at: end) || line.hasPrefix("stderr F ", at: end)
      ? end + 9 : end
  }

  func isIndented(_ line: ByteText) -> Bool {
    let first = line.byte(start)
    return first == UInt8(ascii: " ") || first == UInt8(ascii: "\t")
      || isJSONFile && line.hasPrefix("\\t", at: start)
  }

  /// Whether a line that is not indented surely begins a record.
  func beginsRecord(_ line: ByteText) -> Bool {
    line.byte(start) == UInt8(ascii: "{") || TextHeader.parse(line.dropping(start)).isPresent
  }

  /// Whether a line may be damaged, or a piece of a longer one.
  func isTorn(_ line: FramedLine) -> Bool {
    let text = line.text
    if text.count >= Self.longLine || container.hasPieces || text.byte(0) == 0 { return true }
    guard text.byte(0) == UInt8(ascii: "{") else { return false }
    let last = text.byte(text.count - 1) == UInt8(ascii: "\r") ? text.count - 2 : text.count - 1
    return text.byte(last) != UInt8(ascii: "}")
  }
}
