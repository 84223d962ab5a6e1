import JSON
import Weaviate

/// What the roles of a key allow on one server.
///
/// Without a permission, lists of collections, tenants and aliases are shorter, not refused.
struct KeyPermissions {
  /// Nil where the server has no roles, or is queried without a key.
  private var permissions: [JSONValue]?

  init(on server: CopyServer) throws(CopyError) {
    guard server.bearer != nil else { return }
    let roles = JSONValue(try server.optional("/v1/users/own-info").body)?["roles"]?.elements ?? []
    if !roles.isEmpty { permissions = roles.flatMap { $0["permissions"]?.elements ?? [] } }
  }

  /// Whether the key may read all `collections`, `tenants` or `aliases` of a collection.
  ///
  /// The collection `*` stands for all of them.
  func readsAll(_ kind: String, of collection: String = "*") -> Bool {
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
