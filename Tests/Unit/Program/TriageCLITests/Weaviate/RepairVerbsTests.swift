import Testing

@testable import TriageCLI
@testable import WeaviateTriage

@Suite struct RepairVerbsTests {
  @Test func remediesCanNameEveryRepairCommand() {
    #expect(ClusterCommands.verbs == CommandRegistry.repairs.map { $0.syntax.name[1] })
  }
}
