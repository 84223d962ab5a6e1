import LogStream

/// Decodes the lines that are UTF-16 in a file without a byte order mark at its start.
///
/// PowerShell's `>>` appends UTF-16 to a file that another program began in UTF-8.
struct WideLines: LineRewriter {
  /// This many ASCII characters in a row, each with a zero byte, do not occur by chance.
  private static let minRun = 8

  /// Whether the first bytes of a file are text with at least one whole line of UTF-16.
  static func isNeeded(for head: ByteText) -> Bool {
    guard head.firstIndex(of: 0) != nil else { return false }
    var (run, hasLine, controls) = (0, false, 0)
    for index in 0..<head.count {
      let byte = head.byte(index)
      guard byte != 0 else { continue }
      if byte < 0x20, ![0x09, 0x0A, 0x0D, 0x1B].contains(byte) { controls += 1 }
      if byte == UInt8(ascii: "\n"), run >= minRun { hasLine = true }
      run = head.byte(index + 1) == 0 && head.byte(index + 2) != 0 ? run + 1 : 0
    }
    return hasLine && controls * 50 <= head.count
  }

  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    // A zero at the start is the other half of the line feed before it.
    var text = line.dropping(line.byte(0) == 0 ? 1 : 0)
    if text.byte(0) == 0xFF, text.byte(1) == 0xFE { text = text.dropping(2) }
    guard text.firstIndex(of: 0) != nil else { return output.add(text, from: number) }
    var units = text.utf16Units
    if units.last == 0x0D { units.removeLast() }
    for byte in String(decoding: units, as: UTF16.self).utf8 { output.bytes.append(byte) }
    output.endLine(from: number)
  }
}
