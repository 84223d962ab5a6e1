import JSON
import Weaviate

extension CollectionSettings {
  /// Why no server would store its objects as they are; nil if one would.
  var blocker: String? {
    properties.first { Self.types($0).contains("blobHash") }.map { property in
      "property \(property["name"]?.string ?? "") is a blobHash, which every write hashes again; "
        + "use a backup, or import the original files"
    }
  }

  /// Why its objects do not fit into another collection of its name; nil if they do.
  func conflict(with other: CollectionSettings) -> String? {
    guard schema.hasTenants != other.schema.hasTenants else { return other.blocker }
    return schema.hasTenants
      ? "it has tenants, and the one of its name there has none"
      : "it has no tenants, and the one of its name there has some"
  }
}
