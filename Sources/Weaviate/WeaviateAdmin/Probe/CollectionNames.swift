import JSON
package import Weaviate

/// Lists the collections, so that the user can choose one.
package enum CollectionNames {
  /// The names from the first node that responds, sorted.
  package static func fetch(
    _ endpoints: [NodeEndpoint], _ transport: any NodeTransport, bearer: String?
  ) -> [String] {
    for key in bearer == nil ? [nil] : [bearer, nil] {
      let responses = transport.send(
        endpoints.map { endpoint in
          HTTPRequest(
            .get, "\(endpoint.base)/v1/schema", headers: ["consistency: false"], bearer: key,
            timeout: 5)
        })
      if let response = responses.first(where: { $0.status == 200 }) {
        let classes = JSONValue(response.body)?["classes"]?.elements ?? []
        return classes.compactMap { $0["class"]?.string }.sorted()
      }
      // The request is repeated only if the server refuses any key.
      guard responses.contains(where: \.refusesAnyKey) else { return [] }
    }
    return []
  }
}
