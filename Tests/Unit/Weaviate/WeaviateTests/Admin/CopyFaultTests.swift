import WeaviateCopy
import Foundation
import Synchronization
import TestSupport
import Testing

/// A copy among servers that fail.
struct CopyFaultTests {
  /// Counts calls.
  private final class Counter: Sendable {
    private let count = Mutex(0)
    func next() -> Int {
      count.withLock {
        $0 += 1
        return $0
      }
    }
  }

  private static func isBatch(_ request: ReplayServer.Request) -> Bool {
    request.path == "/v1/batch/objects"
  }

  /// The response to a write of which every object failed.
  private static func failure(_ request: ReplayServer.Request, _ message: String)
    -> ReplayServer.Answer
  {
    guard isBatch(request) else {
      return .init(500, text: #"{"error":[{"message":"\#(message)"}]}"#)
    }
    let result = #"{"status":"FAILED","errors":{"error":[{"message":"\#(message)"}]}}"#
    let count = request.body.components(separatedBy: #""class":"#).count - 1
    let items = Array(repeating: #"{"result":\#(result)}"#, count: count)
    return .init(200, text: "[\(items.joined(separator: ","))]")
  }

  @Test func `A single object that fails is named, and the others arrive`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 40)
    cluster.source.put(CopyCluster.id(20), in: "Notes", ["vector": [1, 2, 3]])
    let report = cluster.run()
    #expect(!report.isComplete)
    #expect(report.total.failed == 1)
    #expect(report.total.samples.first?.hasPrefix(CopyCluster.id(20)) == true)
    #expect(cluster.target.count("Notes") == 39)
  }

  @Test func `An object that spoils its whole batch is found`() throws {
    let cluster = try CopyCluster()
    cluster.fillOlder("Notes", 40)
    cluster.fill("Notes", 40)
    cluster.target.intercept { request in
      Self.isBatch(request) && request.body.contains("note 13\"")
        ? .init(422, text: #"{"error":[{"message":"parsing objects body"}]}"#) : nil
    }
    let report = cluster.run()
    #expect(report.total.failed == 1 && report.total.replaced == 39)
  }

  @Test(arguments: [true, false])
  func `A replica that is away for a moment is waited for`(replaces: Bool) throws {
    let cluster = try CopyCluster()
    if replaces { cluster.fillOlder("Notes", 10) }
    cluster.fill("Notes", 10)
    let counter = Counter()
    cluster.target.intercept { request in
      guard Self.isBatch(request) || request.isCreation, counter.next() == 1 else { return nil }
      return Self.failure(request, "cannot achieve consistency level ALL")
    }
    #expect(cluster.run().isComplete)
    #expect(cluster.secondsSlept.withLock { $0 } > 0)
  }

  @Test func `An object that fails for ever holds up no other`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 40, ["properties": [["name": "year", "dataType": ["int"]]]])
    // The server's message repeat the value, which sounds like an outage.
    cluster.source.put(
      CopyCluster.id(20), in: "Notes", ["properties": ["year": "connection refused"]])
    let report = cluster.run()
    #expect(report.stopped == nil)
    #expect(report.total.failed == 1)
    #expect(cluster.target.count("Notes") == 39)
  }

  @Test(arguments: [503, 0])
  func `A server that comes back is gone on with`(status: Int) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 300)
    let counter = Counter()
    cluster.target.intercept { _ in
      (20...26).contains(counter.next())
        ? .init(status, ending: status == 0 ? .reset : .whole) : nil
    }
    let report = cluster.run()
    #expect(report.isComplete, "\(report)")
    #expect(cluster.target.count("Notes") == 300)
  }

  @Test(arguments: [true, false])
  func `A write whose response was lost counts as copied`(replaces: Bool) throws {
    let cluster = try CopyCluster()
    if replaces { cluster.fillOlder("Notes", 1) }
    cluster.fill("Notes", 1)
    let (target, counter) = (cluster.target, Counter())
    target.intercept { request in
      guard Self.isBatch(request) || request.isCreation, counter.next() == 1 else { return nil }
      target.put(
        CopyCluster.id(0), in: "Notes", ["properties": ["title": "note 0"], "vector": [0.125, 0]])
      return .init(200, Array("[{}".utf8), ending: .half)
    }
    #expect(cluster.run().total.copied == 1)
  }

  @Test(arguments: [true, false])
  func `A server that stays away ends the copy, and the next one goes on`(isTarget: Bool) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 300)
    let node = isTarget ? cluster.target : cluster.source
    node.intercept { request in
      let isLate = request.query["after"].map { $0 > CopyCluster.id(100) } ?? false
      return isLate ? .init(0, ending: .reset) : nil
    }
    let report = cluster.run()
    #expect(report.stopped?.contains(node.base) == true)
    node.intercept(nil)
    let next = cluster.run()
    #expect(next.isComplete, "\(next)")
    #expect(next.total.present == report.total.copied)
    #expect(cluster.target.count("Notes") == 300)
  }

  @Test func `A server that lost the collection gets no objects`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 10)
    cluster.target.intercept { request in
      if request.isCreation { return .init(503) }
      return request.path == "/v1/schema/Notes" ? .init(404) : nil
    }
    #expect(cluster.run().stopped?.contains("lost Notes") == true)
    #expect(cluster.target.count("Notes") == 0)
  }

  @Test func `A collection that cannot be read keeps no other from being copied`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 3)
    cluster.fill("Rooms", 3)
    cluster.source.intercept { request in
      request.query["class"] == "Notes"
        ? .init(500, text: #"{"error":[{"message":"resolve node name"}]}"#) : nil
    }
    let report = cluster.run()
    #expect(report.stopped == nil)
    #expect(!report.isComplete)
    #expect(cluster.target.count("Rooms") == 3)
  }

  @Test func `A server that refuses everything is not queried for ever`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1500)
    cluster.target.intercept { request in
      request.isCreation ? Self.failure(request, "store is read-only") : nil
    }
    let report = cluster.run()
    #expect(report.total.failed == 1000)
    #expect(report.collections.first?.failure?.contains("read-only") == true)
  }

  @Test func `A node that holds fewer objects than the source is named`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 5)
    let replica = try ObjectNode()
    let report = cluster.run { $0.to.append(replica.base) }
    #expect(!report.isComplete)
    #expect(report.collections.first?.lagging.map(\.server) == [replica.base])
  }

  @Test func `An object that the target refused makes no replica lag`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.target.intercept { $0.isCreation ? Self.failure($0, "store is read-only") : nil }
    let report = cluster.run()
    #expect(!report.isComplete && report.collections.first?.lagging == [])
  }

  @Test func `A key that may not count still copies`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    cluster.source.intercept { $0.path == "/v1/graphql" ? .init(403) : nil }
    #expect(cluster.run().isComplete && cluster.target.count("Notes") == 2)
  }

  @Test(arguments: [true, false])
  func `An id that only the filter lists is missed unless it was deleted`(isStored: Bool) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.source.intercept { request in
      if request.path == "/v1/objects" { return .init(200, text: #"{"objects":[]}"#) }
      return request.path.hasPrefix("/v1/objects/") && !isStored ? .init(404) : nil
    }
    #expect(cluster.run().isComplete == !isStored)
  }

  @Test func `A list that stands still ends`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    let page = #"{"objects":[{"id":"\#(CopyCluster.id(1))","lastUpdateTimeUnix":5}]}"#
    cluster.source.intercept { $0.path == "/v1/objects" ? .init(200, text: page) : nil }
    #expect(cluster.run().collections.first?.failure?.contains("out of order") == true)
  }

  @Test(arguments: [401, 403])
  func `A refused key is reported with what to do`(status: Int) throws {
    let cluster = try CopyCluster()
    cluster.target.intercept { _ in .init(status, text: #"{"error":[{"message":"no"}]}"#) }
    #expect(cluster.run().stopped?.contains("--key-file") == true)
  }

  @Test func `A key is left away where none is taken`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    let message = "no authentication scheme is configured"
    cluster.source.intercept { request in
      request.headers["authorization"] == nil
        ? nil : .init(401, text: #"{"error":[{"message":"\#(message)"}]}"#)
    }
    let report = cluster.run { $0.bearer = "key" }
    #expect(report.isComplete)
    #expect(cluster.target.requests.allSatisfy { $0.headers["authorization"] == "Bearer key" })
  }
}
