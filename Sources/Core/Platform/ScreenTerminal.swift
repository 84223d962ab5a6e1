import CLibrary

/// The terminal in full-screen mode.
///
/// Its settings are restored at the end, also when a signal ends the program.
package final class ScreenTerminal {
  // State that signal handlers use, which must not allocate.
  nonisolated(unsafe) private static var descriptor: Int32 = -1
  nonisolated(unsafe) private static var originalSettings = termios()
  nonisolated(unsafe) private static var isActive: sig_atomic_t = 0
  nonisolated(unsafe) private static var wasExitRequested: sig_atomic_t = 0
  nonisolated(unsafe) private static var wasSuspendRequested: sig_atomic_t = 0

  /// The escape sequences that switch to and from the alternate screen without cursor and wrapping.
  private static let enter = "\u{1b}[?1049h\u{1b}[?25l\u{1b}[?7l\u{1b}[2J"
  private static let leave: StaticString = "\u{1b}[?7h\u{1b}[?25h\u{1b}[0m\u{1b}[?1049l"

  private var drawn: [String] = []
  private var size = (columns: 0, rows: 0)

  /// Where keys are read.
  package let device: FileDescriptor

  /// Takes the terminal over; nil where there is none, or another program has it.
  package init?() {
    // A program in the background would be stopped for touching it.
    guard let device = try? FileDescriptor(path: "/dev/tty", flags: O_RDWR | O_NOCTTY),
      tcgetpgrp(device.number) == getpgrp(), tcgetattr(device.number, &Self.originalSettings) == 0
    else { return nil }
    self.device = device
    Self.descriptor = device.number
    Self.installSignalHandlers()
    activate()
  }

  deinit { leaveFullScreen() }

  private func activate() {
    var raw = Self.originalSettings
    raw.c_lflag &= ~tcflag_t(ICANON | ECHO)
    _ = tcsetattr(Self.descriptor, TCSANOW, &raw)
    Self.isActive = 1
    write(Self.enter)
    drawn = []
  }

  /// Leaves full-screen mode and restores the terminal's settings.
  package func leaveFullScreen() { Self.restore() }

  private static func restore() {
    guard isActive != 0 else { return }
    isActive = 0
    leave.withUTF8Buffer { _ = systemWrite(descriptor, UnsafeRawBufferPointer($0)) }
    _ = tcsetattr(descriptor, TCSANOW, &originalSettings)
  }

  // MARK: Signals

  /// Whether a signal asked the program to end.
  package var isExitRequested: Bool { Self.wasExitRequested != 0 }

  /// Whether ctrl-Z was pressed.
  package var isSuspendRequested: Bool { Self.wasSuspendRequested != 0 }

  /// Suspends the program after ctrl-Z, and returns to full-screen mode when it continues.
  package func suspendIfRequested() {
    guard Self.wasSuspendRequested != 0 else { return }
    Self.wasSuspendRequested = 0
    leaveFullScreen()
    kill(0, SIGSTOP)
    activate()
  }

  private static func installSignalHandlers() {
    for number in [SIGINT, SIGTERM, SIGHUP] {
      signal(number) { number in
        // The second one ends the program at once.
        if ScreenTerminal.wasExitRequested != 0 { ScreenTerminal.end(by: number) }
        ScreenTerminal.wasExitRequested = 1
      }
    }
    signal(SIGTSTP) { _ in ScreenTerminal.wasSuspendRequested = 1 }
    for number in [SIGQUIT, SIGABRT, SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGFPE] {
      signal(number) { number in ScreenTerminal.end(by: number) }
    }
  }

  private static func end(by number: Int32) {
    restore()
    TemporaryFiles.endProcess(by: number)
  }

  // MARK: Drawing

  /// The size of the window; 80 by 24 where it is not known.
  private var windowSize: (columns: Int, rows: Int) {
    guard let size = device.windowSize, size.rows > 0 else { return (80, 24) }
    return size
  }

  /// Whether the window has another size than the last frame.
  package var isResized: Bool { windowSize != size }

  /// Draws the lines that differ from those of the last frame.
  package func draw(_ frame: (_ columns: Int, _ rows: Int) -> [String]) {
    let now = windowSize
    var text = ""
    if now != size {
      (size, drawn) = (now, [])
      text = "\u{1b}[2J"
    }
    let lines = frame(now.columns, now.rows)
    for (row, line) in lines.enumerated()
    where !drawn.indices.contains(row) || drawn[row] != line {
      text += "\u{1b}[\(row + 1);1H\u{1b}[2K\(line)\u{1b}[0m"
    }
    drawn = lines
    if !text.isEmpty { write(text) }
  }

  private func write(_ text: String) {
    // A terminal that is gone ends the watch.
    if (try? device.write(text.utf8)) == nil { Self.wasExitRequested = 1 }
  }

  /// The bytes that keys sent.
  package func readKeys() -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: 256)
    let count = bytes.withUnsafeMutableBytes { (try? device.read(into: $0)) ?? 0 }
    if count == 0 { Self.wasExitRequested = 1 }
    return Array(bytes.prefix(count))
  }
}
