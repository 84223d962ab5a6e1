/// A value with its origin.
package final class Sourced<Value: Sendable>: Sendable {
  package let value: Value
  package let origin: SettingOrigin

  init(_ value: Value, _ origin: SettingOrigin) {
    self.value = value
    self.origin = origin
  }
}

extension Sourced: Equatable where Value: Equatable {
  package static func == (left: Sourced, right: Sourced) -> Bool {
    left.value == right.value && left.origin == right.origin
  }
}
