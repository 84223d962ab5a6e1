import Docker
import Findings
import Intake
import Testing
import Weaviate

@testable import WeaviateTriage

struct EmptyStartTests {
  @Test(arguments: [
    (["gossip/no-private-address"], false), (["raft/no-state-on-disk"], false),
    (["raft/no-state-on-disk", "shard/created"], true), (["startup/config-invalid"], true),
    ([], true),
  ])
  func theWarningNeedsAPredecessorThatMayHaveHadData(earlier: [String], isWarned: Bool) {
    let now = Timestamp(nanoseconds: 0)
    func finding(_ name: String) -> Finding {
      Finding(
        id: "weaviate/\(name)", kind: .log, severity: .info, title: name, subject: .service("db"),
        last: now)
    }
    var node = ContainerInspection()
    (node.id, node.service, node.created) = ("new", "db", now)
    node.labels["com.docker.compose.replace"] = "db-1"
    var log = KeptLog(id: "old", name: "db-1", service: "db", seen: now, activity: Activity())
    log.findings = earlier.map(finding)
    var history = StackHistory()
    history.logs = earlier.isEmpty ? [] : [log]
    let starts = RecentStarts(
      ClusterView(expected: [ExpectedNode(service: "db", node: "db")], responses: []),
      containers: [node], found: FindingSet([finding("raft/no-state-on-disk")]), now: now)
    #expect((starts.emptyStartWarning(after: history) != nil) == isWarned)
  }
}
