import WeaviateCopy
import Foundation
import Synchronization
import TestSupport
import Testing

/// When a copy may say that everything is there.
struct CopyComparisonTests {
  private func title(_ node: ObjectNode, _ number: Int) -> String? {
    (node.object(CopyCluster.id(number), in: "Notes")?["properties"] as? [String: String])?["title"]
  }

  @Test(arguments: ["property title", "the vector"])
  func `An object that the target stores otherwise is named`(part: String) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    let target = cluster.target
    target.intercept { request in
      guard request.isCreation else { return nil }
      let isVector = part == "the vector"
      target.put(
        CopyCluster.id(0), in: "Notes",
        ["properties": ["title": isVector ? "note 0" : "x"], "vector": [0.125, isVector ? 1 : 0]])
      return .init(200, text: "{}")
    }
    defer { target.intercept(nil) }
    let report = cluster.run()
    #expect(!report.isComplete && report.names("differs in \(part)"))
  }

  // MARK: Several sources

  /// A second source whose object 0 is newer than the first one's, and older than any copy.
  private func newerSource() throws -> ObjectNode {
    let node = try ObjectNode(time: 2_000)
    node.add("Notes")
    node.put(CopyCluster.id(0), in: "Notes", ["properties": ["title": "newer"], "vector": [1, 1]])
    return node
  }

  @Test(arguments: [true, false])
  func `Of two sources the newest version wins, in any order`(isReversed: Bool) throws {
    let (cluster, newer) = try (CopyCluster(), newerSource())
    cluster.fill("Notes", 2)
    let bases = [cluster.source.base, newer.base]
    #expect(cluster.run { $0.from = isReversed ? bases.reversed() : bases }.isComplete)
    #expect([title(cluster.target, 0), title(cluster.target, 1)] == ["newer", "note 1"])
  }

  @Test func `A version that an earlier copy hides is named, and wins beside its rival`() throws {
    let (cluster, newer) = try (CopyCluster(), newerSource())
    cluster.fill("Notes", 1)
    cluster.run()
    let alone = cluster.run { $0.from = [newer.base] }
    #expect(!alone.isComplete && alone.total.present == 0 && alone.names(CopyCluster.id(0)))
    #expect(cluster.run { $0.from.append(newer.base) }.isComplete)
    #expect(title(cluster.target, 0) == "newer")
  }

  @Test func `What an application wrote wins over all sources`() throws {
    let (cluster, newer) = try (CopyCluster(), newerSource())
    cluster.fill("Notes", 1)
    cluster.target.add("Notes")
    cluster.target.put(CopyCluster.id(0), in: "Notes", ["properties": ["title": "own"]])
    #expect(!cluster.run { $0.from.append(newer.base) }.isComplete)
    #expect(title(cluster.target, 0) == "own")
  }

  @Test(arguments: [1, 2] as [UInt64])
  func `Sources that overlap at random give the last write of each id`(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let cluster = try CopyCluster()
    let nodes = try (1...3).map { try ObjectNode(time: $0 * 1_000) }
    var last: [Int: String] = [:]
    for (index, node) in nodes.enumerated() {
      node.add("Notes")
      for number in 0..<130 where Bool.random(using: &random) {
        last[number] = "from \(index)"
        node.put(CopyCluster.id(number), in: "Notes", ["properties": ["title": "from \(index)"]])
      }
    }
    let bases = nodes.map(\.base).shuffled(using: &random)
    let report = cluster.run { $0.from = bases }
    #expect(report.isComplete && report.total.compared == last.count)
    #expect((0..<130).allSatisfy { title(cluster.target, $0) == last[$0] })
  }

  // MARK: What is not seen

  @Test(arguments: [(1, true), (3, false)])
  func `Shards that the source does not reach are named`(count: Int, isComplete: Bool) throws {
    let cluster = try CopyCluster(version: "1.39.0")
    cluster.fill("Notes", 5, ["shardingConfig": ["actualCount": count]])
    let report = cluster.run()
    #expect(report.isComplete == isComplete && report.names("1 of its 3 shards") != isComplete)
    #expect(cluster.target.count("Notes") == 5)
  }

  /// Lets the target be a cluster of three, of which some nodes run.
  private func run(_ names: [String], of cluster: CopyCluster) {
    let nodes = names.map { #"{"name":"\#($0)","status":"HEALTHY"}"# }.joined(separator: ",")
    let raft = #"{"latestConfiguration":[{"id":"node1"},{"id":"node2"},{"id":"node3"}]}"#
    cluster.target.intercept { request in
      switch request.path {
      case "/v1/nodes": .init(200, text: #"{"nodes":[\#(nodes)]}"#)
      case "/v1/cluster/statistics":
        .init(200, text: #"{"statistics":[{"name":"node1","raft":\#(raft)}]}"#)
      default: nil
      }
    }
  }

  @Test func `With a replica stopped nothing is written until it runs`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.target.add("Notes", ["replicationConfig": ["factor": 3]])
    run(["node1", "node3"], of: cluster)
    #expect(cluster.run().names("start node2"))
    #expect(cluster.writes.isEmpty)
    run(["node1", "node2", "node3"], of: cluster)
    #expect(cluster.run().isComplete)
  }

  @Test func `A stopped node that may hold a replica is named`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1, ["replicationConfig": ["factor": 2]])
    run(["node1", "node3"], of: cluster)
    #expect(cluster.run().names("replicas on node2"))
  }

  // MARK: Limits of servers

  @Test func `A page that is too large for the source is requested in smaller ones`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 45)
    let message = "msg:offset or limit code:400 err:query maximum results exceeded"
    cluster.source.intercept { request in
      (Int(request.query["limit"] ?? "") ?? 0) > 20
        ? .init(422, text: #"{"error":[{"message":"\#(message)"}]}"#) : nil
    }
    let report = cluster.run()
    #expect(report.isComplete && report.total.compared == 45)
  }

  @Test func `The largest integers are sent as numbers that fit`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 0)
    let limit = "9223372036854776000"
    let properties = #"{"a":\#(limit),"b":[-\#(limit),0.\#(limit)],"c":["\"",",\#(limit)"]}"#
    let page = #"{"objects":[{"id":"\#(CopyCluster.id(1))","properties":\#(properties)}]}"#
    cluster.source.intercept { $0.query["after"] == "" ? .init(200, text: page) : nil }
    cluster.run()
    let batch = try #require(cluster.target.requests.first { $0.isCreation })
    #expect(
      batch.body.contains(
        #"{"a":\#(Int64.max),"b":[\#(Int64.min),0.\#(limit)],"c":["\"",",\#(limit)"]}"#))
  }

  @Test(arguments: [("USAGE_LIMIT_EXCEEDED", true), ("SLOW_DOWN", false)])
  func `A usage limit is not waited for`(code: String, isFinal: Bool) throws {
    let cluster = try CopyCluster(version: "1.39.0")
    cluster.fill("Notes", 11)
    let body = #"{"errorCode":"\#(code)","message":"objects count limit of 10 reached"}"#
    cluster.target.intercept { $0.isCreation ? .init(429, text: body) : nil }
    #expect(cluster.run().names("usage limit") == isFinal)
    #expect((cluster.secondsSlept.withLock { $0 } == 0) == isFinal)
  }

  @Test func `Each side gets its own key`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    #expect(cluster.run { ($0.bearer, $0.ownBearers) = ("there", [$0.from[0]: "here"]) }.isComplete)
    #expect(cluster.source.requests.allSatisfy { $0.headers["authorization"] == "Bearer here" })
    #expect(cluster.target.requests.allSatisfy { $0.headers["authorization"] == "Bearer there" })
  }
}
