@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// The reports on bundles of live clusters, and on the same bundles with one thing changed.
struct LiveClusterReportTests {
  private func path(_ name: String) throws -> URL {
    Repository.recorded.appending(path: "faults/weaviate-clusters/\(name)")
  }

  private func report(_ bundle: URL) -> String {
    AnalyzeCommand.run(arguments: [bundle.path(), "--width", "1000"]).output
  }

  /// The report after a text was replaced in one file of a bundle.
  private func report(_ bundle: URL, _ file: String, _ old: String, _ new: String) throws -> String
  {
    let folder = try TemporaryFolder()
    let copy = folder.url.appending(path: "bundle")
    try folder.copy(bundle, to: "bundle")
    let text = try String(contentsOf: copy.appending(path: file), encoding: .utf8)
    try #require(text.contains(old))
    try FileManager.default.removeItem(at: copy.appending(path: file))
    try folder.write("bundle/\(file)", text.replacing(old, with: new))
    return withExtendedLifetime(folder) { report(copy) }
  }

  @Test(
    arguments: Sweep.of(
      [
        ("addresses-shifted", "HEALTHY", "swapped"),
        ("swap-called-merge", "[weaviate/raft-address-swapped]", "merge of"),
        ("swap-called-recovered", "FAULTY", "RECOVERED"),
        (
          "writes-never-stored", "no node stored what was written to Orders (1 of 3", "empty volume"
        ),
        ("../../recordings/safe-repair@1.32.5", "FAULTY  weaviate-node2", "FAULTY  weaviate-node1"),
        ("nine-shards", "[weaviate/raft-not-joined]", "Data is lost"),
        ("node-came-back-empty", "held of LocalOnly (1 of 3", "FAULTY  weaviate-node1"),
        ("own-restart-called-crash", "restarted to get new addresses", "crashed"),
        ("disk-freed", "must be sent again", "DISK_USE_READONLY_PERCENTAGE"),
        ("port-leads-to-gossip", "10480:8080", "RECOVERED"),
        ("path-edited-not-recreated", "would delete it", "HEALTHY"),
      ], few: 3))
  func `A bundle gets its answer`(name: String, right: String, wrong: String) throws {
    let text = report(try path(name))
    #expect(text.contains(right) && !text.contains(wrong), "\(text)")
  }

  @Test(
    arguments: Sweep.of(
      [
        ("well-writer", "HEALTHY", "replicas-diverged"),
        ("recover-swaps", "[weaviate/raft-address-swapped]", "lost"),
        ("wrong-count", "FAULTY  weaviate-node3", "FAULTY  weaviate-node1"),
        ("loss-called-healthy", "objects may be lost", "%"),
        ("gossip-port-advised", "[docker/volume-shared]", "published-port-wrong"),
      ], few: 2))
  func `A bundle of a repair gets its answer`(name: String, right: String, wrong: String) throws {
    let text = report(try path("../weaviate-repairs/\(name)/bundle"))
    #expect(text.contains(right) && !text.contains(wrong), "\(text)")
  }

  @Test func `A disk that is still above its limit stays a risk`() throws {
    let text = try report(path("disk-freed"), "checks.json", "114757632", "94757632")
    #expect(text.contains("DISK_USE_READONLY_PERCENTAGE"))
  }

  @Test func `An exit without temporary containers is no part of a repair`() throws {
    let text = try report(path("own-restart-called-crash"), "events.jsonl", "-run-", "-other-")
    #expect(!text.contains("new addresses"))
  }

  @Test func `A node that advertises an address may publish its gossip port`() throws {
    let gossip = #""CLUSTER_GOSSIP_BIND_PORT=7100""#
    let text = try report(
      path("port-leads-to-gossip"), "inspect.json", gossip,
      gossip + #","CLUSTER_ADVERTISE_ADDR=10.0.0.1""#)
    #expect(!text.contains("port-leads-inside"))
  }

  @Test(arguments: [
    ("orphans-on-the-kept-node", "--orphans --yes weaviate-node1 weaviate-node2 weaviate-node3"),
    ("../weaviate-repairs/split-and-merged/bundle", "--yes weaviate-node2 weaviate-node3"),
    ("fill-left-out", "cluster fill"),
  ])
  func `The steps are those that worked`(name: String, step: String) throws {
    let json = AnalyzeCommand.run(arguments: [try path(name).path(), "--json"]).output
    #expect(json.contains(step))
  }

  @Test(arguments: [true, false])
  func `A silent node with a memory limit is named with it`(hasLimit: Bool) throws {
    let folder = try TemporaryFolder()
    let bundle = folder.url.appending(path: "bundle")
    try folder.copy(path("addresses-shifted"), to: "bundle")
    try FileManager.default.removeItem(at: bundle.appending(path: "api/weaviate-node2"))
    try folder.write("bundle/api/weaviate-node2/ready.status", "000")
    try folder.write("bundle/api/weaviate-node2/ready.txt", "timed out")
    let text = try report(
      bundle, "inspect.json", #""Memory": 0"#, #""Memory": \#(hasLimit ? 256 << 20 : 0)"#)
    withExtendedLifetime(folder) {}
    #expect(text.hasPrefix("FAULTY  weaviate-node2"), "\(text)")
    #expect(text.contains("memory limit of 256 MiB") == hasLimit, "\(text)")
  }
}
