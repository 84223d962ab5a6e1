import Findings
@testable import Weaviate
import Testing

/// What the schema adds to errors.
struct CollectionNeedsTests {
  private static func view(_ request: SavedResponse.APIRequest, _ body: String) -> ClusterView {
    let response = SavedResponse(
      service: "w", request: request, status: 200, body: Array(body.utf8), source: "api")
    return ClusterView(expected: [], responses: [response])
  }

  private static func ids(url: String, error: String) -> Set<String> {
    let vectorizer = #"{"text2vec-openai":{"baseURL":"\#(url)"}}"#
    let schema = #"{"classes":[{"class":"A","vectorConfig":{"v":{"vectorizer":\#(vectorizer)}}}]}"#
    let line = Finding(id: "weaviate/request/\(error)", kind: .log, severity: .warning, title: "")
    let needs = CollectionNeeds(view(.schema, schema), logged: FindingSet([line]))
    return Set((needs?.findings ?? []).map { String($0.id.dropFirst("weaviate/api/".count)) })
  }

  @Test(arguments: [
    ("http://llm:8000/v1", ["module-endpoint", "base-url-has-path"]),
    ("http://localhost:8000", ["module-endpoint", "module-on-localhost"]),
    ("http://llm:8000", ["module-endpoint"]),
  ])
  func aProviderErrorShowsTheEndpoint(url: String, expected: [String]) {
    #expect(Self.ids(url: url, error: "provider-path-unknown") == Set(expected))
  }

  @Test func anotherErrorShowsNoEndpoint() {
    #expect(Self.ids(url: "http://llm:8000/v1", error: "query-maximum").isEmpty)
  }
}
