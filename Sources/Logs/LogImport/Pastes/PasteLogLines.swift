import LogStream

/// The writers of the lines that are no container's.
package enum LineSource: String, Sendable {
  /// Progress and messages of compose and the engine.
  case compose
  /// The steps of an image's build, and what they print.
  case build
  /// Commands, prose, and the output of other programs.
  case terminal
}

/// Rewrites a paste of any size as one combined log.
struct PasteLogLines: LineRewriter {
  private var splitter: PasteSplitter
  /// The container of the lines for which no command names one.
  private let container: String
  /// Whether the lines that belong to no log stay.
  private let keepsEveryLine: Bool

  init(_ style: PasteStyle, container: String, keepsEveryLine: Bool) {
    splitter = PasteSplitter(style)
    self.container = container
    self.keepsEveryLine = keepsEveryLine
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    let (role, text) = splitter.take(line)
    guard keepsEveryLine || role == .log || role == .prefixed else { return }
    if let name = writer(of: role) { ComposePrefix.write(name, to: output.bytes) }
    output.add(text, from: number)
  }

  /// Nil for a line that names its writer.
  private func writer(of role: PasteSplitter.Role) -> String? {
    switch role {
    case .prefixed: nil
    case .log: splitter.section.container ?? container
    case .message, .progress: LineSource.compose.rawValue
    case .build: LineSource.build.rawValue
    case .listing, .document, .text, .skipped: LineSource.terminal.rawValue
    }
  }
}
