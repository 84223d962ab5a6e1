import Weaviate

/// Finds out which objects of a reference list exist, and in which collection.
struct ReferenceResolver {
  let partition: CopyPartition
  let sources: [CopyServer]
  let target: CopyServer
  /// The collections with tenants; an object in another one is read without a tenant.
  let tenantCollections: Set<String>

  /// The list with a collection in each beacon whose object the target has.
  func qualified(_ list: [Beacon], of property: String) throws(CopyError) -> [Beacon] {
    var result = list
    for (index, beacon) in list.enumerated() where beacon.collection == nil {
      result[index] = try find(beacon, of: property, on: target) ?? beacon
    }
    return result
  }

  /// The list without references to objects that neither the target nor a source has.
  func withoutDangling(_ list: [Beacon], of property: String) throws(CopyError) -> [Beacon] {
    var result: [Beacon] = []
    for beacon in list {
      for server in [target] + sources {
        guard let found = try find(beacon, of: property, on: server) else { continue }
        result.append(found)
        break
      }
    }
    return result
  }

  private func find(
    _ beacon: Beacon, of property: String, on server: CopyServer
  ) throws(CopyError) -> Beacon? {
    guard let id = beacon.id else { return nil }
    for collection in beacon.collection.map({ [$0] }) ?? partition.references[property] ?? [] {
      let tenant = tenantCollections.contains(collection) ? partition.tenant : nil
      let response = try server.get(
        HTTPRequest.readOnlyPath(ofObject: id, in: collection, tenant: tenant))
      if response.status == 200 { return Beacon(collection: collection, id: id) }
      guard response.status == 404 || response.message.contains("tenant not found") else {
        throw CopyError(
          message: "\(server.base) cannot say whether \(collection) has \(id): \(response.message)",
          isPartial: true)
      }
    }
    return nil
  }
}
