import JSON
package import Weaviate

/// The names of the collections, for somebody who has to choose one.
package enum CollectionNames {
  /// What the first node that answers knows, sorted; nothing else is asked.
  package static func ask(
    _ endpoints: [NodeEndpoint], _ transport: any NodeTransport, bearer: String?
  ) -> [String] {
    for key in bearer == nil ? [nil] : [bearer, nil] {
      let replies = transport.send(
        endpoints.map { endpoint in
          HTTPRequest(
            .get, "\(endpoint.base)/v1/schema", headers: ["consistency: false"], bearer: key,
            timeout: 5)
        })
      if let answer = replies.first(where: { $0.status == 200 }) {
        let classes = JSONValue(answer.body)?["classes"]?.elements ?? []
        return classes.compactMap { $0["class"]?.string }.sorted()
      }
      // Only a server that takes no key at all is worth a second question.
      guard replies.contains(where: \.refusesAnyKey) else { return [] }
    }
    return []
  }
}
