@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// Bundles that have the journal of a repair, in the form of older releases.
struct OpenRepairTests {
  private func report(stage: String, losses: String = "", _ options: [String]) throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let bundle = folder.url.appending(path: "bundle")
    try FileManager.default.copyItem(
      at: Repository.samples.appending(path: "healthy-cluster"), to: bundle)
    try folder.write(
      "bundle/api/weaviate-node1/repair.json",
      #"{"format":1,"stage":"\#(stage)","aside":["weaviate-node1"],"shards":[],"losses":[\#(losses)]}"#
    )
    return AnalyzeCommand.run(arguments: [bundle.path()] + options).output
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

  @Test(arguments: [([], "FAULTY"), (["--ignore", "weaviate/objects-lost"], "HEALTHY")])
  func `A loss is a fault until it is accepted`(options: [String], verdict: String) throws {
    let text = try report(stage: "finished", losses: #""A has lost 1 of its 3 shards""#, options)
    #expect(text.hasPrefix(verdict), "\(text)")
  }
}
