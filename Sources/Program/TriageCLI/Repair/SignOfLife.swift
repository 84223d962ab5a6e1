import Platform
import Synchronization

/// Writes a line whenever a step has printed nothing for a while, also during one long call.
final class SignOfLife: Sendable {
  private struct State {
    var lastLine = ContinuousClock.now
    var progress: String = ""
    var isAsking: Bool = false
    var hasEnded: Bool = false
    /// Stays false if the system has refused a thread, and the watch blocks the step itself.
    var isDetached: Bool = false
  }

  private let start = ContinuousClock.now
  private let state = Mutex(State())

  /// Watches until `end`.
  init(every interval: Duration = .seconds(30), write: @escaping @Sendable (String) -> Void) {
    Threads.detach { [self] in
      while writeIfSilent(for: interval, write) { Poller.wait(timeout: interval / 60) }
    }
    state.withLock { $0.isDetached = true }
  }

  /// Begins the silence anew.
  func noteLine() { state.withLock { ($0.lastLine, $0.progress) = (.now, "") } }

  /// Keeps a line that was not printed, to say what the step does.
  func note(progress: String) { state.withLock { $0.progress = progress } }

  /// Stays silent while the user is asked.
  func suspended<Value>(_ ask: () -> Value) -> Value {
    state.withLock { $0.isAsking = true }
    defer { state.withLock { ($0.isAsking, $0.lastLine) = (false, .now) } }
    return ask()
  }

  /// No line is written after it has returned.
  func end() { state.withLock { $0.hasEnded = true } }

  /// Returns false after the end.
  private func writeIfSilent(for interval: Duration, _ write: (String) -> Void) -> Bool {
    state.withLock { state in
      guard !state.hasEnded else { return false }
      let now = ContinuousClock.now
      guard !state.isAsking, now - state.lastLine >= interval else { return true }
      guard state.isDetached else { return false }
      let work: String = state.progress.isEmpty ? "still working" : state.progress
      write("  after \((now - start).components.seconds) s: \(work)")
      (state.lastLine, state.progress) = (now, "")
      return true
    }
  }
}
