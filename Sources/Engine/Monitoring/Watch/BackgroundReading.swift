import Platform
import Synchronization

/// Runs one read at a time on a background thread.
final class BackgroundReading<Value: Sendable>: Sendable {
  private let state = Mutex((isBusy: false, result: Value?.none))

  var isBusy: Bool { state.withLock { $0.isBusy } }

  /// Starts a read, unless one is running.
  func begin(_ read: @escaping @Sendable () -> Value) -> Bool {
    guard state.withLock({ !exchange(&$0.isBusy, with: true) }) else { return false }
    Threads.detach { [self] in
      let value = read()
      state.withLock { $0 = (false, value) }
    }
    return true
  }

  /// Removes and returns the last result.
  func take() -> Value? { state.withLock { $0.result.take() } }
}
