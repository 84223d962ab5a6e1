package import JSON

/// What the roles of a key allow on one server.
///
/// Without a permission, lists of collections, tenants and aliases are shorter, not refused. Any key
/// may ask for its own roles, so the server logs no denial for that.
package struct KeyPermissions {
  package static let path: String = "/v1/users/own-info"

  /// Nil where the server names no role.
  private let permissions: [JSONValue]?
  private let hasBuiltInRole: Bool

  package init(_ response: JSONValue?) {
    let roles: [JSONValue] = response?["roles"]?.elements ?? []
    let builtIn: [String?] = ["root", "admin", "viewer", "read-only"]
    hasBuiltInRole = roles.contains { builtIn.contains($0["name"]?.string) }
    permissions = roles.isEmpty ? nil : roles.flatMap { $0["permissions"]?.elements ?? [] }
  }

  package var seesCluster: Bool { hasBuiltInRole || readsAll("cluster") && readsAll("nodes") }
  var seesSchema: Bool { hasBuiltInRole || readsAll("collections") }

  /// Whether the key may read all `collections`, `tenants` or `aliases` of a collection.
  ///
  /// The collection `*` stands for all of them.
  package func readsAll(_ kind: String, of collection: String = "*") -> Bool {
    permissions?.contains { permission in
      let scope = permission[kind]
      let pattern = scope?["collection"]?.string ?? "*"
      return permission["action"]?.string == "read_\(kind)"
        && ["tenant", "alias"].allSatisfy { (scope?[$0]?.string ?? "*") == "*" }
        && (pattern.hasSuffix("*")
          ? collection.hasPrefix(pattern.dropLast()) : collection == pattern)
    } ?? true
  }
}
