import Findings
import JSON
import Testing

@testable import Weaviate

/// What a report finds in the sample of properties and vectors.
struct ReportedSampleTests {
  private func filled(factor: Int = 3, version: String = "1.32.5", count: Int = 12)
    -> StoredReplicas
  {
    var replicas = StoredReplicas(version: version, factor: factor, hasNamedVectors: true)
    for number in 0..<count { replicas.write(replicas.content(number), to: CopyCluster.id(number)) }
    return replicas
  }

  private func responses(of network: ReplicaNetwork, isReport: Bool = true) -> [SavedResponse] {
    let endpoints: [NodeEndpoint] = (1...3).map { number in
      NodeEndpoint(
        service: "node\(number)", node: "node\(number)", base: "http://localhost:\(number)")
    }
    var query = NodeQuery(endpoints, transport: network)
    query.timeout = 600
    query.comparesEqualCounts = isReport
    return query.run().responses
  }

  private func differences(in responses: [SavedResponse]) -> [String] {
    ClusterFindings.all(of: ClusterView(expected: [], responses: responses))
      .filter { $0.id == "weaviate/api/content-differs" }.flatMap { $0.values["sample"] ?? [] }
  }

  @Test(arguments: StoredReplicas.versions, [2, 3])
  func `Equal replicas pass the sample, and no request changes one`(version: String, factor: Int) {
    let network = ReplicaNetwork(filled(factor: factor, version: version))
    let saved: [SavedResponse] = responses(of: network)
    #expect(differences(in: saved) == [])
    #expect(ClusterView(expected: [], responses: saved).comparison(of: "Article")?.sampled == 12)
    #expect(network.target.harmfulRequests == [] && network.target.misdirectedReads == 0)
  }

  @Test(arguments: ["vectors", "properties"], [2, 3])
  func `A replica with a part of an object under the same time is a fault`(
    part: String, factor: Int
  ) {
    var replicas: StoredReplicas = filled(factor: factor)
    let id: String = CopyCluster.id(4)
    replicas.replicas[replicas.holders(of: id)[1]][id]?.content?[part] = .object([:])
    let network = ReplicaNetwork(replicas)
    #expect(
      differences(in: responses(of: network))
        == ["1 of 12 sampled objects of Article has different properties or vectors"])
    #expect(network.target.replicas == replicas.replicas)
  }

  @Test func `The sample of a large collection has its latest write`() {
    var replicas: StoredReplicas = filled(count: 300)
    replicas.eraseVectors(of: CopyCluster.id(299), on: 2)
    let found: [String] = differences(in: responses(of: ReplicaNetwork(replicas)))
    #expect(found.first?.hasPrefix("1 of 100 sampled objects") == true)
  }

  @Test func `An older version is lag, and is counted once`() {
    var replicas: StoredReplicas = filled()
    var content: [String: JSONValue] = replicas.content(0)
    content["properties"] = .object(["title": .string("text 0"), "tag": .string("new")])
    replicas.write(content, to: CopyCluster.id(0), without: 2)
    let saved: [SavedResponse] = responses(of: ReplicaNetwork(replicas))
    #expect(differences(in: saved) == [])
    #expect(
      ClusterView(expected: [], responses: saved).comparison(of: "Article")?.outdatedCopies == 1)
  }

  @Test func `A node that refuses single reads leaves the sample empty`() {
    let network = ReplicaNetwork(filled()) { request in
      request.url.contains(":3/v1/objects/") ? HTTPResponse(status: 500) : nil
    }
    let saved: [SavedResponse] = responses(of: network)
    #expect(ClusterView(expected: [], responses: saved).comparison(of: "Article")?.sampled == 0)
    #expect(differences(in: saved) == [])
  }

  @Test func `The saved result has no content of an object`() {
    var replicas: StoredReplicas = filled()
    replicas.eraseVectors(of: CopyCluster.id(0), on: 2)
    let saved: [SavedResponse] = responses(of: ReplicaNetwork(replicas))
    #expect(!saved.contains { String(decoding: $0.body, as: UTF8.self).contains("text 0") })
  }
}
