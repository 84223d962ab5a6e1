import JSON
package import Weaviate

/// Counts the objects that a node holds itself.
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
