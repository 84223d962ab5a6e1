import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// `cluster up` on three nodes of which at most one runs; the third has missed batch deletes.
struct LostQuorumTests {
  private typealias Collection = ReplicatedCollection

  private final class Stack: Sendable {
    let cluster: LaggingCluster
    /// The starts and stops, each with whether the collection was protected at that time.
    let events = Mutex<[String]>([])
    let canElect = Mutex<Bool>(true)
    /// By stopped node, the minute of its end.
    private let ends: Mutex<[Int: Int]>

    init(
      ends: [Int: Int], strategy: String = Collection.timeBased, release: Collection.Release = .v39
    ) {
      let empty = Collection(release: release, strategy: strategy, isAsync: true)
      cluster = LaggingCluster(empty.lagging(.batchDelete, 100..<105))
      self.ends = Mutex(ends)
      cluster.host.engine.withLock { engine in
        engine = { [unowned self, other = engine] words in output(of: words) ?? other(words) }
      }
      cluster.fault.withLock { $0 = { [unowned self] request in failure(of: request) } }
    }

    private func failure(of request: HTTPRequest) -> HTTPResponse? {
      let stopped: [Int] = ends.withLock { Array($0.keys) }
      if stopped.contains(where: { request.url.contains(":\($0)/") }) {
        return HTTPResponse(status: 0)
      }
      guard stopped.count > 1 || !canElect.withLock({ $0 }) else { return nil }
      let needsLeader: Bool =
        request.url.hasSuffix("/ready") || request.url.hasSuffix("/statistics")
        || request.method == .put
      return needsLeader ? HTTPResponse(status: 503) : nil
    }

    private func output(of words: [String]) -> String? {
      if words.contains("config") { return Self.config }
      if words.suffix(3) == ["ps", "--quiet", "app"] { return "app" }
      if let verb = words.first(where: ["start", "stop"].contains) {
        let names: [String] = Array(words.drop { $0 != verb }.dropFirst())
        let isProtected: Bool = cluster.collection.strategy == Collection.manual
        let event = ([verb] + names + (isProtected ? ["protected"] : [])).joined(separator: " ")
        events.withLock { $0.append(event) }
        for name in names { ends.withLock { $0[name.last?.wholeNumberValue ?? 0] = nil } }
        if names.contains("weaviate-3"), canElect.withLock({ $0 }) {
          cluster.change { $0.propagate() }
        }
        return ""
      }
      guard words.first == "container", let number = words.last?.last?.wholeNumberValue,
        let minute = ends.withLock({ $0[number] })
      else { return nil }
      return """
        [{"Id":"id\(number)","State":{"Running":false,"FinishedAt":"2026-01-01T10:\(minute):00Z"},
        "HostConfig":{"PortBindings":{"8080/tcp":[{"HostPort":"\(number)"}]}}}]
        """
    }

    private static var config: String {
      let nodes: [String] = (1...3).map { number in
        let join: String = number == 1 ? "" : #""CLUSTER_JOIN":"weaviate-1:7946","#
        return """
          "weaviate-\(number)":{"image":"a/weaviate:1","ports":[{"target":8080,"published":"\(number)"}],
          "environment":{\(join)"CLUSTER_HOSTNAME":"node\(number)"}}
          """
      }
      let client = #""app":{"image":"app","depends_on":{"weaviate-1":{}}}"#
      return #"{"services":{\#((nodes + [client]).joined(separator: ","))}}"#
    }

    /// Starts the stopped nodes, and returns all events so far.
    func up(isConfirmed: Bool = true) throws -> [String] {
      try cluster.repair(isConfirmed: isConfirmed).upProject(only: ClusterRepair.PartialStart())
      return events.withLock { $0 }
    }
  }

  @Test func `The node that stopped last restores the quorum, and the other starts protected`()
    throws
  {
    let stack = Stack(ends: [2: 30, 3: 10])
    #expect(
      try stack.up() == [
        "stop app", "start weaviate-2", "start app protected", "start weaviate-3 protected",
      ])
    try stack.cluster.repair(.delete).fill()
    #expect(stack.cluster.collection.isCorrect)
    #expect(stack.cluster.collection.strategy == Collection.timeBased)
  }

  @Test func `A node that stopped long before all others starts protected`() throws {
    let events: [String] = try Stack(ends: [1: 30, 2: 30, 3: 10]).up()
    #expect(events.contains("start weaviate-1 weaviate-2"), "\(events)")
    #expect(events.last == "start weaviate-3 protected")
  }

  @Test func `Nodes that stopped together have missed nothing`() throws {
    let stack = Stack(ends: [1: 30, 2: 30, 3: 30])
    #expect(try stack.up() == ["start weaviate-1 weaviate-2 weaviate-3"])
    #expect(stack.cluster.collection.earlierStrategies == [])
  }

  @Test func `No client is stopped for a collection that decides nothing by itself`() throws {
    let stack = Stack(ends: [2: 30, 3: 10], strategy: Collection.manual)
    #expect(try stack.up() == ["start weaviate-2 weaviate-3 protected"])
  }

  @Test func `The node that the others join does not start after them`() throws {
    let events: [String] = try Stack(ends: [1: 10, 2: 30]).up()
    #expect(events == ["stop app", "start weaviate-1 weaviate-2", "start app protected"])
  }

  @Test func `The clients wait until a later command finds the quorum`() throws {
    let stack = Stack(ends: [2: 30, 3: 10])
    stack.canElect.withLock { $0 = false }
    #expect(try stack.up() == ["stop app", "start weaviate-2", "start weaviate-3"])
    stack.canElect.withLock { $0 = true }
    let repair: ClusterRepair = try stack.cluster.repair()
    try repair.rejoin(repair.nodes)
    #expect(stack.events.withLock { $0.last } == "start app protected")
  }

  @Test func `The clients of a server that ignores the strategy wait for the repair`() throws {
    let events: [String] = try Stack(ends: [2: 30, 3: 10], release: .v27).up()
    #expect(!events.contains { $0.hasPrefix("start app") }, "\(events)")
  }

  @Test func `The plan names the remaining risk, and changes nothing`() {
    let stack = Stack(ends: [2: 30, 3: 10])
    #expect(throws: RepairError.self) { try stack.up(isConfirmed: false) }
    #expect(stack.cluster.host.printed.contains("async replication can still undo a delete"))
    #expect(stack.events.withLock { $0 } == [])
    #expect(stack.cluster.host.entries(of: ".") == [])
  }
}
