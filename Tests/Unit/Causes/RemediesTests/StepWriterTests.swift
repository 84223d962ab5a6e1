import StackModel
import Findings
import Testing

@testable import Diagnosis
@testable import Remedies

struct StepWriterTests {
  private static func stack(composed: Bool = true) -> Deployment {
    var services = [DeployedService("db"), DeployedService("app")]
    services[0].product = "postgres"
    for index in services.indices { services[index].isComposed = composed }
    var stack = Deployment(services: services)
    stack.composeFile = composed ? "compose.yaml" : nil
    return stack
  }

  private static func steps(
    _ step: StepTemplate, composed: Bool = true, found: [String: [String]] = [:],
    fixes: [SettingChange] = []
  ) -> (steps: [Remedy.Step], changes: [SettingChange]) {
    var writer = StepWriter(
      StepScope(stack: stack(composed: composed), services: ["app", "db"], found: found),
      changes: fixes)
    let steps = writer.steps([step])
    return (steps, writer.changes)
  }

  @Test func aRoleSelectsItsService() {
    let (steps, _) = Self.steps(StepTemplate("Ask it", command: "{postgres.exec} pg_isready"))
    #expect(steps.first?.command == "docker compose exec -T db pg_isready")
  }

  @Test func withoutAKnownContainerTheStepIsASentence() {
    let (steps, _) = Self.steps(StepTemplate("Look", command: "{logs}"), composed: false)
    #expect(steps == [Remedy.Step("Look")])
  }

  @Test(arguments: [
    (true, Remedy.Step("Migrate", command: "docker compose exec app migrate")),
    (false, Remedy.Step("Migrate: `docker compose exec SERVICE migrate`")),
  ])
  func aProductsFixHasACommandOnlyForADeployedService(composed: Bool, step: Remedy.Step) {
    let fix = ProductFix("Migrate: `docker compose -f {compose-file} exec {service} migrate`")
    #expect(fix.step(StepScope(stack: Self.stack(composed: composed), services: ["app"])) == step)
  }

  @Test func anUnknownPlaceholderSelectsTheFallback() {
    let other = StepTemplate("Look for it", command: "docker ps")
    let step = StepTemplate(action: "Remove it", command: "rm {found.path}", otherwise: [other])
    #expect(Self.steps(step).steps.map(\.action) == ["Look for it"])
  }

  @Test func aKnownPlaceholderNeedsNoFallback() {
    let other = StepTemplate("Look for it", command: "docker ps")
    let step = StepTemplate(action: "Remove it", command: "rm {found.path}", otherwise: [other])
    #expect(Self.steps(step, found: ["path": ["x"]]).steps.map(\.command) == ["rm x"])
  }

  @Test func withoutAnotherStepItHasNoCommand() {
    let (steps, _) = Self.steps(StepTemplate("Empty {found.path}", command: "rm {found.path}"))
    #expect(steps == [Remedy.Step("Empty the path")])
  }

  @Test func aStepIsRepeatedForEachRow() {
    let step = StepTemplate(action: "Look at all", command: "{exec} ls", list: "services")
    #expect(
      Self.steps(step).steps.map(\.command) == [
        "docker compose exec -T app ls\ndocker compose exec -T db ls"
      ])
  }

  @Test func stepsWithDifferentActionsAreNotMerged() {
    let step = StepTemplate(action: "Look at {service}", command: "{exec} ls", list: "services")
    #expect(Self.steps(step).steps.map(\.action) == ["Look at app", "Look at db"])
  }

  @Test func aSettingBecomesAChange() {
    let step = StepTemplate(
      action: "More room", settings: [.init(path: "shm_size", value: "256m")], owner: "postgres")
    #expect(
      Self.steps(step).changes == [SettingChange(service: "db", path: "shm_size", value: "256m")])
  }

  @Test func aFindingsChangeOfTheSamePathStands() {
    let fix = SettingChange(service: "db", path: "shm_size", value: "1g")
    let step = StepTemplate(action: "More room", settings: [.init(path: "shm_size", value: "256m")])
    #expect(Self.steps(step, fixes: [fix]).changes == [fix])
  }

  @Test func withoutAComposeFileTheSettingIsNamed() {
    let step = StepTemplate(action: "More room", settings: [.init(path: "shm_size", value: "256m")])
    #expect(
      Self.steps(step, composed: false).steps.first?.action
        == "More room: set app.shm_size to 256m in the compose file")
  }

  @Test func aCheckShowsItsExpectedOutput() {
    let step = StepTemplate(
      action: "Start", command: "{up}", check: "{exec} true", expected: "nothing")
    #expect(
      Self.steps(step).steps.first?.verify
        == "docker compose exec -T app true   # expected: nothing")
  }
}
