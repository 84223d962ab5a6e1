/// The rule for splitting a log into parts that are read independently.
package struct LineDivision: Sendable {
  /// Whether each line names its container; `PartEdges` then detects other containers' records that
  /// span a boundary.
  package let namesContainers: Bool
  /// The least number of blanks between a name and its bar.
  let blanks: Int

  /// Whether the log can be split between two lines.
  func isBetween(_ before: ByteText, _ line: ByteText) -> Bool {
    guard namesContainers else { return RecordStart.isBetween(before, line) }
    guard let prefix = ComposePrefix.parse(line, blanks: blanks) else { return false }
    return RecordStart.isBetween(before, line.dropping(prefix.payload))
  }
}

/// Finds the lines at which a single-container log may be split.
enum RecordStart {
  /// Whether a line certainly begins a record, so that no trace and no long line spans the boundary
  /// before it.
  static func isBetween(_ before: ByteText, _ line: ByteText) -> Bool {
    if JSONFileLine.looksLikeOne(line) {
      guard JSONFileLine.parse(before)?.log.hasSuffix("\\n") == true,
        let entry = JSONFileLine.parse(line), entry.log.hasSuffix("\\n")
      else { return false }
      let payload = ByteStore()
      Unescaping.append(entry.log[0..<(entry.log.count - 2)], to: payload)
      return isStart(payload.text)
    }
    guard before.count < EngineStamp.pieceSize else { return false }
    let start = EngineStamp.parse(line, at: 0) == nil ? 0 : EngineStamp.length + 1
    return isStart(line.dropping(start))
  }

  /// Whether a text is a whole JSON object, or has a header.
  private static func isStart(_ payload: ByteText) -> Bool {
    let text = payload.dropping(last: "\r")
    guard text.byte(0) == UInt8(ascii: "{") else { return TextHeader.parse(text).isPresent }
    return JSONObjectScanner.isObject(text)
  }
}
