import Findings
import Testing
@testable import Weaviate

/// The stored addresses of RAFT against the current ones.
@Suite struct AddressCheckTests {
  /// RAFT stores the hosts 1, 2 and 3 for a, b and c; a is the leader.
  @Test(
    arguments: [
      ([1, 2, 3], []), ([9, 8, 7], []), ([2, 1, 3], ["a", "b"]), ([1, 3, 2], ["b", "c"]),
      ([2, 9, 3], ["a"]), ([1, 3, 9], []),
    ] as [([Int], [String])])
  func onlyAnotherMembersAddressIsASwap(hosts: [Int], swapped: [String]) {
    let statistics = """
      {"statistics":[{"name":"a","leaderId":"a","leaderAddress":"10.0.0.\(hosts[0]):8300",
      "raft":{"state":"Leader","latestConfiguration":[{"id":"a","address":"10.0.0.1:8300"},
      {"id":"b","address":"10.0.0.2:8300"},{"id":"c","address":"10.0.0.3:8300"}]}}]}
      """
    let expected = zip(["a", "b", "c"], hosts).map { name, host in
      var node = ExpectedNode(service: name, node: name)
      node.addresses = ["10.0.0.\(host)"]
      return node
    }
    let response = SavedResponse(
      service: "a", request: .statistics, status: 200, body: Array(statistics.utf8), source: "api")
    let findings = ClusterFindings.all(of: ClusterView(expected: expected, responses: [response]))
      .filter { $0.id == "weaviate/api/addresses-swapped" }
    #expect(findings.compactMap(\.subject?.name) == swapped)
  }
}
