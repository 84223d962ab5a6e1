import Findings
import Platform
import Synchronization

/// Runs one read at a time on a background thread.
final class BackgroundReading<Value: Sendable>: Sendable {
  private let state = Mutex((isBusy: false, result: Value?.none, next: ContinuousClock.now))

  var isBusy: Bool { state.withLock { $0.isBusy } }

  /// Starts a read, unless one is running, or the last one began less than `pause` ago.
  @discardableResult
  func begin(pause: Duration = .zero, _ read: @escaping @Sendable () -> Value) -> Bool {
    guard state.withLock({ .now >= $0.next && !exchange(&$0.isBusy, with: true) }) else {
      return false
    }
    let next = ContinuousClock.now + pause
    let read = ClockZone.keepingShown(read)
    Threads.detach { [self] in
      let value = read()
      state.withLock { $0 = (false, value, next) }
    }
    return true
  }

  /// Removes and returns the last result.
  func take() -> Value? { state.withLock { $0.result.take() } }
}
