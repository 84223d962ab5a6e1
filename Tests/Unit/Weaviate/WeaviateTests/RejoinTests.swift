import Findings
@testable import Weaviate
import Testing

/// Nodes that keep trying to join a cluster that they are in.
struct RejoinTests {
  private static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(second) * 1_000_000_000)
  }

  /// What is found when these services try to join until the given second of a log of 100 seconds.
  private static func ids(_ services: [String], until last: Int, leader: Int? = 5) -> [String] {
    var findings: [Finding] = []
    for service in services {
      func add(_ name: String, _ first: Int, _ last: Int) {
        findings.append(
          Finding(
            id: "weaviate/raft/\(name)", kind: .log, severity: .info, title: "",
            subject: .service(service), first: time(first), last: time(last)))
      }
      add("starting", 0, 0)
      add("join-attempt", 1, last)
      if let leader { add("leader-found", leader, leader) }
    }
    let logs = services.map { ServiceLog(service: $0, first: time(0), last: time(100)) }
    return LogChecks.findings(in: FindingSet(findings), logs: logs).map(\.id)
      .filter { $0.hasPrefix("weaviate/rejoin/") }
  }

  @Test func stillJoiningWithALeaderIsAFault() {
    #expect(Self.ids(["a", "b"], until: 99) == ["weaviate/rejoin/several-without-end"])
  }

  @Test func aStartThatEndedIsNone() {
    #expect(Self.ids(["a", "b"], until: 20).isEmpty)
  }

  @Test func withoutALeaderItIsSomethingElse() {
    #expect(Self.ids(["a", "b"], until: 99, leader: nil).isEmpty)
  }

  @Test func oneNodeIsARisk() {
    #expect(Self.ids(["a"], until: 99) == ["weaviate/rejoin/one-without-end"])
  }
}
