import Weaviate

/// One source, or the target, with what it has at the start of a copy.
///
/// A class, because collections that refer to each other share the states of their tenants.
final class CopySide {
  let server: CopyServer
  let collections: [String: CollectionSettings]
  let aliases: AliasList
  let permissions: KeyPermissions
  let members: ClusterMembers
  private var tenantsByCollection: [String: TenantStates] = [:]

  /// A source is queried for its own schema: it may be alone, without a leader.
  init(_ server: CopyServer, isSource: Bool) throws(CopyError) {
    self.server = server
    let response = try server.firstResponse(
      "/v1/schema", headers: isSource ? ["consistency: false"] : [])
    collections = try Self.collections(response, of: server)
    aliases = try AliasList(on: server)
    permissions = try KeyPermissions(on: server)
    members = try ClusterMembers(on: server)
  }

  /// The collections as they are now.
  func currentCollections() throws(CopyError) -> [String: CollectionSettings] {
    try Self.collections(server.get("/v1/schema"), of: server)
  }

  private static func collections(
    _ response: HTTPResponse, of server: CopyServer
  ) throws(CopyError) -> [String: CollectionSettings] {
    guard let all = CollectionSettings.all(response.body) else {
      throw CopyError(message: "\(server.base) does not answer as Weaviate does")
    }
    return all
  }

  /// The tenants of a collection in the states that they have outside of the copy.
  func tenants(of collection: String) throws(CopyError) -> TenantStates {
    if let known = tenantsByCollection[collection] { return known }
    let tenants = try TenantStates(of: collection, on: server)
    tenantsByCollection[collection] = tenants
    return tenants
  }

  /// The tenants of a collection if they have been read.
  func knownTenants(of collection: String) -> TenantStates? { tenantsByCollection[collection] }

  /// Creates the tenants that are missing, each in the given state.
  func addTenants(_ wanted: [String: TenantStates.State], to collection: String) throws(CopyError) {
    var tenants = try tenants(of: collection)
    try tenants.add(wanted)
    tenantsByCollection[collection] = tenants
  }
}
