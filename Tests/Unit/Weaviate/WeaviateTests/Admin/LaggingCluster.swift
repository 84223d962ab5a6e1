import Findings
import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// A `ReplicatedCollection` behind the API of a `SimulatedCluster`.
final class LaggingCluster: NodeTransport {
  let host: SimulatedCluster
  let requests = Mutex<[HTTPRequest]>([])
  /// The number of requests about objects after which all further ones fail.
  let objectRequestsLeft = Mutex<Int>(.max)
  /// Answers a request in place of the cluster, unless it returns nil.
  let fault = Mutex<@Sendable (HTTPRequest) -> HTTPResponse?> { _ in nil }
  private let state: Mutex<ReplicatedCollection>

  /// The data port of node N is published at this port plus N.
  static let dataPorts: Int = 7100

  /// `variables` are those of each container, and of its service.
  ///
  /// The engine shows an earlier stop of the node `away`, counted from 0.
  init(
    _ collection: ReplicatedCollection, isLoaded: Bool = true, variables: [String: String] = [:],
    away: Int? = nil
  ) {
    state = Mutex(collection)
    let replica = SimulatedCluster.Replica(hasGraphQL: collection.hasGraphQL)
    let nodes = FakeCluster { nodes in
      nodes[2].isLoaded = isLoaded
      for index in nodes.indices {
        nodes[index].version = collection.release.rawValue
        nodes[index].schema = ["Article": collection.factor]
        nodes[index].shards = ["Article": collection.shards(on: index)]
      }
    }
    host = SimulatedCluster(
      [replica, replica, replica], nodes, maxResults: collection.maxResults, variables: variables)
    host.engine.withLock { $0 = { Self.container(for: $0, variables, away: away) } }
  }

  var collection: ReplicatedCollection { state.withLock { $0 } }
  var urls: [String] { requests.withLock { $0.map(\.url) } }

  func change(_ change: (inout ReplicatedCollection) -> Void) {
    var changed: ReplicatedCollection = collection
    change(&changed)
    state.withLock { [changed] in $0 = changed }
  }

  static func container(for words: [String], _ variables: [String: String] = [:], away: Int? = nil)
    -> String?
  {
    guard let number = words.last?.last?.wholeNumberValue else { return nil }
    if words.contains("--all") { return "id\(number)" }
    guard words.first == "container" else { return nil }
    let settings: [String] = variables.map { #""\#($0.key)=\#($0.value)""# }
    let stop = #","FinishedAt":"2026-01-01T10:10:00Z","StartedAt":"2026-01-01T10:20:00Z""#
    return """
      [{"Id":"id\(number)","State":{"Running":true\(away == number - 1 ? stop : "")},
      "Config":{"Env":[\(settings.joined(separator: ","))]},
      "HostConfig":{"PortBindings":{"8080/tcp":[{"HostPort":"\(number)"}]}},
      "NetworkSettings":{"Ports":{"7947/tcp":[{"HostPort":"\(dataPorts + number)"}]}}}]
      """
  }

  func send(_ sent: [HTTPRequest]) -> [HTTPResponse] {
    requests.withLock { $0 += sent }
    return sent.map { request in
      guard let address = WebAddress(request.url) else { return HTTPResponse(status: 0) }
      if let response = fault.withLock({ $0 })(request) { return response }
      if request.url.contains("/objects/") || request.url.contains("/batch/") {
        objectRequestsLeft.withLock { $0 -= 1 }
        if objectRequestsLeft.withLock({ $0 < 0 }) { return HTTPResponse(status: 503) }
      }
      let port = Int(address.port)
      let response: HTTPResponse? = state.withLock { collection in
        port > Self.dataPorts
          ? collection.digests(for: request, path: address.target, on: port - Self.dataPorts - 1)
          : collection.respond(to: request, path: address.target, on: port - 1)
      }
      return response ?? host.response(to: request)
    }
  }

  /// What a report finds; the test fails if it sends a request that could change data.
  func report() -> ClusterSurvey {
    let endpoints: [NodeEndpoint] = (1...3).map { number in
      NodeEndpoint(
        service: "weaviate-\(number)", node: "node\(number)", base: "http://localhost:\(number)")
    }
    var query = NodeQuery(endpoints, transport: self)
    query.indexTestServices = Set(endpoints.map(\.service))
    query.timeout = 600
    query.comparesEqualCounts = true
    requests.withLock { $0 = [] }
    let responses: [SavedResponse] = query.run().responses
    let repairing: [HTTPRequest] = requests.withLock { $0.filter(\.canRepairReplicas) }
    #expect(repairing.isEmpty)
    let expected = endpoints.map { ExpectedNode(service: $0.service, node: $0.node) }
    return ClusterSurvey(ClusterView(expected: expected, responses: responses))
  }

  var reportedDifference: String? {
    report().findings.first { $0.id == "weaviate/api/counts-differ" }?.values["counts"]?.first
  }

  /// `trusted` are nodes, counted from 0.
  func repair(
    _ choice: ConflictChoice? = nil, trusting trusted: [Int] = [], isConfirmed: Bool = true
  ) throws -> ClusterRepair {
    var options = ClusterRepair.Options()
    options.isConfirmed = isConfirmed
    options.answer.choice = choice
    options.answer.trusted = trusted.map { "weaviate-\($0 + 1)" }
    return try ClusterRepair(options, host: host, transport: self)
  }

  /// The user types these answers, and then ends the input.
  func type(_ answers: String...) {
    let remaining = Answers(answers)
    host.user.withLock { $0 = { _ in remaining.next() } }
  }
}

private final class Answers: Sendable {
  private let remaining: Mutex<ArraySlice<String>>

  init(_ answers: [String]) { remaining = Mutex(answers[...]) }

  func next() -> String? { remaining.withLock { $0.popFirst() } }
}

extension ReplicatedCollection {
  /// The third node misses one change of some ids, after all nodes got the ids from 100 to 129.
  func lagging(_ change: Change, _ ids: Range<Int>) -> ReplicatedCollection {
    var collection: ReplicatedCollection = self
    collection.apply(.write, to: 100..<130)
    collection.apply(change, to: ids, without: 2)
    return collection
  }

  /// The third node misses the removal of `extra` from some ids, and takes a later PATCH.
  func missingRemoval(_ ids: Range<Int>) -> ReplicatedCollection {
    var collection: ReplicatedCollection = lagging(.write, 0..<0)
    collection.patch(ids, without: 2) { $0.extra = nil }
    collection.patch(ids) { $0.value += 1000 }
    return collection
  }

  /// All nodes delete some ids, and the third misses that they are written again.
  func rewriting(_ ids: Range<Int>, after delete: Change = .batchDelete, references: [Int] = [])
    -> ReplicatedCollection
  {
    var collection: ReplicatedCollection = self
    collection.apply(delete, to: ids)
    collection.apply(.write, to: ids, without: 2, references: references)
    return collection
  }
}
