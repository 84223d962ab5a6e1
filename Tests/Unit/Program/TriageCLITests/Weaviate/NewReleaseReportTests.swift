import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// The reports on bundles of live stacks up to 1.41.3, and on the same bundles with one thing changed.
struct NewReleaseReportTests {
  private static let removed = "node-removed-with-its-shard"
  private static let refilled = "self-healing-replica-called-faulty"
  private static let restarted = "well-rolling-restart-141"
  private static let coldStart = "cold-start-outlasts-timeout"

  /// The report after `edit` has changed the files whose paths have a text; nil removes a file.
  private func report(
    _ name: String, command: [String] = [], adding added: [String: String] = [:],
    editing part: String? = nil, _ edit: (String) -> String? = { $0 }
  ) throws -> String {
    let folder = try TemporaryFolder()
    try folder.copy(
      Repository.recorded.appending(path: "faults/weaviate-releases/\(name)"), to: "b")
    let bundle: URL = folder.url.appending(path: "b")
    var isChanged: Bool = part == nil
    for path in try FileManager.default.subpathsOfDirectory(atPath: bundle.path())
    where part.map({ path.contains($0) }) == true {
      guard let text = try? String(contentsOf: bundle.appending(path: path), encoding: .utf8),
        case let edited = edit(text), edited != text
      else { continue }
      isChanged = true
      try FileManager.default.removeItem(at: bundle.appending(path: path))
      if let edited { try folder.write("b/\(path)", edited) }
    }
    try #require(isChanged)
    for (path, text) in added { try folder.write("b/\(path)", text) }
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [bundle.path(), "--width", "1000"] + command).output
    }
  }

  @Test func `Each restart of a rolling restart is told under its own node`() throws {
    let rows = try report(Self.restarted).matches(of: /(\d\d:\d\d):\d\d to \S+ UTC +(\S+) was/)
    #expect(
      rows.map { row in "\(row.1) \(row.2)" }
        == ["20:59 weaviate-node-3", "21:00 weaviate-node-2", "21:00 weaviate-node-1"])
  }

  // MARK: The sample

  private func report(sampled: Int, unequal: Int) throws -> String {
    try report(Self.restarted, editing: "comparison-") { text in
      text.replacing(
        #""resumed""#, with: #""sampled":\#(sampled),"unequalInSample":\#(unequal),"resumed""#)
    }
  }

  @Test func `Different content in the sample is a fault`() throws {
    let text: String = try report(sampled: 100, unequal: 40)
    #expect(text.hasPrefix("FAULTY") && text.contains("40 of 100 sampled objects"), "\(text)")
    #expect(text.contains("[weaviate/replica-content-differs]"), "\(text)")
  }

  @Test func `After an outage, equal content is said to be that of a sample`() throws {
    let text: String = try report(sampled: 100, unequal: 0)
    #expect(text.hasPrefix("RECOVERED") && text.contains("in a sample of 100 objects"), "\(text)")
  }

  @Test func `A bundle without a sample says that the content was not compared`() throws {
    let text: String = try report(Self.restarted)
    #expect(text.contains("were not compared") && !text.contains("in a sample of"), "\(text)")
  }

  // MARK: Deletion times

  private func report(conflictsAt minute: String, strategy: String) throws -> String {
    let log: URL = Repository.recorded.appending(
      path: "faults/weaviate-releases/\(Self.restarted)/logs/weaviate-node-2.log")
    let failures: [String] = (50...58).map { second in
      #"2027-01-09T\#(minute):\#(second).000000000Z {"action":"requests_total","level":"error","#
        + #""error":"read repair error: conflict: object has been deleted on another replica","#
        + #""msg":"unexpected error","time":"2027-01-09T\#(minute):\#(second)Z"}"#
    }
    let lines = try String(contentsOf: log, encoding: .utf8).split(separator: "\n").map(String.init)
    let merged: String = (lines + failures).sorted().joined(separator: "\n") + "\n"
    return try report(
      Self.restarted, adding: ["logs/weaviate-node-2.log": merged], editing: "schema"
    ) { $0.replacing("TimeBasedResolution", with: strategy) + "\n" }
  }

  @Test(arguments: [("NoAutomatedResolution", true), ("TimeBasedResolution", false)])
  func `Reads that still fail on deletion times are not called recovered`(
    strategy: String, isOpen: Bool
  ) throws {
    let text: String = try report(conflictsAt: "21:00", strategy: strategy)
    #expect(text.hasPrefix("RECOVERED") == !isOpen, "\(text)")
    #expect(text.contains("deletionStrategy to TimeBasedResolution") == isOpen, "\(text)")
  }

  @Test func `Such reads of some minutes ago get a note`() throws {
    let text: String = try report(conflictsAt: "20:58", strategy: "NoAutomatedResolution")
    #expect(text.hasPrefix("RECOVERED") && text.contains("in Product fail again"), "\(text)")
  }

  // MARK: Splits

  @Test(arguments: ["split-told-to-restart-nodes", "restore-merges-the-split"])
  func `A split is one fault, and no step restarts a node`(name: String) throws {
    let text: String = try report(name)
    #expect(text.ranges(of: "FAULTY").count == 1 && !text.contains("Restart"), "\(text)")
    #expect(text.contains("[weaviate/raft-not-joined]"), "\(text)")
  }

  @Test func `A wrong host in CLUSTER_JOIN is a part of the split's repair`() throws {
    let text: String = try report("split-told-to-restart-nodes", editing: "compose.yaml") { text in
      text.replacing("w1:7100", with: "w9:7100")
    }
    #expect(!text.contains("[weaviate/gossip-join-host]"), "\(text)")
    #expect(text.contains("[weaviate/raft-not-joined]") && text.contains("w1:7100"), "\(text)")
  }

  // MARK: A node that has left

  @Test func `A node that has left is named with the shard that only it holds`() throws {
    let text: String = try report(Self.removed)
    #expect(
      text.contains("node3 has left the cluster with the only copy of a shard of Product"),
      "\(text)")
    #expect(text.contains("Put the node back with its volume"), "\(text)")
  }

  @Test func `A shard with another replica is not called the only copy`() throws {
    let text: String = try report(Self.removed, editing: "shards-Product.json") { text in
      text.replacing(#"{"node3":"UNAVAILABLE"}"#, with: #"{"node1":"READY","node3":"UNAVAILABLE"}"#)
    }
    #expect(text.contains("node3 has left") && !text.contains("the only copy"), "\(text)")
  }

  @Test(arguments: [
    (#"["pubshrink_data3"]"#, "unused volume pubshrink_data3"), ("[]", "has no unused volume"),
  ])
  func `The unused volumes of the project are named`(volumes: String, sentence: String) throws {
    let record = ["api/weaviate-node-1/unused-volumes.json": #"{"volumes":\#(volumes)}"#]
    #expect(try report(Self.removed, adding: record).contains(sentence))
  }

  @Test(arguments: [removed, restarted])
  func `A cluster is whole and writable only with all its voters and shards`(name: String) throws {
    let text: String = try report(name, command: ["--verbose"])
    #expect(text.contains("[weaviate/api/whole]") == (name == Self.restarted))
    #expect(text.contains("[weaviate/api/shards-writable]") == (name == Self.restarted))
  }

  @Test func `The logs alone show that a shard has lost its only replica`() throws {
    let logs: URL = Repository.recorded.appending(
      path: "faults/weaviate-releases/\(Self.removed)/logs")
    let text: String = AnalyzeCommand.run(arguments: [logs.path(), "--width", "1000"]).output
    #expect(
      text.contains("[weaviate/shard-unreachable]") && !text.contains("GOMEMLIMIT"), "\(text)")
  }

  // MARK: A replica that fills

  @Test func `A node that async replication fills needs only time`() throws {
    let text: String = try report(Self.refilled)
    #expect(text.contains("w2 started empty, and async replication is filling it"), "\(text)")
    #expect(text.hasPrefix("UNKNOWN") && !text.contains("Do not enable"), "\(text)")
  }

  @Test func `Without async replication, the empty node is a fault`() throws {
    let text: String = try report(Self.refilled, editing: "schema") { text in
      text.replacing(#""asyncEnabled":true"#, with: #""asyncEnabled":false"#)
    }
    #expect(text.contains("[weaviate/replicas-diverged]"), "\(text)")
    #expect(text.contains("Do not enable async replication before the repair"), "\(text)")
  }

  @Test func `An outdated version on another node is not left to the filling`() throws {
    let text: String = try report(Self.refilled, editing: "comparison-App.json") { text in
      text.replacing(#""older":0,"service":"w3""#, with: #""older":5,"service":"w3""#)
    }
    #expect(text.hasPrefix("FAULTY") && !text.contains("Do not enable"), "\(text)")
  }

  // MARK: Starts and requests

  @Test func `A quorum that is lost by the timeout of all starts is an effect`() throws {
    let text: String = try report(Self.coldStart)
    #expect(text.contains("[weaviate/raft-bootstrap-timeout]"), "\(text)")
    #expect(!text.contains("[weaviate/raft-quorum-lost]"), "\(text)")
  }

  @Test func `The logs alone show that the timeout is short`() throws {
    let logs: URL = Repository.recorded.appending(
      path: "faults/weaviate-releases/\(Self.coldStart)/logs")
    let text: String = AnalyzeCommand.run(arguments: [logs.path(), "--width", "1000"]).output
    #expect(text.contains("Raise RAFT_BOOTSTRAP_TIMEOUT"), "\(text)")
    #expect(!text.contains("[weaviate/raft-quorum-lost]"), "\(text)")
  }

  @Test func `The timeout of one node does not explain a lost quorum`() throws {
    let text: String = try report(Self.coldStart, editing: "logs/weaviate-node-") { text in
      // The last exit of the first node.
      guard !text.contains("20:23:22.153005849Z") else { return text }
      return text.split(separator: "\n").filter { !$0.contains("context deadline exceeded") }
        .joined(separator: "\n") + "\n"
    }
    #expect(text.contains("[weaviate/raft-quorum-lost]"), "\(text)")
  }

  @Test(arguments: [
    ("default-vectorizer-ignored", "ignores DEFAULT_VECTORIZER_MODULE", "compute the vector"),
    ("property-suffix-reserved", "may not end in _temp", "source_id"),
  ])
  func `A change of a new release is named`(name: String, right: String, wrong: String) throws {
    let text: String = try report(name)
    #expect(text.contains(right) && !text.contains(wrong), "\(text)")
  }
}
