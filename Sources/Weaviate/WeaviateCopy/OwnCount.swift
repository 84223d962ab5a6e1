import JSON
package import Weaviate

/// Counts the objects that a node holds itself; after updates and deletes, its own count is too high.
///
/// The filter matters: from 1.37 on a count without one queries all replicas, so that an empty one
/// hides behind the others.
package enum OwnCount {
  /// The count through one server; nil if it fails.
  ///
  /// GraphQL may be off, and it refuses a key that may not read all collections.
  static func fetch(_ server: CopyServer, _ partition: CopyPartition) throws(CopyError) -> Int? {
    do {
      return read(try server.post([query(partition)], to: "/v1/graphql")[0], partition)
    } catch {
      guard error.isDenied else { throw error }
      return nil
    }
  }

  /// The exact number, from a listing; nil if that fails.
  static func listed(_ server: CopyServer, _ partition: CopyPartition) -> Int? {
    try? listing(server, partition).count()
  }

  /// The objects of a source that has listed so many; more only if its filter has further ids.
  static func held(_ server: CopyServer, _ partition: CopyPartition, listed: Int) throws(CopyError)
    -> Int
  {
    guard let counted = try fetch(server, partition), counted > listed else { return listed }
    do {
      return try FilterCensus.objects(
        in: listing(server, partition), listed: listed, counted: counted)
    } catch {
      // A filter that will never work is no witness against the listing.
      guard [.tooSlow, .noAnswer].contains(error) else { return listed }
      throw CopyError(
        message: "\(server.base) does not confirm that it has listed all objects: "
          + "\(error.rawValue); run the same command again", isPartial: true)
    }
  }

  private static func listing(_ server: CopyServer, _ partition: CopyPartition) -> ObjectListing {
    var node = NodeReader(
      base: server.base, bearer: server.bearer, transport: server.copy.transport, seconds: .infinity
    )
    node.isInterrupted = server.copy.isInterrupted
    return ObjectListing(node, collection: partition.collection, tenant: partition.tenant)
  }

  /// The body of the request to `/v1/graphql`.
  package static func query(_ partition: CopyPartition) -> String {
    let arguments = partition.tenantArgument + HTTPRequest.matchAllFilter
    return HTTPRequest.graphQLBody(
      "{Aggregate{\(partition.collection)(\(arguments)){meta{count}}}}")
  }

  package static func read(_ response: HTTPResponse, _ partition: CopyPartition) -> Int? {
    let rows = JSONValue(response.body)?["data"]?["Aggregate"]?[partition.collection]
    return rows?.elements.first?["meta"]?["count"]?.integer.map { min(max(0, $0), 1 << 40) }
  }
}
