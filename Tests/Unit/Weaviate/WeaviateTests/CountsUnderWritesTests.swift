import Findings
import Synchronization
import Testing

@testable import Weaviate

/// Nodes a, b and c with one replicated collection; each count takes a node's next number.
private final class CountingNodes: NodeTransport {
  private let counts: Mutex<[String: [Int]]>
  /// How many objects each node lists.
  private let listed: [String: Int]
  let timedOut = Mutex(0)

  /// A node without numbers is ready, and lets every other request time out.
  init(_ numbers: [[Int]], listed: [String: Int] = [:]) {
    self.listed = listed
    counts = Mutex(Dictionary(uniqueKeysWithValues: zip(["a", "b", "c"], numbers)))
  }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] { requests.map(respond) }

  private func respond(_ request: HTTPRequest) -> HTTPResponse {
    let node = WebAddress(request.url)?.authority ?? ""
    if request.url.hasSuffix("ready") { return HTTPResponse(status: 200) }
    guard let count = counts.withLock({ $0[node]?.first }) else {
      timedOut.withLock { $0 += 1 }
      return HTTPResponse(status: 0, failure: .timedOut)
    }
    if request.url.contains("/objects"), listed.isEmpty { return HTTPResponse(status: 404) }
    var body = #"{"version":"1.32.5","classes":[{"class":"A","replicationConfig":{"factor":3}}]}"#
    if request.url.hasSuffix("&after=") {
      let objects = (0...9).suffix(listed[node] ?? 0).map { #"{"id":"\#($0)"}"# }
      body = #"{"objects":[\#(objects.joined(separator: ","))]}"#
    } else if request.body != nil {
      counts.withLock { if $0[node]?.count != 1 { $0[node]?.removeFirst() } }
      body = #"{"data":{"Aggregate":{"A":[{"meta":{"count":\#(count)}}]}}}"#
    }
    return HTTPResponse(status: 200, body: Array(body.utf8))
  }

  func collection(keepsRecounts: Bool = true) -> Placement.Collection? {
    Placement(cluster(keepsRecounts: keepsRecounts)).collections.first
  }

  /// The cluster after the responses were saved and read again.
  func cluster(keepsRecounts: Bool = true) -> ClusterView {
    let nodes = ["a", "b", "c"].map { NodeEndpoint(service: $0, node: $0, base: "http://\($0)") }
    let files = NodeQuery(nodes, transport: self).run().responses
      .filter { keepsRecounts || !$0.request.name.hasPrefix("recount") }
      .map { (path: "api/\($0.service)/\($0.request.name).json", bytes: $0.body) }
    return ClusterView(expected: [], responses: SavedResponse.read(files).responses)
  }
}

struct CountsUnderWritesTests {
  @Test(arguments: [
    ([[100, 300], [200, 400], [100, 300]], false), ([[90, 50], [80, 40], [90, 40]], false),
    ([[1090], [1091], [1090]], true), ([[100, 110], [50, 60], [100, 111]], true),
  ])
  func `A second count tells writes from a difference`(numbers: [[Int]], differs: Bool) {
    #expect(CountingNodes(numbers).collection()?.countsDiffer == differs)
  }

  @Test(arguments: [([1090, 1091, 1090], false), ([42, 42, 30], true), ([1, 0, 1], true)])
  func `A single reading proves only a large difference`(numbers: [Int], differs: Bool) {
    #expect(
      CountingNodes(numbers.map { [$0] }).collection(keepsRecounts: false)?.countsDiffer == differs)
  }

  @Test func `A node that hangs costs one round, and the others are still counted`() {
    let nodes = CountingNodes([[5], [], [5]])
    #expect(nodes.collection()?.counts == ["a": 5, "c": 5])
    #expect(nodes.timedOut.withLock { $0 } == 4)
  }

  @Test(arguments: [(5, "counts-equal"), (8, "counts-differ")])
  func `The listings tell a wrong count from missing objects`(listed: Int, id: String) {
    let cluster = CountingNodes([[5], [5], [8]], listed: ["a": 5, "b": 5, "c": listed]).cluster()
    #expect(CountChecks.findings(cluster, Placement(cluster)).first?.id == "weaviate/api/\(id)")
  }
}
