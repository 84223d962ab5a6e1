import Findings
import ComposeFile
import ComposeChecks
@testable import WeaviateTriage
import StackModel
import Testing

struct WeaviateVersionTests {
  @Test(arguments: [
    ("1.32.5", "1.32.5"), ("v1.27.0", "1.27.0"), ("1.25.0-rc.1", "1.25.0"), ("1.32", "1.32"),
    ("1.39.0-amd64", "1.39.0"),
  ])
  func tagsGiveReleases(_ tag: String, _ release: String) {
    #expect(WeaviateVersion(tag: tag)?.description == release)
  }

  @Test(arguments: ["latest", "nightly", "preview-abc", "1", "", "stable", "1.x.3", "1.32.5.1"])
  func otherTagsGiveNone(_ tag: String) {
    #expect(WeaviateVersion(tag: tag) == nil)
  }

  @Test(arguments: [
    ("1.31.16", false), ("1.31.17", true), ("1.32.5", false), ("1.32.11", true), ("1.33.0", false),
    ("1.33.1", true), ("1.34.0", true), ("1.30.30", false), ("1.39.0", true), ("1.32", true),
    ("2.0.0", true), ("0.9.9", false),
  ])
  func backPortsCount(_ tag: String, _ hasIt: Bool) throws {
    let version = try #require(WeaviateVersion(tag: tag))
    #expect(WeaviateCutOff.gossipFallback.isReached(by: version) == hasIt)
  }

  @Test(arguments: [
    (WeaviateCutOff.validatedAddresses, "1.32.14", "1.32.15"),
    (.gossipedDataPort, "1.31", "1.32.0"),
    (.periodicRejoin, "1.35.14", "1.35.15"),
  ])
  func eachChangeBeginsWithItsRelease(change: WeaviateCutOff, before: String, first: String) {
    #expect(
      [before, first].compactMap(WeaviateVersion.init).map(change.isReached) == [false, true])
  }

  @Test(arguments: [
    ("1.25.11", 1, nil), ("1.25.12", 1, "1.25.20"), ("1.25.20", 1, nil), ("1.25.0", 3, "1.25.1"),
    ("1.34.0", 3, "1.34.1"), ("1.34.1", 3, nil), ("1.34", 3, nil),
  ])
  func aFaultyReleaseNamesTheOneThatRepairsIt(tag: String, nodes: Int, repaired: String?) {
    let text: String = NodesText(version: tag, count: nodes).text
    let project = ComposeProject(files: ["c.yaml"]) { $0 == "c.yaml" ? Array(text.utf8) : nil }
    let named: [String] = CheckList.all.findings(in: project).all.flatMap {
      $0.values["fixed"] ?? []
    }
    #expect(named.first == repaired)
  }
}
