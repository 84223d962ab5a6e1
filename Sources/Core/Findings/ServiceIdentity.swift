/// The compose service, container, Weaviate node and API endpoint of one server.
package struct ServiceIdentity: Equatable, Sendable {
  /// The name in the compose file, or the best name known.
  package var service: String
  package var container: String?
  /// The Weaviate node name (CLUSTER_HOSTNAME).
  package var node: String?
  /// The base URL of its API.
  package var endpoint: String?
  /// The sources of this mapping, sorted: `api`, `compose`, `inspect`, `log`.
  package var knownBy: [String] = []

  package init(service: String) {
    self.service = service
  }
}
