@testable import Weaviate
@testable import WeaviateAdmin
import JSON
import Testing

struct LongRepairTests {
  /// Whether a wait sees the end of these counts, which come 1,000 seconds apart, and what it prints.
  private func wait(_ counts: [Int], timeout: Double? = nil) throws -> (
    hasEnded: Bool, text: String
  ) {
    let nodes = SimulatedCluster([.init()])
    var (options, rest) = (ClusterRepair.Options(), counts[...])
    options.timeout = timeout
    let problem = try ClusterRepair(options, host: nodes, transport: nodes).follow {
      rest.popFirst().map { Pending("behind", count: $0) }
    }
    return (problem == nil, nodes.printed)
  }

  @Test(arguments: [([5, 9, 8, 4, 1], true), ([9, 8, 8, 1], false), ([9, 7, 8, 7, 8], false)])
  func aWaitLastsWhileItsCountMoves(counts: [Int], hasEnded: Bool) throws {
    #expect(try wait(counts).hasEnded == hasEnded)
  }

  @Test func theTimeoutOfTheUserEndsAWaitThatAdvances() throws {
    #expect(try !wait([9, 8, 7, 6], timeout: 1500).hasEnded)
  }

  @Test func aWaitShowsTheTimeLeft() throws {
    #expect(try wait([3, 2]).text == "waiting: behind, about 34 min left")
  }

  @Test(arguments: [(3, "a", "b", 500), (3, "a", "a", 0), (1, "a", "b", 0), (1, "b", "a", 500)])
  func aNodeNeedsRoomForNewReplicasAndCopies(factor: Int, holder: String, node: String, bytes: Int)
  {
    let settings = JSONValue(#"{"class":"Docs","replicationConfig":{"factor":\#(factor)}}"#.utf8)
    let schema: [CollectionSchema] = [settings ?? .null].compactMap(CollectionSchema.init)
    let shards = [ShardCopy(service: holder, folder: "docs", shard: "x", bytes: 500)]
    #expect(shards.growth(on: node, of: 3, schema, aside: ["b", "c"]) == bytes)
  }

  @Test func theJournalOfAnOlderReleaseStaysOpen() {
    let text = #"{"format":1,"stage":"moved","aside":["b"],"shards":[],"voters":3,"starting":true}"#
    #expect(RepairJournal(text)?.stage == .moved)
  }
}
