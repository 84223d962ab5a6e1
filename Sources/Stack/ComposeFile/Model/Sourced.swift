/// A value with its origin.
package struct Sourced<Value: Sendable>: Sendable {
  package var value: Value
  package var origin: SettingOrigin

  init(_ value: Value, _ origin: SettingOrigin) {
    self.value = value
    self.origin = origin
  }
}

extension Sourced: Equatable where Value: Equatable {}
