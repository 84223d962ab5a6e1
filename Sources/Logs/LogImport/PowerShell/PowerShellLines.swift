import LogStream

/// Restores the lines of `docker logs api > api.log 2>&1` in Windows PowerShell.
///
/// The lines above the first ``PowerShellHeader`` are standard output, and pass unchanged.
struct PowerShellLines: LineRewriter {
  private var wrap: PowerShellWrap?
  /// The lines that may turn out to be a header, and the number of the first.
  private var candidate: [[UInt8]] = []
  private var candidateNumber = 0
  /// `tail` or `grep` may have removed the first line of a header at the top.
  private var isAtTop = true
  /// The number of the blank line that closes the last header.
  private var closingNumber = 0
  /// The line that the next one may continue, with its last part.
  private var held: (text: [UInt8], lastPart: [UInt8], number: Int)?

  private static let maxLineBytes = 1 << 18

  /// Whether a text has a whole header.
  static func isNeeded(for text: ByteText) -> Bool {
    guard text.contains("\n    + Cat") else { return false }
    var lines = PowerShellLines()
    let ignored = RewrittenLines()
    for line in text.lines where lines.wrap == nil {
      lines.take(line.withoutReturn, 1, to: ignored)
    }
    return lines.wrap != nil
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    if number == closingNumber, line.isBlank { return }
    let mayBeginHeader = isAtTop || PowerShellHeader.messageStart(in: line) != nil
    isAtTop = false
    if mayBeginHeader || candidate.count == PowerShellHeader.maxLines
      || line.count > FormatSniffer.window
    {
      releaseCandidate(to: output)
      candidateNumber = number
    }
    guard mayBeginHeader || !candidate.isEmpty else { return join(line.array, number, to: output) }
    candidate.append(line.array)
    guard let header = PowerShellHeader(candidate) else { return }
    releaseHeld(to: output)
    if !header.message.isEmpty {
      header.message.withUnsafeBytes { output.add(ByteText($0), from: candidateNumber) }
    }
    output.setAside(ShellRemark(line: candidateNumber, text: header.remark))
    wrap = header.wrap
    candidate = []
    closingNumber = number + 1
  }

  mutating func finish(to output: RewrittenLines) {
    releaseCandidate(to: output)
    releaseHeld(to: output)
  }

  private mutating func join(_ line: [UInt8], _ number: Int, to output: RewrittenLines) {
    if let last = held?.lastPart, held?.text.count ?? 0 < Self.maxLineBytes,
      wrap?.isContinued(last, by: line) == true
    {
      wrap?.observe(last, before: line)
      held?.text += line
      held?.lastPart = line
    } else {
      releaseHeld(to: output)
      held = (line, line, number)
    }
  }

  private mutating func releaseCandidate(to output: RewrittenLines) {
    for (offset, line) in candidate.enumerated() {
      join(line, candidateNumber + offset, to: output)
    }
    candidate = []
  }

  private mutating func releaseHeld(to output: RewrittenLines) {
    guard let line = held.take() else { return }
    line.text.withUnsafeBytes { output.add(ByteText($0), from: line.number) }
  }
}
