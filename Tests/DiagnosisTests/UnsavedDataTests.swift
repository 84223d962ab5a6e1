import Findings
import Testing

@testable import Diagnosis

@Suite struct UnsavedDataTests {
  private static let fix = SettingChange(
    service: "db", path: "environment.DATA", value: "/volume")

  private static func saved(
    _ commands: String..., changes: [SettingChange] = [],
    id: String = "compose/data-path-not-on-volume"
  ) -> [Remedy.Step] {
    let finding = Finding(
      id: id, kind: .compose, severity: .info, title: "t", subject: .service("db"),
      values: ["in-container": ["/data"]], fixes: [fix])
    var service = KnownService("db")
    service.container = "shop-db-1"
    service.isComposed = true
    var base = EvidenceBase(findings: FindingSet([finding]))
    base.stack = KnownStack(services: [service])
    var changes = changes
    let text = PassageText(base: base, observations: Observations(base))
    return UnsavedData(text).saved(
      commands.map { Remedy.Step("Start", command: $0) }, &changes)
  }

  @Test(arguments: [
    "docker compose up -d db", "docker compose up -d", "docker compose up -d web db; date",
    "for s in db; do docker compose up -d --no-deps $s && date; done",
    "docker compose run --rm --entrypoint sh db -c 'mv /data/a /data/b'",
  ])
  func dataIsCopiedOutBeforeANewContainer(command: String) {
    #expect(
      Self.saved(command).first?.command
        == "docker compose stop db && \(Self.copy) || { docker compose start db; false; }\n"
        + "docker compose start db")
  }

  @Test func dataOfAWeaviateNodeIsCopiedOutToo() {
    let steps = Self.saved(
      "docker compose up -d", id: "compose/weaviate/data-path-not-on-volume")
    #expect(steps.count == 2)
  }

  @Test func whatWasStoppedBeforeStaysSo() {
    let steps = Self.saved("docker compose stop db", "docker compose up -d")
    #expect(steps[1].command == Self.copy + " || false")
  }

  @Test(arguments: [
    "docker compose up -d web", "docker compose restart db",
    "docker compose run --rm -d --entrypoint sleep db 120",
  ])
  func otherStepsLeaveItWhereItIs(command: String) {
    #expect(Self.saved(command).count == 1)
  }

  @Test func aRemedyThatMovesTheDataItselfStaysAsItIs() {
    #expect(Self.saved("docker compose up -d", changes: [Self.fix]).count == 1)
  }

  private static let copy =
    "docker cp --archive shop-db-1:/data db-data.$$ && "
    + "{ [ ! -e db-data ] || mv db-data db-data.$(date +%s); } && mv db-data.$$ db-data"
}
