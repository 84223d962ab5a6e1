@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// Bundles that have the journal of a repair, or the mark of its old data.
struct OpenRepairTests {
  private func report(stage: String, losses: String = "", _ options: [String]) throws -> String {
    try report(["repair": record(stage, #""losses":[\#(losses)]"#)], options)
  }

  private func record(_ stage: String, _ members: String) -> String {
    #"{"format":1,"stage":"\#(stage)","aside":["weaviate-node1"],"shards":[],\#(members)}"#
  }

  private func report(_ records: [String: String], _ options: [String] = []) throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let bundle = folder.url.appending(path: "bundle")
    try folder.copy(Repository.samples.appending(path: "healthy-cluster"), to: "bundle")
    for (name, text) in records { try folder.write("bundle/api/weaviate-node1/\(name).json", text) }
    return AnalyzeCommand.run(arguments: [bundle.path(), "--width", "1000"] + options).output
  }

  @Test(arguments: [(nil, true), (1, true), (3, false)] as [(Int?, Bool)])
  func `An open mark counts unless a later journal ends it`(revision: Int?, isOpen: Bool) throws {
    var records = ["old-data": record("started", #""revision":2"#)]
    records["repair"] = revision.map { record("finished", #""revision":\#($0)"#) }
    #expect(try report(records).contains("[weaviate/repair-unfinished]") == isOpen)
  }

  @Test(arguments: [true, false])
  func `Old data without a mark or a journal gets a warning`(hasJournal: Bool) throws {
    var records = ["old-data": "{}"]
    if hasJournal { records["repair"] = record("finished", #""losses":[]"#) }
    let text = try report(records)
    #expect(text.contains("--yes --to weaviate-node2 weaviate-node1") != hasJournal, "\(text)")
    #expect(!text.contains("fix --apply"))
  }

  @Test(arguments: [true, false]) func `A report says why a client waits`(waits: Bool) throws {
    let members = #""clients":{"1":"shop"},"awaitsAccess":\#(waits),"awaited":["an alias moved"]"#
    let text = try report(["repair": record("finished", members)])
    #expect(text.contains("an alias moved") == waits, "\(text)")
  }

  @Test(arguments: [
    (#""clients":{"1":"shop"}"#, true), (#""clients":{}"#, false),
    (#""deletionStrategies":{"Article":"TimeBasedResolution"}"#, true),
    (#""pausesReplication":true"#, true),
  ])
  func `An interrupted repair of replicas is the answer`(member: String, isOpen: Bool) throws {
    let text = try report(["repair": #"{"format":1,"stage":"none","shards":[],\#(member)}"#])
    #expect(text.contains("[weaviate/fill-unfinished]") == isOpen, "\(text)")
  }

  @Test(arguments: [
    (#""disputed":["Article"]"#, "conflicts in Article are resolved"),
    (#""awaitsProtection":true"#, "the nodes are back"), (#""disputed":[]"#, nil),
  ])
  func `A report says what clients wait for whose reads could undo deletes`(
    member: String, end: String?
  ) throws {
    let journal = #"{"format":1,"stage":"none","shards":[],"clients":{"1":"shop"},\#(member)}"#
    let text = try report(["repair": journal])
    #expect(text.contains("(shop) stay stopped until \(end ?? "")") == (end != nil), "\(text)")
  }

  @Test(arguments: [("moved", true), ("recovered", true), ("finished", false), ("x", false)])
  func `An open repair is the answer, with the steps that go on`(stage: String, isOpen: Bool) throws
  {
    let json = try report(stage: stage, ["--json"])
    #expect(json.contains("A repair of the cluster is not finished") == isOpen)
    #expect(json.contains("--to weaviate-node2 --orphans --yes weaviate-node1") == isOpen)
  }

  @Test(arguments: [("moved", true), ("finished", false)])
  func `A folder with an open repair is its stack, also without containers`(
    stage: String, isStack: Bool
  ) throws {
    let project = try MadeProject("services: {node1: {image: 'weaviate:1.32.5'}}")
    try project.save(
      "shop-node1-repair.json", #"{"format":1,"stage":"\#(stage)","aside":[],"shards":[]}"#)
    let input = try AnalyzeInput.of(["."], project.terminal, in: project.path)
    let isRunning = if case .running = input { true } else { false }
    #expect(isRunning == isStack)
  }

  @Test(arguments: [true, false]) func `A loss leads to the old data first`(hasOldData: Bool) throws
  {
    let name: String = hasOldData ? "old-data" : "repair"
    let text = try report(
      [name: record("finished", #""losses":["A has lost a shard"]"#)], ["--json"])
    #expect(text.contains("cluster serve-old") == hasOldData)
  }

  @Test func `Guessed settings are no lost objects`() throws {
    let guess =
      #""the settings of A were in no schema; it has factor 1 and guessed properties now""#
    #expect(try report(stage: "finished", losses: guess, []).hasPrefix("HEALTHY"))
  }

  @Test(arguments: [([], "FAULTY"), (["--ignore", "weaviate/objects-lost"], "HEALTHY")])
  func `A loss is a fault until it is accepted`(options: [String], verdict: String) throws {
    let text = try report(stage: "finished", losses: #""A has lost 1 of its 3 shards""#, options)
    #expect(text.hasPrefix(verdict), "\(text)")
  }
}
