@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What the ticket of a cluster says before its first section.
struct ClusterTicketTests {
  private static func ticket(_ sample: String) -> String {
    let path = Repository.samples.appending(path: sample).path()
    return AnalyzeCommand.run(arguments: [path, "--format", "html"]).output
  }

  @Test func theFirstScreenLinksLineTableCauseAndChange() throws {
    let page = Self.ticket("async-replication-disabled")
    let screen = try #require(page.firstRange(of: "</header>").map { page[..<$0.lowerBound] })
    for part in [
      "async replication disabled", "node1 only", "Why:", "RAFT_JOIN: node1,node2,node3",
      "not before",
    ] {
      #expect(screen.contains(part), "\(part)")
    }
  }

  @Test(arguments: [("async-replication-disabled", false), ("quorum-lost", true)])
  func onlyAFaultOfSomeNodesHasARoot(sample: String, hasRoot: Bool) {
    let page = Self.ticket(sample)
    #expect(
      page.contains("begins here") == hasRoot
        && page.contains(/<h1>[^:]*: weaviate-node/) == hasRoot)
  }

  @Test(arguments: [("async-replication-disabled", false), ("healthy-cluster", true)])
  func onlyASingleLeaderIsGreen(sample: String, isGreen: Bool) {
    #expect(Self.ticket(sample).contains("<g class=\"leads\"") == isGreen)
  }
}
