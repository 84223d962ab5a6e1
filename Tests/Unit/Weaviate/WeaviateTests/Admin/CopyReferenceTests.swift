import WeaviateCopy
import Foundation
import Synchronization
import TestSupport
import Testing

/// References, which are written after the objects of all collections.
struct CopyReferenceTests {
  private static func beacon(_ number: Int, in collection: String = "Writer") -> String {
    "weaviate://localhost/\(collection)/\(CopyCluster.id(number))"
  }

  private static func article(_ beacons: [String]) -> ObjectNode.Fields {
    ["properties": ["by": beacons.map { ["beacon": $0] }], "vector": [0.5, 0.5]]
  }

  /// Article 1 refers to the writers 2 and 3, whose collection is copied later.
  private func cluster(
    tenant: String? = nil, isShared: Bool = false, state: String = "HOT",
    beacons: [String] = [beacon(3), beacon(2), beacon(3)], _ settings: ObjectNode.Fields = [:]
  ) throws -> CopyCluster {
    let cluster = try CopyCluster()
    let property: ObjectNode.Fields = ["name": "by", "dataType": ["Writer"]]
    let own: ObjectNode.Fields = [
      "properties": [property], "multiTenancyConfig": ["enabled": tenant != nil],
    ]
    let owner = isShared ? nil : tenant
    cluster.source.add("Article", own.merging(settings) { $1 })
    cluster.source.add("Writer", ["multiTenancyConfig": ["enabled": owner != nil]])
    if let tenant { cluster.source.set(tenant, of: "Article", state) }
    if let owner { cluster.source.set(owner, of: "Writer", state) }
    for number in [2, 3] {
      cluster.source.put(CopyCluster.id(number), in: "Writer", tenant: owner, [:])
    }
    cluster.source.put(CopyCluster.id(1), in: "Article", tenant: tenant, Self.article(beacons))
    return cluster
  }

  private func copied(_ cluster: CopyCluster, tenant: String? = nil) -> [String]? {
    let object = cluster.target.object(CopyCluster.id(1), in: "Article", tenant: tenant)
    let list = (object?["properties"] as? ObjectNode.Fields)?["by"] as? [ObjectNode.Fields]
    return list?.compactMap { $0["beacon"] as? String }
  }

  private static let whole = [beacon(3), beacon(2), beacon(3)]

  @Test(arguments: [true, false], ["HOT", "COLD"])
  func `References of a tenant arrive in one run`(isShared: Bool, state: String) throws {
    let cluster = try cluster(tenant: "a", isShared: isShared, state: state)
    let report = cluster.run()
    #expect(report.isComplete, "\(report)")
    #expect(copied(cluster, tenant: "a") == Self.whole)
    #expect(cluster.secondsSlept.withLock { $0 } == 0)
    for node in [cluster.source, cluster.target] {
      #expect(node.states("Article") == ["a": state])
      #expect(node.states("Writer") == (isShared ? [:] : ["a": state]))
    }
  }

  @Test(arguments: [nil, "a"])
  func `References that one run lost are written by the next`(tenant: String?) throws {
    let cluster = try cluster(tenant: tenant)
    cluster.target.intercept { $0.path.contains("references") ? .init(0, ending: .reset) : nil }
    #expect(!cluster.run().isComplete)
    cluster.target.intercept(nil)
    #expect(cluster.run().isComplete)
    #expect(copied(cluster, tenant: tenant) == Self.whole)
  }

  @Test func `A second run adds no reference twice`() throws {
    let cluster = try cluster()
    cluster.run()
    let before = cluster.writes
    #expect(cluster.run().isComplete)
    #expect(cluster.writes == before)
  }

  @Test func `References that were acknowledged and not stored are found missing`() throws {
    let cluster = try cluster()
    cluster.target.intercept { $0.path.contains("references") ? .init(200) : nil }
    let report = cluster.run()
    #expect(!report.isComplete && report.names("references by"))
  }

  @Test(arguments: [[], [beacon(2)]])
  func `A list that the target changed later stays, and is named`(list: [String]) throws {
    let cluster = try cluster()
    cluster.run()
    cluster.target.put(CopyCluster.id(1), in: "Article", Self.article(list))
    #expect(cluster.run().names("written later"))
    #expect(copied(cluster) == list)
  }

  @Test func `A list that the target removed later does not return`() throws {
    let cluster = try cluster()
    cluster.run()
    cluster.target.edit(CopyCluster.id(1), in: "Article", properties: [:])
    let report = cluster.run()
    #expect(!report.isComplete && report.names("written later") && copied(cluster) == nil)
  }

  @Test func `A copy that ended between two lists of an object is continued`() throws {
    let properties = ["by", "via"].map {
      ["name": $0, "dataType": ["Writer"]] as ObjectNode.Fields
    }
    let cluster = try cluster(["properties": properties])
    let list = [["beacon": Self.beacon(2)]]
    cluster.source.put(CopyCluster.id(1), in: "Article", ["properties": ["by": list, "via": list]])
    cluster.target.intercept { $0.path.hasSuffix("/via") ? .init(0, ending: .reset) : nil }
    #expect(!cluster.run().isComplete)
    cluster.target.intercept(nil)
    let report = cluster.run()
    #expect(report.isComplete && report.total.referring == 1)
  }

  @Test func `A change of the source just before a list is written is followed`() throws {
    let cluster = try cluster()
    let source = cluster.source
    let isFirst = Mutex(true)
    cluster.target.intercept { request in
      if request.method == "PUT", isFirst.withLock({ exchange(&$0, with: false) }) {
        source.put(CopyCluster.id(1), in: "Article", Self.article([Self.beacon(2)]))
      }
      return nil
    }
    #expect(cluster.run().isComplete && copied(cluster) == [Self.beacon(2)])
  }

  @Test func `A vector that the target computes otherwise is not called a later write`() throws {
    let cluster = try cluster(["vectorizer": "ref2vec-centroid"])
    let article = Self.article(Self.whole).merging(["vector": [1, 0]]) { $1 }
    cluster.source.put(CopyCluster.id(1), in: "Article", article)
    let report = cluster.run()
    #expect(!report.isComplete && report.names("recomputed it") && !report.names("later"))
  }

  @Test func `A list that the source changed later is replaced`() throws {
    let cluster = try cluster()
    cluster.run()
    let later = try ObjectNode(time: 5_000_000)
    later.add("Article", cluster.source.settings("Article") ?? [:])
    later.put(CopyCluster.id(1), in: "Article", Self.article([Self.beacon(2)]))
    #expect(cluster.run { $0.from = [later.base] }.isComplete)
    #expect(copied(cluster) == [Self.beacon(2)])
  }

  @Test func `With tenants a reference to a deleted object is left out, and counted`() throws {
    let cluster = try cluster(tenant: "a", beacons: [Self.beacon(9), Self.beacon(3)])
    let report = cluster.run()
    #expect(copied(cluster, tenant: "a") == [Self.beacon(3)])
    #expect(report.total.danglingReferences == 1 && report.total.different == 0)
    #expect(!report.isComplete)
  }

  @Test func `Without tenants a reference to an absent object is kept`() throws {
    let cluster = try cluster(beacons: [Self.beacon(9), Self.beacon(3)])
    #expect(cluster.run().isComplete)
    #expect(copied(cluster) == [Self.beacon(9), Self.beacon(3)])
  }

  @Test func `A reference without a collection gets the one that holds its id`() throws {
    let property: ObjectNode.Fields = ["name": "by", "dataType": ["Agency", "Writer"]]
    let cluster = try cluster(
      beacons: ["weaviate://localhost/\(CopyCluster.id(2))"], ["properties": [property]])
    cluster.source.add("Agency")
    cluster.target.add("Ten", ["multiTenancyConfig": ["enabled": true]])
    #expect(cluster.run().isComplete)
    #expect(copied(cluster) == [Self.beacon(2)])
  }

  @Test func `A vector that is computed from references is there in the end`() throws {
    let cluster = try cluster(["vectorizer": "ref2vec-centroid"])
    #expect(cluster.run().isComplete)
    #expect(cluster.target.object(CopyCluster.id(1), in: "Article")?["vector"] != nil)
    #expect(copied(cluster) == Self.whole)
  }
}
