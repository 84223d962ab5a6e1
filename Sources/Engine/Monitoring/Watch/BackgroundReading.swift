import Platform
import Synchronization

/// Runs one read at a time on a background thread.
final class BackgroundReading<Value: Sendable>: Sendable {
  private let state = Mutex((isBusy: false, result: Value?.none))

  /// Starts a read, unless one is running.
  func begin(_ read: @escaping @Sendable () -> Value) -> Bool {
    let isFree = state.withLock { state in
      guard !state.isBusy else { return false }
      state.isBusy = true
      return true
    }
    guard isFree else { return false }
    Threads.detach { [self] in
      let value = read()
      state.withLock { $0 = (false, value) }
    }
    return true
  }

  /// Removes and returns the last result.
  func take() -> Value? {
    state.withLock { state in
      defer { state.result = nil }
      return state.result
    }
  }
}
