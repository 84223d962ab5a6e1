@testable import WeaviateCopy
import JSON
import Weaviate
import Foundation
import Synchronization
import TestSupport
import Testing

/// What a copy finds out about the target: its settings, its replicas, and whether it is the source.
struct CopyTargetTests {
  private func compare(_ source: String, _ target: String, nodes: Int = 3) throws
    -> SettingsComparison
  {
    let sides = try [source, target].map { text in
      try #require(
        JSONValue(Array(#"{"class":"A",\#(text)}"#.utf8)).flatMap(CollectionSettings.init))
    }
    return SettingsComparison(sides[0], sides[1], targetNodes: nodes, skipsAbsentParts: false)
  }

  @Test(arguments: [
    (#""objectTtlConfig":{"enabled":true}"#, #""x":0"#, "objectTtlConfig is on"),
    (#""x":0"#, #""objectTtlConfig":{"enabled":true}"#, "objectTtlConfig is off"),
    (#""i":{"rq":{"enabled":true,"bits":8}}"#, #""i":{}"#, "i.rq is on"),
    (#""i":{"bm25":{"b":0.5}}"#, #""i":{"bm25":{"b":0.75}}"#, "i.bm25.b is 0.5"),
    (#""i":{"a":false}"#, #""i":{"a":false,"rq":{"enabled":true}}"#, "i.rq is off"),
    (#""replicationConfig":{"factor":3}"#, #""x":0"#, "the replication factor is 3"),
  ])
  func `Any setting that differs is named`(source: String, target: String, line: String) throws {
    #expect(try compare(source, target).differences.map { $0.hasPrefix(line) } == [true])
  }

  @Test(arguments: [
    (#""i":{"rq":{"enabled":false,"bits":8},"skip":false,"ef":1}"#, #""i":{"ef":1}"#),
    (#""i":{"ef":1}"#, #""i":{"rq":{"enabled":false,"bits":8},"other":"a","ef":1}"#),
    (#""i":{"usingBlockMaxWAND":true}"#, #""i":{}"#),
    (#""replicationConfig":{"factor":1}"#, #""replicationConfig":{"factor":3}"#),
    (#""replicationConfig":{"factor":5}"#, #""replicationConfig":{"factor":3}"#),
  ])
  func `Defaults of another version and placement are no difference`(source: String, target: String)
    throws
  {
    #expect(try compare(source, target).differences == [])
  }

  @Test func `The texts of a module are not shown`() throws {
    let sides = ["u:swordfish@a", "b"].map { #""moduleConfig":{"m":{"baseURL":"\#($0)"}}"# }
    let lines = try compare(sides[0], sides[1]).differences
    #expect(lines.count == 1 && !lines.joined().contains("swordfish"))
  }

  @Test(
    arguments: [("ttl-dropped-by-older-target", 1), ("no-vector-to-1.27", 0)])
  func `Of the schemas of two real versions only a dropped setting differs`(
    name: String, count: Int
  )
    throws
  {
    let file = Repository.recorded.appending(
      path: "repair-transcripts/copy/\(name).json")
    let exchanges = JSONValue(try Data(contentsOf: file))?["exchanges"]?.elements ?? []
    let sides = try ["source", "target"].map { side in
      let last = exchanges.last {
        $0["to"]?.string == side && $0["request"]?.string == "GET /v1/schema"
      }
      return try #require(
        CollectionSettings.all(Array((last?["answer"]?.string ?? "").utf8))?.first?.value)
    }
    let found = SettingsComparison(sides[0], sides[1], targetNodes: 1, skipsAbsentParts: false)
    #expect(found.differences.count == count, "\(found)")
  }

  @Test(arguments: [("2020-01-01T00:00:00Z", true), ("hello", false)])
  func `A nested property whose type would be guessed wrongly stops the writes`(
    value: String, isRefused: Bool
  ) throws {
    func settings(_ types: [String: String]) -> ObjectNode.Fields {
      let nested = types.map { ["name": $0.key, "dataType": [$0.value]] as ObjectNode.Fields }
      return ["properties": [["name": "o", "dataType": ["object"], "nestedProperties": nested]]]
    }
    let cluster = try CopyCluster()
    cluster.source.add("Notes", settings(["n": "number", "a": "text"]))
    cluster.source.put(CopyCluster.id(1), in: "Notes", ["properties": ["o": ["a": value]]])
    cluster.target.add("Notes", settings(["n": "int"]))
    let report = cluster.run()
    #expect(report.names("o.n is number on the source and int"))
    #expect(
      report.names("o.a (text, not date)") == isRefused && cluster.writes.isEmpty == isRefused)
  }

  @Test func `A target with too few nodes is told to make the collection with a lower factor`()
    throws
  {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1, ["replicationConfig": ["factor": 3]])
    #expect(cluster.run().names("same settings and factor 1"))
    cluster.target.add("Notes")
    let report = cluster.run()
    #expect(report.isComplete && report.names("factor is 3 on the source and 1"))
  }

  @Test(arguments: [true, false])
  func `A replica that lacks an object is repaired, or named`(isRepaired: Bool) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1, ["replicationConfig": ["factor": 2]])
    let nodes = [("a", "s"), ("b", "s"), ("c", "")].map { name, shard in
      let shards = shard.isEmpty ? "" : #"{"name":"\#(shard)","class":"Notes"}"#
      return #"{"name":"\#(name)","status":"HEALTHY","shards":[\#(shards)]}"#
    }
    let isBehind = Mutex(true)
    cluster.target.intercept { request in
      if request.path.hasPrefix("/v1/nodes") {
        return .init(200, text: #"{"nodes":[\#(nodes.joined(separator: ","))]}"#)
      }
      if request.path == "/v1/batch/objects", isRepaired {
        isBehind.withLock { $0 = false }
      }
      return request.query["node_name"] == "b" && isBehind.withLock { $0 } ? .init(404) : nil
    }
    let report = cluster.run()
    #expect(report.isComplete == isRepaired && report.names("replica on b lacks 1") != isRepaired)
    #expect(!cluster.target.requests.contains { $0.query["node_name"] == "c" })
  }

  @Test(arguments: [("10.0.0.2:8300", true), ("10.0.0.3:8300", false)])
  func `A cluster that is compared with itself is no success`(address: String, isSame: Bool) throws
  {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.run()
    for (node, address) in [(cluster.source, "10.0.0.2:8300"), (cluster.target, address)] {
      let text =
        #"{"statistics":[{"name":"node1","leaderId":"node1","leaderAddress":"\#(address)"}]}"#
      node.intercept { $0.path == "/v1/cluster/statistics" ? .init(200, text: text) : nil }
    }
    let report = cluster.run()
    #expect(report.isComplete != isSame && report.names("one cluster") == isSame)
  }
}
