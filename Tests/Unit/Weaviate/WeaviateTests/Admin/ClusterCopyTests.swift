import WeaviateCopy
import Foundation
import TestSupport
import Testing

/// What a copy brings, and what it leaves alone.
struct ClusterCopyTests {
  @Test(arguments: ["1.24.26", "1.27.27", "1.32.5", "1.39.0"])
  func `Everything arrives, whatever the version`(version: String) throws {
    let cluster = try CopyCluster(version: version)
    cluster.fill("Notes", 120)
    let report = cluster.run()
    #expect(report.isComplete, "\(report)")
    #expect(report.total.copied == 120)
    #expect(cluster.target.count("Notes") == 120)
  }

  @Test func `An object keeps its id, properties and vectors`() throws {
    let cluster = try CopyCluster()
    let vector = ["vectorIndexType": "flat"]
    cluster.source.add("Rooms", ["vectorConfig": ["photo": vector, "plan": vector]])
    cluster.source.put(
      CopyCluster.id(7), in: "Rooms",
      [
        "properties": ["title": "a \"quoted\" {title}, é", "sizes": [1, 2.5]],
        "vectors": ["photo": [0.1, 0.33333334], "plan": [[1, 2], [3, 4]]],
      ])
    cluster.run()
    let copy = try #require(cluster.target.object(CopyCluster.id(7), in: "Rooms"))
    let original = try #require(cluster.source.object(CopyCluster.id(7), in: "Rooms"))
    for member in ["properties", "vectors"] {
      #expect(copy[member] as? NSDictionary == original[member] as? NSDictionary)
    }
  }

  @Test func `Settings come along, but not those that a server refuses`() throws {
    let cluster = try CopyCluster()
    let sharding: ObjectNode.Fields = ["desiredCount": 3]
    cluster.fill("Notes", 1, ["shardingConfig": sharding, "vectorIndexType": "flat"])
    let tenants: ObjectNode.Fields = ["enabled": true]
    cluster.fill("Letters", 0, ["shardingConfig": sharding, "multiTenancyConfig": tenants])
    #expect(cluster.run().isComplete)
    let copy = cluster.target.settings("Notes")
    #expect(copy?["shardingConfig"] as? NSDictionary == ["desiredCount": 3])
    #expect(copy?["vectorIndexType"] as? String == "flat")
    #expect(cluster.target.settings("Letters")?["shardingConfig"] == nil)
  }

  @Test func `What the cluster has with a newer time stays`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 3)
    cluster.target.add("Notes")
    cluster.target.put(CopyCluster.id(1), in: "Notes", ["properties": ["title": "changed since"]])
    let report = cluster.run()
    #expect(report.total.copied == 2 && report.total.kept == 1 && report.total.different == 1)
    #expect(!report.isComplete)
    let kept = cluster.target.object(CopyCluster.id(1), in: "Notes")?["properties"] as? NSDictionary
    #expect(kept == ["title": "changed since"])
  }

  @Test func `What the cluster has with an older time is replaced`() throws {
    let cluster = try CopyCluster()
    cluster.target.add("Notes")
    let old = try ObjectNode(time: 1)
    old.add("Notes")
    old.put(CopyCluster.id(1), in: "Notes", ["properties": ["title": "old"]])
    cluster.fill("Notes", 3)
    // The roles are turned around: `old` is the cluster, and behind the source.
    let report = cluster.run { $0.to = [old.base] }
    #expect(report.total.copied == 3)
    let text = old.object(CopyCluster.id(1), in: "Notes")?["properties"] as? NSDictionary
    #expect(text == ["title": "note 1"])
  }

  @Test func `A second run finds everything there and writes nothing`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 60)
    cluster.run()
    let before = cluster.writes.count
    let report = cluster.run()
    #expect(report.isComplete && report.total.present == 60)
    #expect(cluster.writes.count == before)
  }

  @Test func `Nothing is ever deleted`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 5)
    cluster.target.add("Notes")
    cluster.target.put(CopyCluster.id(900), in: "Notes", [:])
    cluster.run()
    #expect(cluster.target.count("Notes") == 6)
    let requests = cluster.source.requests + cluster.target.requests
    #expect(requests.allSatisfy { $0.method != "DELETE" })
  }

  @Test func `Only the named collection is copied`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    cluster.fill("Rooms", 2)
    let report = cluster.run { $0.collections = ["Rooms"] }
    #expect(report.isComplete)
    #expect(cluster.target.settings("Notes") == nil)
  }

  @Test func `A name that is not there is answered with those that are`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    let report = cluster.run { $0.collections = ["Nodes"] }
    #expect(!report.isComplete)
    #expect(report.collections.first?.failure?.contains("it has Notes") == true)
  }

  @Test func `A plan changes nothing`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 4)
    let plan = cluster.plan()
    #expect(
      plan.collections.flatMap(\.sources).map(\.total) == [7], "a plan counts dead entries too")
    #expect(plan.hasWork)
    #expect(cluster.writes.isEmpty)
  }

  @Test func `A collection of another kind is left alone`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    cluster.target.add("Notes", ["multiTenancyConfig": ["enabled": true]])
    let report = cluster.run()
    #expect(report.collections.first?.failure?.contains("no tenants") == true)
    #expect(cluster.writes.isEmpty)
  }

  @Test(arguments: [true, false])
  func `An alias on the target does not send objects into another collection`(isListed: Bool) throws
  {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    cluster.target.add("Invoices")
    cluster.target.alias("Notes", of: "Invoices")
    if !isListed { cluster.target.intercept { $0.path == "/v1/aliases" ? .init(403) : nil } }
    #expect(cluster.run().collections.first?.failure?.contains("alias") == true)
    #expect(cluster.target.count("Invoices") == 0)
  }

  @Test func `An alias of another name does not hinder the copy`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    cluster.target.add("Invoices")
    cluster.target.alias("Bills", of: "Invoices")
    #expect(cluster.run().isComplete)
  }

  // MARK: References

  private static func refer(_ number: Int, to collection: String) -> ObjectNode.Fields {
    let beacon = "weaviate://localhost/\(collection)/\(CopyCluster.id(number))"
    return ["properties": ["next": [["beacon": beacon]]]]
  }

  @Test func `Objects that refer to each other keep their references`() throws {
    let cluster = try CopyCluster()
    for (name, other) in [("Authors", "Books"), ("Books", "Authors")] {
      cluster.source.add(name, ["properties": [["name": "next", "dataType": [other]]]])
      cluster.source.put(CopyCluster.id(1), in: name, Self.refer(1, to: other))
    }
    let report = cluster.run()
    #expect(report.isComplete, "\(report)")
    for (name, other) in [("Authors", "Books"), ("Books", "Authors")] {
      let copy = cluster.target.object(CopyCluster.id(1), in: name)?["properties"] as? NSDictionary
      #expect(copy == Self.refer(1, to: other)["properties"] as? NSDictionary)
    }
  }

  @Test func `A reference to a collection that does not come along is reported`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Authors", 1)
    cluster.source.add("Books", ["properties": [["name": "next", "dataType": ["Authors"]]]])
    let report = cluster.run { $0.collections = ["Books"] }
    #expect(report.collections.first?.failure?.contains("next") == true)
  }
}
