import Synchronization
import WeaviateCopy

@testable import Weaviate
@testable import WeaviateAdmin

/// A cluster on the ports 1 to 3, with its engine, and the source of a copy on the ports 11 to 13.
final class ReplicaNetwork: NodeTransport {
  typealias Override = @Sendable (HTTPRequest) -> HTTPResponse?

  let host = SimulatedCluster([.init(), .init(), .init()])
  private let clusters: Mutex<[StoredReplicas]>
  private let override: Override

  init(
    _ target: StoredReplicas, source: StoredReplicas = StoredReplicas(),
    override: @escaping Override = { _ in nil }
  ) {
    clusters = Mutex([target, source])
    self.override = override
    host.engine.withLock { $0 = { LaggingCluster.container(for: $0) } }
  }

  var target: StoredReplicas { clusters.withLock { $0[0] } }
  var source: StoredReplicas { clusters.withLock { $0[1] } }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    requests.map { request in
      guard let address = WebAddress(request.url) else { return HTTPResponse(status: 0) }
      let port = Int(address.port) % LaggingCluster.dataPorts
      let response: HTTPResponse? =
        override(request)
        ?? clusters.withLock { clusters in
          clusters[port / 10].respond(to: request, target: address.target, on: port % 10 - 1)
        }
      return response ?? (port < 10 ? host.response(to: request) : HTTPResponse(status: 404))
    }
  }

  /// A copy from the first node of the source to some nodes of the cluster, counted from 1.
  func copy(to nodes: [Int] = [1]) -> ClusterCopy {
    ClusterCopy(
      from: ["http://localhost:11"], to: nodes.map { "http://localhost:\($0)" }, transport: self,
      sleep: { _ in })
  }

  func repair(trusting trusted: [Int] = [], isConfirmed: Bool = true) throws -> ClusterRepair {
    var options = ClusterRepair.Options()
    options.isConfirmed = isConfirmed
    options.answer.trusted = trusted.map { "weaviate-\($0 + 1)" }
    return try ClusterRepair(options, host: host, transport: self)
  }

  func verify() throws -> ClusterVerdict { try repair().verify(orphans: false, lost: []) }

  /// What a report says about the agreement of the replicas.
  func reportedDifference() -> String? {
    let endpoints: [NodeEndpoint] = (1...3).map { number in
      NodeEndpoint(
        service: "weaviate-\(number)", node: "node\(number)", base: "http://localhost:\(number)")
    }
    var query = NodeQuery(endpoints, transport: self)
    query.timeout = 600
    query.comparesEqualCounts = true
    let expected = endpoints.map { ExpectedNode(service: $0.service, node: $0.node) }
    let view = ClusterView(expected: expected, responses: query.run().responses)
    guard let comparison = view.comparison(of: "Article") else { return "not compared" }
    return comparison.differs ? comparison.phrase : nil
  }
}
