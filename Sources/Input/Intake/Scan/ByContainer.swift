/// A value for each container, in order of first sight.
///
/// Unlike a dictionary it hashes no name while the records are of the same container.
struct ByContainer<Value> {
  private(set) var names: [String] = []
  private(set) var values: [Value] = []
  private var indices: [String: Int] = [:]
  private var current = 0

  var count: Int { values.count }

  /// All values by their containers.
  var dictionary: [String: Value] {
    get { Dictionary(zip(names, values)) { first, _ in first } }
    set {
      self = ByContainer()
      for (name, value) in newValue.sorted(by: { $0.key < $1.key }) {
        update(name, default: value) { _ in }
      }
    }
  }

  /// Removes the value of a container; the others keep their order.
  mutating func remove(_ name: String) {
    guard let index = indices[name] else { return }
    names.remove(at: index)
    values.remove(at: index)
    indices = Dictionary(zip(names, 0...)) { first, _ in first }
  }

  /// Changes the value of a container.
  @inline(__always)
  mutating func update<Result>(
    _ name: String, default make: @autoclosure () -> Value, _ body: (inout Value) -> Result
  ) -> Result {
    if current >= names.count || names[current] != name {
      current = indices[name] ?? names.count
      if current == names.count {
        indices[name] = current
        names.append(name)
        values.append(make())
      }
    }
    return body(&values[current])
  }
}

extension ByContainer: Sendable where Value: Sendable {}
