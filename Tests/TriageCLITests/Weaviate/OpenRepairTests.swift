@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// Bundles that have the journal of a repair, in the form of older releases.
struct OpenRepairTests {
  @Test(arguments: [("moved", true), ("recovered", true), ("finished", false), ("x", false)])
  func `An open repair is the answer, with the steps that go on`(stage: String, isOpen: Bool) throws
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let bundle = folder.url.appending(path: "bundle")
    try FileManager.default.copyItem(
      at: Repository.samples.appending(path: "healthy-cluster"), to: bundle)
    try folder.write(
      "bundle/api/weaviate-node1/repair.json",
      #"{"format":1,"stage":"\#(stage)","aside":["weaviate-node1"],"shards":[]}"#)
    let json = AnalyzeCommand.run(arguments: [bundle.path(), "--json"]).output
    #expect(json.contains("A repair of the cluster is not finished") == isOpen)
    #expect(json.contains("--to weaviate-node2 --orphans --yes weaviate-node1") == isOpen)
  }
}
