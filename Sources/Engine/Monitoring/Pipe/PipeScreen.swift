package import Analysis
import Collecting
package import EvidenceFiles
import Findings
import LogStream
package import Redaction
import Rendering
package import Rules
import Synchronization
import Viewing

/// The terminal behind a followed pipe: the lines a moment after they come, above a verdict that stays in place.
///
/// The cursor rests at the start of the verdict. New lines erase from there to the end of the screen
/// and draw the verdict again below them. So the scrollback has only lines, no setting of the terminal
/// needs restoring, and whatever another program prints overwrites nothing but the verdict.
package final class PipeScreen: Sendable {
  /// It is used only under the lock.
  private struct State: @unchecked Sendable {
    var printer: RecordPrinter
    var live = LiveRecords()
    /// What is not shown yet: a pipe that ends at once shows no lines, and a stored log outruns a screen.
    var unshown = LineWindow(kept: (first: 0, newest: 6 << 20))
    var lineCount = 0
    var isStarted = false
    var isClosed = false
    var verdict: [String] = []
    var drawn = ""
  }

  private let state: Mutex<State>
  private let usesColor: Bool
  private let write: @Sendable ([UInt8]) -> Void
  private let size: @Sendable () -> (columns: Int, rows: Int)

  private static let eraseBelow = "\r\u{1b}[J"
  private static let pieceBytes = 1 << 16

  /// Without a redactor, secrets are shown.
  package init(
    redactor: Redactor?, rules: RuleIndex, usesColor: Bool,
    size: @escaping @Sendable () -> (columns: Int, rows: Int),
    write: @escaping @Sendable ([UInt8]) -> Void
  ) {
    let writer = RecordWriter(.columns)
    writer.usesColor = usesColor
    var printer = RecordPrinter(writer, redaction: redactor.map(RecordRedaction.init), rules: rules)
    printer.folds = true
    state = Mutex(State(printer: printer))
    (self.usesColor, self.size, self.write) = (usesColor, size, write)
  }

  /// Takes the next bytes of the pipe, or none while it is silent.
  package func take(_ bytes: UnsafeRawBufferPointer, _ pace: PipeSource.Pace) {
    state.withLock { state in
      state.unshown.append(bytes)
      state.lineCount += bytes.count { $0 == 0x0A }
      guard pace.isFollowed, !state.isClosed else { return }
      guard pace.staysOpen else { return draw([], &state) }
      state.isStarted = true
      draw(Self.newLines(&state), &state)
    }
  }

  /// Shows the lines of an answer, and hides the secrets of its settings from now on.
  package func show(_ verdict: String, of reading: BundleReading? = nil) {
    state.withLock { state in
      state.printer.redaction?.learn { reading?.learn(into: &$0) }
      state.verdict = verdict.split(separator: "\n").map(String.init)
      draw([], &state)
    }
  }

  /// Shows the last lines, and takes the verdict away.
  package func close() {
    state.withLock { state in
      state.isClosed = true
      let lines = state.isStarted ? Self.newLines(&state, isEnd: true) : []
      if !state.drawn.isEmpty { write(Array(Self.eraseBelow.utf8) + lines) }
    }
  }

  private static func newLines(_ state: inout State, isEnd: Bool = false) -> [UInt8] {
    var lines: [UInt8] = []
    if state.unshown.takeLoss() { lines += "-- earlier lines came too fast to be shown\n".utf8 }
    let bytes = state.unshown.take()
    // Records take ten times the memory of their lines, so a stored log is printed in batches.
    for offset in stride(from: 0, to: bytes.count, by: pieceBytes) {
      bytes[offset...].prefix(pieceBytes).withUnsafeBytes { piece in
        state.live.read(ByteText(piece), of: "-", service: "stdin")
      }
      guard state.live.isFull else { continue }
      state.printer.follow(state.live.takeBatch(), at: .now)
    }
    if isEnd { state.live.end("-") }
    state.printer.follow(state.live.takeBatch(), at: .now)
    if isEnd { state.printer.endFollowing() }
    return lines + state.printer.takeBytes()
  }

  private func draw(_ lines: [UInt8], _ state: inout State) {
    guard !state.isClosed else { return }
    let (columns, rows) = size()
    let count = state.lineCount == 1 ? "1 line" : "\(state.lineCount) lines"
    let news = "\(count) so far; press Ctrl-C for the report"
    let rule = String("-- \(Phrase.zonedTime(.systemTime)): \(news)".prefix(columns - 1))
    // Most of the screen belongs to the lines.
    let footer =
      [usesColor ? "\u{1b}[7m\(rule)\u{1b}[0m" : rule] + state.verdict.prefix(max(1, rows / 3))
    let back = footer.count > 1 ? "\u{1b}[\(footer.count - 1)A" : ""
    // Without wrapping, each line takes one row, also after the window has shrunk.
    let text = "\u{1b}[?7l" + footer.joined(separator: "\n") + "\u{1b}[?7h\r" + back
    guard !lines.isEmpty || text != state.drawn else { return }
    state.drawn = text
    write(Array(Self.eraseBelow.utf8) + lines + text.utf8)
  }
}
