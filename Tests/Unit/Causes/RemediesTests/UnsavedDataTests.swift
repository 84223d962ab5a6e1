import ComposeFile
import StackModel
import Findings
import Testing

@testable import Diagnosis
@testable import Remedies

struct UnsavedDataTests {
  private static let fix = SettingChange(
    service: "db", path: "environment.DATA", value: "/volume")

  private static func saved(
    _ commands: String..., changes: [SettingChange] = [],
    id: String = "compose/data-path-not-on-volume"
  ) -> [Remedy.Step] {
    let finding = Finding(
      id: id, kind: .compose, severity: .info, title: "t", subject: .service("db"),
      values: ["in-container": ["/data"]], fixes: [fix])
    var service = DeployedService("db")
    service.container = "shop-db-1"
    service.isComposed = true
    var stack = Deployment(services: [service])
    stack.assessDataLoss(in: ComposeProject { _ in nil }, containers: [], FindingSet([finding]))
    var changes = changes
    var writer = StepWriter(StepScope(stack: stack, services: ["db"]))
    let steps = writer.steps(commands.map { StepTemplate("Do it", command: $0) })
    return UnsavedData(stack).saved(steps, &changes)
  }

  @Test(arguments: ["{up}", "{up-all}", "{compose} up -d web db; date", "{run:sh} -c 'mv a b'"])
  func dataIsCopiedOutBeforeANewContainer(command: String) {
    #expect(
      Self.saved(command)[0].operations.map(\.action) == [
        .copyOut(path: "/data", archive: "db-data.tar")
      ])
  }

  @Test func theCopyIsComparedBeforeItIsMounted() throws {
    let command = try #require(Self.saved("{up}")[0].command)
    let compared = try #require(command.firstRange(of: "shop-db-1:/data/. - | cmp - db-data.tar"))
    #expect(command[compared.upperBound...].contains("tar -xpf db-data.tar"))
  }

  @Test func dataOfAWeaviateNodeIsCopiedOutToo() {
    #expect(Self.saved("{up-all}", id: "compose/weaviate/data-path-not-on-volume").count == 2)
  }

  @Test(arguments: [("{stop}", false), ("{logs}", true)])
  func onlyWhatRanBeforeIsStartedAgain(first: String, isStarted: Bool) {
    #expect(Self.saved(first, "{up}")[1].command?.contains("compose start db") == isStarted)
  }

  @Test(arguments: ["{restart}", "{run:df} -h", "echo docker compose up -d"])
  func otherStepsLeaveItWhereItIs(command: String) {
    #expect(Self.saved(command).count == 1)
  }

  @Test func aRemedyThatMovesTheDataItselfStaysAsItIs() {
    #expect(Self.saved("{up-all}", changes: [Self.fix]).count == 1)
  }
}
