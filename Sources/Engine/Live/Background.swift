import Findings
import Platform
import Synchronization

/// A value that another thread makes, while this one goes on.
package final class Background<Value: Sendable>: Sendable {
  private let make: @Sendable () -> Value
  private let made = Mutex<Value?>(nil)

  /// Starts to make the value.
  package init(_ make: @escaping @Sendable () -> Value) {
    self.make = ClockZone.keepingShown(make)
    Threads.detach { _ = self.value }
  }

  /// The value, which is made once; the caller waits for it.
  package var value: Value {
    made.withLock { made in
      if let made { return made }
      let value = make()
      made = .some(value)
      return value
    }
  }
}
