import Weaviate

/// Finds out which objects of a reference list exist, and in which collection.
struct ReferenceResolver {
  let place: CopyPlace
  let sources: [CopyServer]
  let target: CopyServer
  /// The collections with tenants; an object in another one is read without a tenant.
  let tenantCollections: Set<String>

  /// The list with a collection in each beacon whose object the target has.
  func qualified(_ list: [Beacon], of property: String) throws(CopyStop) -> [Beacon] {
    var result = list
    for (index, beacon) in list.enumerated() where beacon.collection == nil {
      result[index] = try find(beacon, of: property, on: target) ?? beacon
    }
    return result
  }

  /// The list without references to objects that neither the target nor a source has.
  func withoutDangling(_ list: [Beacon], of property: String) throws(CopyStop) -> [Beacon] {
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
  ) throws(CopyStop) -> Beacon? {
    guard let id = beacon.id else { return nil }
    for collection in beacon.collection.map({ [$0] }) ?? place.references[property] ?? [] {
      let tenant = tenantCollections.contains(collection) ? place.tenant : nil
      let query = tenant.map { "?tenant=\($0)" } ?? ""
      let reply = try server.get("/v1/objects/\(collection)/\(id)\(query)")
      if reply.status == 200 { return Beacon(collection: collection, id: id) }
      guard reply.status == 404 || reply.message.contains("tenant not found") else {
        throw CopyStop(
          words: "\(server.base) cannot say whether \(collection) has \(id): \(reply.message)",
          isPartial: true)
      }
    }
    return nil
  }
}
