import Basics
import JSON
import Weaviate

extension ProbeRecord {
  private static let maxResponseBytes = 1 << 20

  /// The placeholder for the one node that holds the record, where that is not known.
  static let unknownHolder = "the node of its shard"

  /// The request that writes it; the class is in the body (`/v1/objects/{class}` gives 405).
  ///
  /// No vector is sent: the first one would settle the dimensions of an empty collection.
  func write(through base: String, _ settings: ProbeSettings) -> HTTPRequest {
    var members: [(key: String, value: JSONOutput)] = [
      ("class", .string(collection)), ("id", .string(id)),
      ("properties", .object(property.map { [($0, .string(Self.marker))] } ?? [])),
    ]
    if let tenant { members.append(("tenant", .string(tenant))) }
    return HTTPRequest(
      .post, "\(base)/v1/objects?consistency_level=\(settings.level.rawValue)",
      bearer: settings.bearer, body: JSONOutput.object(members).line,
      timeout: settings.timeout, maxResponseBytes: Self.maxResponseBytes)
  }

  /// The request for the copy that one node holds.
  func read(from node: String, through base: String, _ settings: ProbeSettings) -> HTTPRequest {
    let query =
      node == Self.unknownHolder ? "consistency_level=ONE" : "node_name=\(node.percentEncoded)"
    return HTTPRequest(
      .get, path(base, query), bearer: settings.bearer,
      timeout: settings.timeout, maxResponseBytes: Self.maxResponseBytes)
  }

  /// The request that deletes it on every replica that can be reached.
  func delete(through base: String, _ settings: ProbeSettings) -> HTTPRequest {
    HTTPRequest(
      .delete, path(base, "consistency_level=ALL"), bearer: settings.bearer,
      timeout: settings.timeout, maxResponseBytes: Self.maxResponseBytes)
  }

  private func path(_ base: String, _ query: String) -> String {
    let tenantField = tenant.map { "&tenant=\($0.percentEncoded)" } ?? ""
    return "\(base)/v1/objects/\(collection)/\(id)?\(query)\(tenantField)"
  }
}
