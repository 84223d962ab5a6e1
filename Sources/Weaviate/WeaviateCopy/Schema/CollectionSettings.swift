package import JSON
package import Weaviate

/// The settings of one collection as a server states them, for creating it again elsewhere.
package struct CollectionSettings {
  package let schema: CollectionSchema
  private(set) var members: [String: JSONValue]

  package var name: String { schema.name }

  /// Reads one element of `classes[]`.
  package init?(_ value: JSONValue) {
    guard let schema = CollectionSchema(value) else { return nil }
    self.schema = schema
    members = value.members
  }

  /// The collections of a response of `/v1/schema` by name; nil where it is none.
  package static func all(_ body: [UInt8]) -> [String: CollectionSettings]? {
    JSONValue(body)?["classes"].map { list in
      Dictionary(list.elements.compactMap(CollectionSettings.init).map { ($0.name, $0) }) { $1 }
    }
  }

  /// Adds the properties and named vectors that only another source has.
  mutating func merge(_ other: CollectionSettings) {
    members["properties"] = .array(Self.merged(properties, other.properties))
    let vectors = namedVectors.merging(other.namedVectors) { first, _ in first }
    if !vectors.isEmpty { members["vectorConfig"] = .object(vectors) }
  }

  /// The properties of both lists, and of each the nested properties of both.
  private static func merged(_ first: [JSONValue], _ second: [JSONValue]) -> [JSONValue] {
    first.map { property in
      guard let nested = property["nestedProperties"]?.elements,
        let other = named(property["name"]?.string, in: second)?["nestedProperties"]?.elements
      else { return property }
      var members = property.members
      members["nestedProperties"] = .array(merged(nested, other))
      return .object(members)
    } + second.filter { named($0["name"]?.string, in: first) == nil }
  }

  /// The number of shards of a collection without tenants.
  var shardCount: Int { members["shardingConfig"]?["actualCount"]?.integer ?? 0 }

  /// Whether objects expire by a time that every write sets anew.
  var expiresByWriteTime: Bool {
    let expiry = members["objectTtlConfig"]
    return expiry?["enabled"]?.bool == true && expiry?["deleteOn"]?.string?.hasPrefix("_") == true
  }

  /// The partition of its objects, without a tenant.
  package var partition: CopyPartition {
    var partition = CopyPartition(collection: name)
    for property in properties where !Self.targets(property).isEmpty {
      guard let name = property["name"]?.string, NodeQuery.isPlain(name) else { continue }
      partition.references[name] = Self.targets(property).filter(NodeQuery.isPlain)
    }
    partition.namedVectors = Set(vectors.keys).subtracting([StoredObject.unnamedVector])
    partition.derivedVectors = Set(vectors.filter(\.value.isDerived).keys)
    partition.droppedVectors = Set(namedVectors.keys).subtracting(vectors.keys)
    return partition
  }

  // MARK: Properties

  package var properties: [JSONValue] { members["properties"]?.elements ?? [] }

  /// The data types of a property.
  static func types(_ property: JSONValue) -> [String] {
    (property["dataType"]?.elements ?? []).compactMap(\.string)
  }

  /// The collections that a property refers to: its types with a capital, as in `["Writer"]`.
  private static func targets(_ property: JSONValue) -> [String] {
    types(property).filter { $0.utf8.first.map { (0x41...0x5a).contains($0) } == true }
  }

  /// The property of a name; servers ignore the case of names.
  static func named(_ name: String?, in properties: [JSONValue]) -> JSONValue? {
    properties.first { $0["name"]?.string?.lowercased() == name?.lowercased() }
  }

  /// The properties that another collection lacks.
  func properties(missingIn other: CollectionSettings) -> [JSONValue] {
    properties.filter { Self.named($0["name"]?.string, in: other.properties) == nil }
  }

  // MARK: Vectors

  /// The settings of one vector.
  struct Vector {
    /// The module that computes it; nil where the client brings it.
    var module: String?

    /// Whether it is computed from references.
    var isDerived: Bool { module?.hasPrefix("ref2vec") == true }
    /// The module that is called for an object that is written without this vector.
    var provider: String? { isDerived ? nil : module }
  }

  var namedVectors: [String: JSONValue] { members["vectorConfig"]?.members ?? [:] }

  /// The vectors that have an index, by their key in `StoredObject.vectors`.
  var vectors: [String: Vector] {
    func vector(_ module: String?) -> Vector {
      Vector(module: module == "none" || module == "" ? nil : module)
    }
    var result = namedVectors.filter { $0.value["vectorIndexType"]?.string != "none" }
      .mapValues { vector($0["vectorizer"]?.members.keys.min()) }
    if namedVectors.isEmpty || members["vectorIndexType"]?.string?.isEmpty == false {
      result[StoredObject.unnamedVector] = vector(members["vectorizer"]?.string)
    }
    return result
  }

  // MARK: Requests

  /// The body that creates the collection without references and without some named vectors.
  package func creation(without deferred: [String]) -> JSONValue {
    var members = members
    // With tenants, a server lists `shardingConfig` but refuses it in a request.
    if schema.hasTenants { members["shardingConfig"] = nil }
    let kept = vectors.filter { !deferred.contains($0.key) }
    let named = namedVectors.filter { kept[$0.key] != nil }
    members["vectorConfig"] = named.isEmpty ? nil : .object(named)
    // Without any vector the server's default vectorizer would apply.
    if kept.isEmpty { members["vectorizer"] = .string("none") }
    let unused = Set(namedVectors.values.flatMap { ($0["vectorizer"]?.members ?? [:]).keys })
      .subtracting(kept.values.map { $0.module ?? "none" })
    members["properties"] = .array(
      properties.filter { Self.targets($0).isEmpty }.map { property in
        var property = property.members
        let modules = (property["moduleConfig"]?.members ?? [:]).filter { !unused.contains($0.key) }
        property["moduleConfig"] = modules.isEmpty ? nil : .object(modules)
        return .object(property)
      })
    return .object(members)
  }

  /// The body that updates this collection with a named vector of another one.
  func update(adding vector: String, of other: CollectionSettings) -> JSONValue {
    var (members, named) = (members, namedVectors)
    named[vector] = other.namedVectors[vector]
    members["vectorConfig"] = .object(named)
    return .object(members)
  }
}
