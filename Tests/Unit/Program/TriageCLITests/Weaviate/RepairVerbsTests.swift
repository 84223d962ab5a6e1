import Diagnosis
import Testing

@testable import TriageCLI

struct RepairVerbsTests {
  @Test func remediesCanNameEveryRepairCommand() {
    #expect(Set(ClusterVerb.allCases) == Set(CommandRegistry.repairs.map { $0.verb }))
  }
}
