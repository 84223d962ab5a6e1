import Platform
import Synchronization

/// Reads something on another thread, one reading at a time.
final class BackgroundReading<Value: Sendable>: Sendable {
  private let state = Mutex((isBusy: false, result: Value?.none))

  /// Begins a reading, unless one is under way.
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

  /// What the last reading gave, once.
  func take() -> Value? {
    state.withLock { state in
      defer { state.result = nil }
      return state.result
    }
  }
}
