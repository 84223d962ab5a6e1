import JSON
import Weaviate

extension CollectionSettings {
  /// Why no server would store its objects as they are; nil if one would.
  package var blocker: String? {
    properties.first { Self.types($0).contains("blobHash") }.map { property in
      "property \(property["name"]?.string ?? "") is a blobHash, which every write hashes again; "
        + "use a backup, or import the original files"
    }
  }

  /// A property whose values another collection of its name would refuse, as a phrase.
  package func typeConflict(with other: CollectionSettings) -> String? {
    // Types with the same form in JSON may take each other's values.
    let forms = ["int": "number", "string": "text", "uuid": "text", "date": "text", "blob": "text"]
    func form(_ type: String) -> String {
      forms.reduce(type) { $0.replacing($1.key, with: $1.value) }
    }
    for property in properties {
      guard let name = property["name"]?.string, partition.references[name] == nil,
        let own = Self.types(property).first,
        let found = Self.named(name, in: other.properties).flatMap({ Self.types($0).first }),
        form(own) != form(found)
      else { continue }
      return "its property \(name) is \(own) on one node and \(found) on another"
    }
    return nil
  }

  /// Why its objects do not fit into another collection of its name; nil if they do.
  package func conflict(with other: CollectionSettings) -> String? {
    guard schema.hasTenants != other.schema.hasTenants else { return other.blocker }
    return schema.hasTenants
      ? "it has tenants, and the target's collection has none"
      : "it has no tenants, and the target's collection has some"
  }
}
