import JSON
import Synchronization
import Testing

@testable import WeaviateAdmin

struct NodeOutagesTests {
  /// Takes the minutes of each container's creation, last stop and last start; 0 for none.
  private func stayedUp(_ minutes: [[Int]]) -> [String] {
    var containers: [String: JSONValue?] = [:]
    for (name, own) in zip(["a", "b", "c"], minutes) {
      let times: [String] = own.map { $0 == 0 ? "0001-01-01T00:00:00Z" : "2026-01-01T10:\($0):00Z" }
      containers[name] = JSONValue(
        """
        {"Created":"\(times[0])","State":{"Running":\(own[2] > 0),"FinishedAt":"\(times[1])",
        "StartedAt":"\(times[2])"}}
        """.utf8)
    }
    return NodeOutages(containers: containers).stayedUp
  }

  @Test(arguments: [
    [[10, 0, 10], [10, 0, 10], [10, 20, 30]], [[10, 0, 10], [10, 0, 10], [30, 0, 30]],
    [[10, 12, 14], [10, 12, 14], [10, 20, 30]], [[10, 30, 0], [10, 30, 0], [10, 20, 0]],
  ])
  func `A node that was away alone leaves the others`(minutes: [[Int]]) {
    #expect(stayedUp(minutes) == ["a", "b"])
  }

  @Test(arguments: [
    [[10, 0, 10], [10, 0, 10], [10, 0, 10]], [[10, 20, 30], [10, 20, 30], [10, 20, 30]],
    [[10, 20, 21], [10, 22, 23], [10, 24, 25]], [[20, 0, 20], [22, 0, 22], [24, 0, 24]],
    [[10, 40, 50], [10, 40, 50], [10, 20, 30]],
  ])
  func `No node is named if none was away alone, or each was`(minutes: [[Int]]) {
    #expect(stayedUp(minutes) == [])
  }

  @Test func `A node that was cut off is not believed about the others`() throws {
    let cluster = LaggingCluster(ReplicatedCollection())
    cluster.host.engine.withLock { engine in
      engine = { words in
        guard words.contains("logs") else { return nil }
        return (words.last == "weaviate-3" ? [1, 2] : [3]).map { number in
          #"w | {"msg":" memberlist: Marking node\#(number) as failed, suspect timeout reached","#
            + #""time":"2026-11-23T00:16:31Z"}"#
        }.joined(separator: "\n")
      }
    }
    let phrase = "weaviate-3 could not be reached at 2026-11-23 00:16:31 UTC"
    #expect(try cluster.repair().outages().phrases == [phrase])
  }
}
