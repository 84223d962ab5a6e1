import Synchronization

/// A value that is made when it is first asked for, once for all who share it.
package final class Lazy<Value: Sendable>: Sendable {
  private let make: @Sendable () -> Value
  private let made = Mutex<Value?>(nil)

  package init(_ make: @escaping @Sendable () -> Value) { self.make = make }

  /// The value; the caller waits while it is made.
  package var value: Value {
    made.withLock { made in
      if let made { return made }
      let value = make()
      made = .some(value)
      return value
    }
  }
}
