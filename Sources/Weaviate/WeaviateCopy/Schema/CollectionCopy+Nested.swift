import Basics
import JSON
import Weaviate

extension CollectionCopy {
  /// A nested property that the target's property of the same name lacks.
  private struct MissingProperty {
    var path: [String]
    var type: String
  }

  /// Fails if the target would give a missing nested property another type than the source's.
  ///
  /// No request adds a nested property. A server makes it from the first value that it gets, and
  /// the type cannot be changed afterwards.
  func checkNestedTypes() throws(CopyError) {
    guard let existing = target.collections[name] else { return }
    let missing = Self.missing(settings.properties, in: existing.properties, below: [])
      .filter { $0.path.count > 1 }
    guard !missing.isEmpty else { return }
    var wrong: Set<String> = []
    try forEachPartition { partition throws(CopyError) in
      var reader = reader(partition)
      while let page = try reader.nextOfSources() {
        for property in missing {
          let values = page.compactMap { $0.newest.values[property.path[0]] }
            .compactMap { JSONValue($0) }.flatMap { Self.values(at: property.path.dropFirst(), $0) }
          for guess in values.compactMap(Self.guessedType) where guess != property.type {
            wrong.insert("\(property.path.joined(separator: ".")) (\(property.type), not \(guess))")
          }
        }
      }
    }
    guard !wrong.isEmpty else { return }
    compareSettings(of: sourceSettings, with: existing, isBeforeCopy: true)
    throw CopyError(
      message: "the target lacks nested properties and would guess their types wrongly: "
        + "\(wrong.sorted().listed(max: 10)). Keep the collection: a server adds a nested "
        + "property with the first object that has it. For an int, start the target with "
        + "AUTOSCHEMA_DEFAULT_NUMBER=int; for a text, use a plain word. Write and delete one such "
        + "object, remove the setting, and run the same command again",
      isPartial: true)
  }

  /// The nested properties that a target lacks, and whose type auto-schema never chooses.
  package static func unguessable(_ source: CollectionSettings, in target: CollectionSettings)
    -> [String]
  {
    missing(source.properties, in: target.properties, below: [])
      .filter { $0.path.count > 1 && ["int", "int[]", "blob"].contains($0.type) }
      .map { $0.path.joined(separator: ".") }
  }

  private static func missing(
    _ source: [JSONValue], in target: [JSONValue], below parent: [String]
  ) -> [MissingProperty] {
    source.flatMap { property -> [MissingProperty] in
      guard let name = property["name"]?.string else { return [] }
      let other = CollectionSettings.named(name, in: target)
      let type = CollectionSettings.types(property).first ?? ""
      if let nested = property["nestedProperties"]?.elements, !nested.isEmpty {
        // A whole property is added with its nested ones.
        guard other != nil || !parent.isEmpty else { return [] }
        return missing(
          nested, in: other?["nestedProperties"]?.elements ?? [], below: parent + [name])
      }
      return other == nil ? [MissingProperty(path: parent + [name], type: type)] : []
    }
  }

  private static func values(at path: ArraySlice<String>, _ value: JSONValue) -> [JSONValue] {
    guard let name = path.first else { return [value] }
    return (value.isArray ? value.elements : [value]).compactMap { $0[name] }
      .flatMap { values(at: path.dropFirst(), $0) }
  }

  /// The type that auto-schema gives a value by default; nil if the value does not show one.
  private static func guessedType(_ value: JSONValue) -> String? {
    switch value {
    case .null: nil
    case .bool: "boolean"
    case .number: "number"
    case .string(let text): StoredObject.isID(text) ? "uuid" : isDate(text) ? "date" : "text"
    case .array(let elements): elements.first.flatMap(guessedType).map { $0 + "[]" }
    case .object: "object"
    }
  }

  /// Whether a text begins like a time of RFC 3339, and has no space.
  private static func isDate(_ text: String) -> Bool {
    let shape = text.utf8.prefix(19).map { (0x30...0x39).contains($0) ? UInt8(ascii: "0") : $0 }
    return shape.elementsEqual("0000-00-00T00:00:00".utf8) && !text.contains(" ")
  }
}
