import JSON
import Weaviate

/// The aliases of one server; a write to an alias goes to the collection behind it.
struct AliasList {
  /// The collection of each alias.
  private(set) var collections: [String: String] = [:]
  /// Why the list could not be read; nil if it was, or if the version (before 1.32) has no aliases.
  private(set) var problem: String?
  /// Whether the server's version has aliases.
  let isSupported: Bool

  init(on server: CopyServer) throws(CopyError) {
    let response = try server.optional("/v1/aliases")
    isSupported = response.status != 404
    if ![200, 404].contains(response.status) { problem = response.message }
    for entry in JSONValue(response.body)?["aliases"]?.elements ?? [] {
      guard let alias = entry["alias"]?.string else { continue }
      collections[alias] = entry["class"]?.string ?? ""
    }
  }

  /// Why no collection of this name can be created; nil if no alias has the name.
  func conflict(with name: String) -> String? {
    collections.first { $0.key.lowercased() == name.lowercased() }.map { alias, collection in
      "on the target, \(alias) is an alias of \(collection), whose objects would be overwritten; "
        + "delete the alias there, or leave this collection out"
    }
  }
}
