import Weaviate

/// Where objects are copied: a collection, or one of its tenants.
package struct CopyPartition: Equatable, Sendable {
  /// A plain name; see `NodeQuery.isPlain`.
  package var collection: String
  /// Letters, digits, `-` and `_` only.
  package var tenant: String?
  /// The reference properties, each with the collections that it may refer to.
  package var references: [String: [String]] = [:]
  /// The named vectors that have an index.
  var namedVectors: Set<String> = []
  /// The vectors that a server computes from references (ref2vec), whatever a write contains.
  var derivedVectors: Set<String> = []
  /// The named vectors whose index was dropped; no server accepts them.
  var droppedVectors: Set<String> = []
  /// The vectors that a module of the target computes for an object without them.
  var computedVectors: Set<String> = []
  /// The properties that only the target's collection has.
  var ownProperties: Set<String> = []
  /// The vectors that only the target's collection has.
  var ownVectors: Set<String> = []

  package init(collection: String, tenant: String? = nil) {
    (self.collection, self.tenant) = (collection, tenant)
  }

  /// The query parameter for the tenant; empty without one.
  package var tenantQuery: String { tenant.map { "&tenant=\($0)" } ?? "" }

  /// The GraphQL argument for the tenant, with a comma after it; empty without one.
  package var tenantArgument: String { tenant.map { "tenant:\"\($0)\"," } ?? "" }

  /// The name for messages.
  package var displayName: String { tenant.map { "\(collection), tenant \($0)" } ?? collection }

  /// The path of one page of objects in id order, with vectors.
  package func pagePath(after: String, limit: Int) -> String {
    "/v1/objects?class=\(collection)&limit=\(limit)&after=\(after)\(tenantQuery)&include=vector"
  }

  /// The path of one object with its vectors, as one replica has it; the read changes no replica.
  func objectPath(_ id: String, on node: String? = nil) -> String {
    HTTPRequest.readOnlyPath(
      ofObject: id, in: collection, tenant: tenant, includesVector: true, node: node)
  }

  /// Names an object among those of all collections and tenants; files of conflicts have this form.
  package func key(ofObject id: String) -> String { "\(collection)\t\(tenant ?? "-")\t\(id)" }

  /// An object's name in a report.
  func label(_ id: String) -> String { tenant.map { "\(id) of tenant \($0)" } ?? id }
}
