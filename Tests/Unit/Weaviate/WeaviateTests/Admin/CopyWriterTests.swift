import WeaviateCopy
import Foundation
import Synchronization
import TestSupport
import Testing

/// A copy while an application writes, or between its writes.
struct CopyWriterTests {
  private static func note(_ title: String) -> ObjectNode.Fields {
    ["properties": ["title": title]]
  }

  private func properties(_ node: ObjectNode, _ number: Int = 0) -> [String: String]? {
    node.object(CopyCluster.id(number), in: "Notes")?["properties"] as? [String: String]
  }

  /// Runs `write` just before the node gets the first request of a kind.
  private func once(
    on node: ObjectNode, before isDue: @escaping @Sendable (ReplayServer.Request) -> Bool,
    _ write: @escaping @Sendable () -> Void
  ) {
    let isFirst = Mutex(true)
    node.intercept { request in
      if isDue(request), isFirst.withLock({ exchange(&$0, with: false) }) { write() }
      return nil
    }
  }

  @Test func `A write to the target after the look-up stays, and is named`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    once(on: cluster.target, before: \.isCreation) {
      cluster.target.put(CopyCluster.id(0), in: "Notes", Self.note("own"))
    }
    defer { cluster.target.intercept(nil) }
    let report = cluster.run()
    #expect(properties(cluster.target) == ["title": "own"])
    #expect(!report.isComplete && report.total.kept == 1 && report.total.copied == 0)
  }

  @Test func `A write to the source between read and write arrives in the same run`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 70)
    once(on: cluster.target, before: { $0.body.contains("note 60") }) {
      cluster.source.edit(CopyCluster.id(60), in: "Notes", properties: ["title": "new"])
    }
    defer { cluster.target.intercept(nil) }
    let report = cluster.run()
    #expect(properties(cluster.target, 60) == ["title": "new"])
    #expect(report.isComplete && report.total.copied == 70 && report.total.updated == 1)
  }

  @Test func `What the source writes after its pass arrives in a last pass`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 2)
    cluster.fill("Rooms", 1)
    once(on: cluster.source, before: { $0.query["class"] == "Rooms" }) {
      cluster.source.catchUp(with: cluster.target)
      for number in [1, 7] {
        let fields = Self.note("new").merging(["vector": [1, 1]]) { $1 }
        cluster.source.put(CopyCluster.id(number), in: "Notes", fields)
      }
    }
    defer { cluster.source.intercept(nil) }
    let report = cluster.run()
    #expect(report.isComplete && report.total.compared == 4, "\(report)")
    #expect([1, 7].allSatisfy { properties(cluster.target, $0) == ["title": "new"] })
  }

  @Test func `A source that never rests is named`() throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.source.intercept { request in
      guard request.query["after"] == "" else { return nil }
      cluster.source.catchUp(with: cluster.target)
      cluster.source.put(CopyCluster.id(0), in: "Notes", Self.note(UUID().uuidString))
      return nil
    }
    defer { cluster.source.intercept(nil) }
    let report = cluster.run()
    #expect(!report.isComplete && report.names("still being written to"))
  }

  @Test func `An edit back to an older source's content stays`() throws {
    let (cluster, newer) = try (CopyCluster(), ObjectNode(time: 2_000))
    for (node, title) in [(cluster.source, "open"), (newer, "closed")] {
      node.add("Notes")
      node.put(CopyCluster.id(0), in: "Notes", Self.note(title))
    }
    #expect(cluster.run { $0.from.append(newer.base) }.isComplete)
    cluster.target.edit(CopyCluster.id(0), in: "Notes", properties: ["title": "open"])
    #expect(!cluster.run { $0.from.append(newer.base) }.isComplete)
    #expect(properties(cluster.target) == ["title": "open"])
  }

  @Test(arguments: [("whitespace", false), ("word", true)])
  func `A collection that somebody makes meanwhile is used only with the same settings`(
    tokenization: String, isUsed: Bool
  ) throws {
    @Sendable func settings(_ tokenization: String) -> ObjectNode.Fields {
      ["properties": [["name": "title", "dataType": ["text"], "tokenization": tokenization]]]
    }
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1, settings(tokenization))
    once(on: cluster.target, before: { $0.method == "POST" && $0.path == "/v1/schema" }) {
      cluster.target.add("Notes", settings("word"))
    }
    defer { cluster.target.intercept(nil) }
    #expect(cluster.run().isComplete == isUsed)
    #expect(cluster.target.count("Notes") == (isUsed ? 1 : 0))
  }

  // MARK: Replacing

  @Test func `A replaced object keeps a property that only the target's collection has`() throws {
    let cluster = try CopyCluster()
    cluster.target.add("Notes", ["properties": [["name": "own", "dataType": ["text"]]]])
    cluster.target.put(CopyCluster.id(0), in: "Notes", ["properties": ["title": "a", "own": "b"]])
    cluster.source.catchUp(with: cluster.target)
    cluster.fill("Notes", 2)
    #expect(cluster.plan().collections.first?.forecast?.replaced == 1)
    let report = cluster.run()
    #expect(report.isComplete && report.total.copied == 2 && report.total.replaced == 1)
    #expect(properties(cluster.target) == ["title": "note 0", "own": "b"])
  }

  @Test(arguments: ["note 0", "new"])
  func `A vector that only the target's version has stays, and is named`(title: String) throws {
    let cluster = try CopyCluster()
    cluster.fill("Notes", 1)
    cluster.run()
    cluster.source.catchUp(with: cluster.target)
    cluster.source.put(CopyCluster.id(0), in: "Notes", Self.note(title))
    let report = cluster.run()
    #expect(!report.isComplete && report.names("only the target has the vector"))
    #expect(cluster.target.object(CopyCluster.id(0), in: "Notes")?["vector"] != nil)
    #expect(properties(cluster.target) == ["title": title])
  }
}
