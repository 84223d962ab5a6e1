import JSON
import Weaviate

/// Counts the objects that a node holds itself.
///
/// The filter matters: from 1.37 on a count without one asks all replicas, so that an empty one
/// hides behind the others.
enum OwnCount {
  /// The count through one server; nil where it cannot be told (GraphQL can be switched off).
  static func ask(_ server: CopyServer, _ place: CopyPlace) throws(CopyStop) -> Int? {
    read(try server.send(.post, "/v1/graphql", query(place)), place)
  }

  /// The body of the request to `/v1/graphql`.
  static func query(_ place: CopyPlace) -> String {
    let tenant = place.tenant.map { #"tenant:\"\#($0)\","# } ?? ""
    let filter = #"where:{path:[\"id\"],operator:Like,valueText:\"*\"}"#
    return #"{"query":"{Aggregate{\#(place.collection)(\#(tenant)\#(filter)){meta{count}}}}"}"#
  }

  static func read(_ reply: HTTPReply, _ place: CopyPlace) -> Int? {
    let rows = JSONValue(reply.body)?["data"]?["Aggregate"]?[place.collection]
    return rows?.elements.first?["meta"]?["count"]?.integer
  }
}
