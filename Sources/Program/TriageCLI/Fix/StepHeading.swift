import Synchronization

/// The one line of a repair's step, which appears once the step does or says something.
///
/// The lock keeps two threads of a step from calling the closure at the same time.
final class StepHeading: @unchecked Sendable {
  /// The warnings that the plan has shown.
  let plan: [String]
  private let terminal: Terminal
  private let write: () -> Void
  private let isShown = Mutex(false)

  init(_ terminal: Terminal, after plan: [String], show: @escaping () -> Void) {
    (self.terminal, self.plan) = (terminal, plan)
    write = show
  }

  /// Erases the progress, and writes the line unless it is written.
  func show() {
    showProgress("")
    isShown.withLock { isShown in
      if !isShown { write() }
      isShown = true
    }
  }

  /// Shows a line on a terminal, until the next one replaces it.
  func showProgress(_ line: String) {
    // The lines of a copy erase nothing, and have to begin at the margin.
    terminal.showProgress(String(line.prefix(terminal.width - 1)) + "\r")
  }
}
