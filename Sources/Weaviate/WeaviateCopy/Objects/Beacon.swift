import Weaviate

/// One reference to an object: `weaviate://localhost/Collection/id`, or without the collection.
struct Beacon: Equatable, Sendable {
  let text: String
  /// Nil where the beacon names none.
  let collection: String?
  /// Nil where the text has no id that is safe in a path.
  let id: String?

  init(_ text: String) {
    self.text = text
    let parts = text.split(separator: "/").map(String.init)
    id = parts.last.flatMap { StoredObject.isID($0) ? $0.lowercased() : nil }
    collection = parts.count == 4 && NodeQuery.isPlain(parts[2]) ? parts[2] : nil
  }

  init(collection: String, id: String) {
    self.init("weaviate://localhost/\(collection)/\(id)")
  }

  /// Whether two lists refer to the same objects in the same order.
  static func match(_ left: [Beacon], _ right: [Beacon]) -> Bool {
    left.elementsEqual(right) { one, other in
      guard one.id != nil, one.id == other.id else { return one.text == other.text }
      return one.collection == nil || other.collection == nil || one.collection == other.collection
    }
  }
}
