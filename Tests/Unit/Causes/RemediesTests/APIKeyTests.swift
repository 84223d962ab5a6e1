import StackModel
import Findings
import Testing

@testable import Diagnosis
@testable import Remedies

struct APIKeyTests {
  private static var scope: StepScope {
    var service = DeployedService("db")
    service.container = "shop-db-1"
    let stack = Deployment(services: [service])
    var steps = StepValues()
    steps.apiKey = APIKey(variable: "KEY", service: "db", setting: "ALLOWED_KEYS", position: 2)
    steps.shell = ["curl-db": "curl -H \"Authorization: Bearer $KEY\""]
    return StepScope(stack: stack, values: steps, services: ["db"])
  }

  private static func steps(_ command: String) -> [Remedy.Step] {
    let step = Remedy.Step("Ask it", command: scope.command(command))
    return scope.values.apiKey?.prependingExport(to: [step], scope) ?? []
  }

  @Test func aStepThatNeedsTheKeyHasOneBeforeItThatReadsIt() {
    let steps = Self.steps("{curl-db} localhost:80")
    #expect(steps.count == 2)
    #expect(
      steps.first?.command
        == "export KEY=\"$(docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' "
        + "shop-db-1 | sed -n 's/^ALLOWED_KEYS.//p' | cut -d , -f 2)\"")
  }

  @Test func thisProgramNeedsItToo() {
    #expect(Self.steps("logtriage cluster copy --from a --to b").count == 2)
  }

  @Test func otherStepsNeedNone() {
    #expect(Self.steps("docker compose up -d").count == 1)
    #expect(Self.steps("logtriage cluster verify").count == 1)
  }

  @Test func aSingleCommandReadsItFirst() {
    let key = Self.scope.values.apiKey
    #expect(key?.prependingExport(to: "curl $KEY", Self.scope).split(separator: "\n").count == 2)
    #expect(key?.prependingExport(to: "docker ps", Self.scope) == "docker ps")
  }
}
