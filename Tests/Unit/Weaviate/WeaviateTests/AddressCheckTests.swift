import Findings
import Testing
@testable import Weaviate

/// The stored addresses of RAFT against the current ones.
struct AddressCheckTests {
  /// RAFT stores the hosts 1, 2 and 3 for a, b and c; a is the leader.
  @Test(
    arguments: [
      ([1, 2, 3], []), ([9, 8, 7], []), ([2, 1, 3], ["a", "b"]), ([1, 3, 2], ["b", "c"]),
      ([2, 9, 3], ["a"]), ([1, 3, 9], []),
    ] as [([Int], [String])])
  func onlyAnotherMembersAddressIsASwap(hosts: [Int], swapped: [String]) {
    #expect(findings(hosts).compactMap(\.subject?.name) == swapped)
  }

  @Test(
    arguments: [
      ([1, 3, 2], 16, true), ([2, 3, 1], 16, true), ([2, 3, 1], 14, false), ([2, 3, 9], 30, false),
    ] as [([Int], Int64, Bool)])
  func aCycleWithLastingJoinAttemptsIsAFault(hosts: [Int], seconds: Int64, isFault: Bool) {
    let (start, end) = (Timestamp(nanoseconds: 0), Timestamp(nanoseconds: seconds * 1_000_000_000))
    let logged = [("starting", start), ("join-attempt", end)].map { name, last in
      Finding(
        id: "weaviate/raft/\(name)", kind: .log, severity: .info, title: "", subject: .service("b"),
        first: start, last: last)
    }
    let found = FindingSet(findings(hosts) + logged)
    let logs = NodeLogs(found, [ServiceLog(service: "b", first: start, last: end)])
    #expect(RejoinChecks.inCycle(found, logs).isEmpty != isFault)
  }

  @Test(arguments: [([1, 2, 3], false), ([1, 3, 2], true)])
  func joinAttemptsMeanASwapOnlyIfAddressesDiffer(hosts: [Int], isKept: Bool) {
    let line = Finding(id: RejoinChecks.severalID, kind: .log, severity: .error, title: "")
    let view: ClusterView = cluster(hosts)
    let found = HistoryChecks.applied(to: FindingSet([line]), view, Placement(view), logs: [])
    #expect(found.all.isEmpty != isKept)
  }

  private func findings(_ hosts: [Int]) -> [Finding] {
    ClusterFindings.all(of: cluster(hosts)).filter { $0.id == "weaviate/api/addresses-swapped" }
  }

  private func cluster(_ hosts: [Int]) -> ClusterView {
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
    return ClusterView(expected: expected, responses: [response])
  }
}
