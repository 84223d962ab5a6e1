import Findings
import Testing
import Weaviate
import WeaviateAdmin

@testable import WeaviateTriage

struct LastingDamageTests {
  @Test(arguments: [("killed", true), ("other", false)])
  func aKillAtTheMemoryLimitStandsWhileItsNodeIsDamaged(damaged: String, stands: Bool) {
    let kill = Finding(
      id: "container/memory-limit-once-reached", kind: .container, severity: .info, title: "",
      subject: .service("killed"))
    let damage = Finding(
      id: "weaviate/api/count-wrong", kind: .api, severity: .error, title: "",
      subject: .service(damaged))
    let lasting = LastingDamage(
      found: FindingSet([kill, damage]),
      cluster: ClusterView(expected: [ExpectedNode(service: "killed", node: nil)], responses: []),
      records: [], inspections: [], journal: RepairJournal())
    #expect(lasting.findings.map(\.id) == (stands ? ["container/memory-limit-reached"] : []))
  }
}
