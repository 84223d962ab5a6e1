import StackModel
import Testing

@testable import Diagnosis
@testable import Remedies

struct ServiceCommandsTests {
  private static func command(_ name: String, _ change: (inout DeployedService) -> Void) -> String?
  {
    var service = DeployedService("db")
    service.container = "db"
    change(&service)
    return StepScope(stack: Deployment(services: [service]), services: ["db"]).command("{\(name)}")
  }

  @Test func theUserOfTheDatabaseIsThatOfItsEnvironment() {
    let command = Self.command("sql") {
      $0.product = "postgres"
      $0.isComposed = true
      $0.environment = ["POSTGRES_USER": "shop"]
    }
    #expect(command == "docker compose exec -T db psql -U shop -d shop")
  }

  @Test func anUnknownEnvironmentIsReadInTheContainer() {
    let command = Self.command("sql") { $0.product = "postgres" }
    #expect(command?.contains("u=${POSTGRES_USER:-") == true)
  }

  @Test(arguments: [("MYSQL_ROOT_PASSWORD_FILE", true), ("MYSQL_ROOT_PASSWORD", false)])
  func thePasswordOfRootIsReadWhereTheServerHasIt(variable: String, isInFile: Bool) {
    let command = Self.command("sql") {
      $0.product = "mariadb"
      $0.environment = [variable: "/run/secrets/root"]
    }
    #expect(command?.contains("cat \"$MYSQL_ROOT_PASSWORD_FILE\"") == isInFile)
  }

  @Test func podmanComposeGetsThePasswordOfRedisToo() {
    var service = DeployedService("db")
    service.container = "db"
    service.isComposed = true
    service.command = ["redis-server", "--requirepass", "hunter2"]
    var stack = Deployment(services: [service])
    stack.site.deployer = .podmanCompose
    let command = StepScope(stack: stack, services: ["db"]).command("{redis-cli}")
    #expect(command?.hasPrefix("docker exec -i -e REDISCLI_AUTH=") == true)
  }

  @Test func whatIsNoDatabaseHasNoClient() {
    #expect(Self.command("sql") { $0.product = "nginx" } == nil)
  }

  @Test(arguments: ["up", "recreate", "restart", "exec", "logs", "container", "run:ls", "compose"])
  func theNameOfALogGivesNoCommand(name: String) {
    #expect(Self.command(name) { $0.container = nil } == nil)
  }

  @Test func aContainerOutsideComposeIsNotRecreated() {
    #expect(Self.command("recreate") { _ in } == nil)
  }

  @Test func recreatingNamesTheProjectAndSparesDependencies() {
    var service = DeployedService("db")
    service.isComposed = true
    var stack = Deployment(services: [service])
    stack.project = "shop"
    stack.invocation = ComposeInvocation(project: stack.project, files: ["a b.yml"])
    #expect(
      StepScope(stack: stack, services: ["db"]).command("{up}")
        == "docker compose -p shop -f 'a b.yml' up -d --no-deps --pull missing db")
  }

  @Test(arguments: [
    ("uploads", "/data", true), ("./db", "/data", true), ("./src", "/data/app", false),
    (".", "/data", false), ("/home/me", "/data", false), ("./../db", "/data", false),
  ])
  func onlyADataMountMayChangeItsOwner(source: String, target: String, isData: Bool) {
    var service = DeployedService("db")
    service.mounts = [.init(source: source, target: target, isReadOnly: false)]
    let scope = StepScope(
      stack: Deployment(services: [service]), services: ["db"],
      found: ["path": [target + "/x"], "data": ["/data"]])
    #expect((scope.command("{mount-data}") != nil) == isData)
  }

  @Test func noCommandContainsAPassword() {
    let command = Self.command("redis-cli") {
      $0.command = ["redis-server", "--requirepass", "hunter2"]
    }
    #expect(command?.contains("hunter2") == false)
  }

  @Test func aProgramRunsBesideAServiceThatIsDown() {
    let command = Self.command("run:ls") { $0.image = "shop:1" }
    #expect(command == "docker run --rm -i --volumes-from db --entrypoint ls shop:1")
  }
}
