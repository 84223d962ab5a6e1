/// Stores a property on the heap, as `indirect` does for an enum case.
///
/// The compiler writes out the copy of every field of a nested struct wherever it is copied. For
/// large structs that code costs build time and run time; a wrapped property is one reference.
/// It remains a value. Each change allocates, so this is for properties that are rarely changed.
@propertyWrapper package struct Indirect<Value> {
  fileprivate indirect enum Storage {
    case value(Value)
  }

  private var storage: Storage

  package init(wrappedValue: Value) { storage = .value(wrappedValue) }

  package var wrappedValue: Value {
    get {
      switch storage {
      case .value(let value): value
      }
    }
    set { storage = .value(newValue) }
  }
}

extension Indirect.Storage: Sendable where Value: Sendable {}
extension Indirect: Sendable where Value: Sendable {}
extension Indirect.Storage: Equatable where Value: Equatable {}
extension Indirect: Equatable where Value: Equatable {}
