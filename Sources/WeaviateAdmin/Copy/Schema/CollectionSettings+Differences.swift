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

  /// The settings of the target's collection that give the same objects another meaning.
  func differences(on target: CollectionSettings) -> [String] {
    var result: [String] = []
    func compare(_ subject: String, _ here: String?, _ there: String?) {
      guard let here, let there, here != there else { return }
      result.append("\(subject) is \(here) on the source and \(there) on the target")
    }
    for property in properties {
      guard let name = property["name"]?.string, let other = target.property(name) else { continue }
      compare(
        "the data type of \(name)", Self.types(property).sorted().joined(separator: ", "),
        Self.types(other).sorted().joined(separator: ", "))
      for (module, options) in property["moduleConfig"]?.members ?? [:] {
        for (option, value) in options.members {
          compare(
            "\(option) of \(name) for \(module)", value.bool.map(String.init),
            other["moduleConfig"]?[module]?[option]?.bool.map(String.init))
        }
      }
    }
    let others = target.vectors
    for (name, vector) in vectors {
      let subject = name == StoredObject.unnamedVector ? "" : " of vector \(name)"
      compare("the distance\(subject)", vector.distance, others[name]?.distance)
      compare("the vectorizer\(subject)", vector.module, others[name].map { $0.module ?? "none" })
      compare("the model\(subject)", vector.model, others[name]?.model)
    }
    return result.sorted()
  }
}
