extension Sequence {
  /// The first element for each key, in their order.
  package func distinct<Key: Hashable>(by key: (Element) -> Key) -> [Element] {
    var seen: Set<Key> = []
    return filter { seen.insert(key($0)).inserted }
  }

  /// The elements without repeats, in their order.
  package func distinct() -> [Element] where Element: Hashable { distinct { $0 } }
}

extension Sequence {
  /// The first result that is not nil; `lazy.compactMap(_:).first` would compute it twice.
  @inlinable package func firstResult<Result>(_ transform: (Element) -> Result?) -> Result? {
    for element in self {
      if let result = transform(element) { return result }
    }
    return nil
  }
}
