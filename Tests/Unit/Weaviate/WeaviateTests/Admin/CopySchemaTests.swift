import WeaviateCopy
import Foundation
import Synchronization
import TestSupport
import Testing

/// Aliases, settings and vectors that cannot simply be sent again.
struct CopySchemaTests {
  @Test func `An alias is copied, once`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.source.alias("Current", of: "Notes")
    #expect(cluster.run().isComplete && cluster.run().isComplete)
    #expect(cluster.target.allAliases == ["Current": "Notes"])
  }

  @Test(arguments: [true, false])
  func `An alias whose name is taken on the target is named`(isAlias: Bool) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.source.alias("Current", of: "Notes")
    cluster.target.add(isAlias ? "Other" : "Current")
    if isAlias { cluster.target.alias("Current", of: "Other") }
    #expect(cluster.run().names("its alias Current"))
    #expect(cluster.target.allAliases["Current"] != "Notes")
  }

  @Test(arguments: [(404, true), (500, false)])
  func `Aliases that cannot be read are named, unless the version has none`(
    status: Int, isComplete: Bool
  ) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.source.intercept { $0.path == "/v1/aliases" ? .init(status) : nil }
    #expect(cluster.run().isComplete == isComplete)
  }

  @Test func `A name that differs only in case is refused before any write`() throws {
    let cluster = try CopyCluster()
    cluster.fill("NOTES", 1)
    cluster.target.add("Notes")
    #expect(cluster.run().names("more than case"))
    #expect(cluster.writes.isEmpty)
  }

  @Test(arguments: [("blobHash", false), ("blob", true)])
  func `Hashes that would be hashed again are refused`(type: String, isCopied: Bool) throws {
    let cluster = try CopyCluster(version: "1.39.0")
    cluster.fill("Files", 1, ["properties": [["name": "title", "dataType": [type]]]])
    #expect(cluster.run().names("blobHash") != isCopied)
    #expect(cluster.writes.isEmpty != isCopied)
  }

  @Test(arguments: [("_creationTimeUnix", true), ("_lastUpdateTimeUnix", true), ("day", false)])
  func `An expiry that starts anew is named`(start: String, isNamed: Bool) throws {
    let cluster = try CopyCluster(version: "1.39.0")
    let expiry: ObjectNode.Fields = ["enabled": true, "deleteOn": start, "defaultTtl": 8]
    cluster.fill("Sessions", 1, ["objectTtlConfig": expiry])
    #expect(cluster.plan().names("expire") == isNamed)
    #expect(cluster.run().isComplete != isNamed)
  }

  @Test func `Another distance and data type on the target are named`() throws {
    func settings(_ type: String, _ distance: String) -> ObjectNode.Fields {
      let property: ObjectNode.Fields = ["name": "title", "dataType": [type]]
      return ["properties": [property], "vectorIndexConfig": ["distance": distance]]
    }
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1, settings("date", "dot"))
    cluster.target.add("Notes", settings("text", "cosine"))
    for report in [cluster.plan(), cluster.run()] {
      #expect(
        !report.isComplete && report.names("distance is dot") && report.names("title is date"))
    }
  }

  // MARK: Vectors

  private static func vector(_ module: String = "none", index: String = "flat") -> ObjectNode.Fields
  {
    ["vectorIndexType": index, "vectorizer": [module: ObjectNode.Fields()]]
  }

  /// The vector `text` was added after the object 2 was written.
  private func rooms() throws -> CopyCluster {
    let cluster = try CopyCluster()
    let vectors = ["own": Self.vector(), "text": Self.vector("text2vec-cohere")]
    cluster.source.add("Rooms", ["vectorConfig": vectors])
    cluster.source.put(CopyCluster.id(2), in: "Rooms", ["vectors": ["own": [1, 2]]])
    cluster.source.put(
      CopyCluster.id(1), in: "Rooms", ["vectors": ["own": [1, 3], "text": [3, 1]]])
    return cluster
  }

  @Test func `No vectorizer is called for objects that lack a vector`() throws {
    let cluster = try rooms()
    let report = cluster.run()
    #expect(report.isComplete && report.total.copied == 2, "\(report)")
    #expect(cluster.target.providerCalls == 0)
  }

  @Test func `Where the target has the vectorizer already, its calls are reported before`() throws {
    let cluster = try rooms()
    cluster.target.add("Rooms", cluster.source.settings("Rooms") ?? [:])
    #expect(cluster.plan().collections.first?.notes.first?.contains("text2vec-cohere") == true)
    #expect(cluster.run().isComplete && cluster.target.providerCalls == 1)
    #expect(cluster.notices.withLock { $0 }.contains { $0.contains("cost money") })
  }

  @Test func `A run that ended before it added a vector is continued`() throws {
    let cluster = try rooms()
    cluster.target.intercept { $0.method == "PUT" ? .init(503) : nil }
    #expect(cluster.run().stopped != nil)
    cluster.target.intercept(nil)
    #expect(cluster.run().isComplete)
  }

  @Test func `A collection with objects of its own gets no further vector`() throws {
    let cluster = try rooms()
    cluster.target.add("Rooms", ["vectorConfig": ["own": Self.vector()]])
    cluster.target.put(CopyCluster.id(7), in: "Rooms", [:])
    #expect(cluster.run().names("no vectors called text"))
    #expect(cluster.writes.isEmpty)
  }

  @Test func `A named vector beside the unnamed one is added after the collection`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1, ["vectorIndexType": "flat", "vectorConfig": ["extra": Self.vector()]])
    cluster.source.put(CopyCluster.id(5), in: "Notes", ["vectors": ["extra": [1, 2]]])
    #expect(cluster.run().isComplete)
    #expect(cluster.target.object(CopyCluster.id(5), in: "Notes")?["vectors"] != nil)
  }

  @Test func `A vector whose index was dropped is left out, and counted`() throws {
    let cluster = try CopyCluster(version: "1.39.0")
    let vectors = ["a": Self.vector(), "b": Self.vector(index: "none")]
    cluster.source.add("Rooms", ["vectorConfig": vectors])
    cluster.source.put(CopyCluster.id(1), in: "Rooms", ["vectors": ["a": [1, 0], "b": [0, 1]]])
    let total = cluster.run().total
    #expect(total.copied == 1 && total.different == 0 && total.droppedVectors == 1)
  }
}
