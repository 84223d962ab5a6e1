import LogStream

/// Rewrites a paste that is too large for memory as one combined log, and drops its other lines.
struct PasteLogLines: LineRewriter {
  private var splitter: PasteSplitter
  /// The container of the lines for which no command names one.
  private let container: String

  init(_ style: PasteStyle, container: String) {
    splitter = PasteSplitter(style)
    self.container = container
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    let (role, text) = splitter.take(line)
    guard role == .log || role == .prefixed else { return }
    if role == .log {
      ComposePrefix.write(splitter.section.container ?? container, to: output.bytes)
    }
    output.add(text, from: number)
  }
}
