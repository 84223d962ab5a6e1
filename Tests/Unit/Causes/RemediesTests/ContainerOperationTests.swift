@testable import Diagnosis
@testable import Remedies
import ComposeFile
import StackModel
import Testing
import YAML

struct ContainerOperationTests {
  private static func invocation(_ labels: [String: String]) -> ComposeInvocation? {
    let known = [
      "project": "shop", "project.working_dir": "/srv", "project.config_files": "/srv/compose.yaml",
    ]
    let all = known.merging(labels) { $1 }.map { ("com.docker.compose.\($0.key)", $0.value) }
    return ComposeInvocation(labels: Dictionary(uniqueKeysWithValues: all))
  }

  @Test(arguments: [
    ([:], "-p shop -f compose.yaml"),
    (
      ["project.config_files": "/srv/a,b.yaml,/opt/prod.yaml"],
      "-p shop -f a,b.yaml -f /opt/prod.yaml"
    ),
    (
      ["project.config_files": "/srv/deploy/a.yaml"],
      "-p shop --project-directory . -f deploy/a.yaml"
    ),
    (["project.environment_file": "/srv/prod.env"], "-p shop -f compose.yaml --env-file prod.env"),
    (["version": "1.29.2", "project.config_files": "a.yml"], "--compatibility -p shop -f a.yml"),
  ])
  func theLabelsGiveTheOptions(labels: [String: String], options: String) {
    #expect(Self.invocation(labels)?.options()?.joined(separator: " ") == options)
  }

  @Test func aFileThatLooksLikeAnOptionGivesNone() {
    #expect(Self.invocation(["project.config_files": "/srv/--help"])?.options() == nil)
  }

  @Test func filesOfOneNameStayApartInABundle() {
    let files = "/srv/deploy/compose.yaml,/srv/compose.yaml,/opt/prod.yaml"
    #expect(
      Self.invocation(["project.config_files": files])?.bundleNames == [
        "deploy/compose.yaml": "1-compose.yaml", "compose.yaml": "compose.yaml",
        "/opt/prod.yaml": "prod.yaml",
      ])
  }

  private static func command(
    _ action: ContainerOperation.Action, change: (inout Deployment) -> Void = { _ in }
  ) -> String? {
    var service = DeployedService("api")
    (service.isComposed, service.container, service.runningImage) = (true, "shop-api-1", "api:1")
    var stack = Deployment(services: [service])
    change(&stack)
    return ContainerOperation.command(of: [stack.operation(action, on: stack.services[0])])
  }

  @Test func aContainerIsRecreatedFromItsOwnFiles() {
    let command = Self.command(.recreate(.same)) { stack in
      stack.invocation = ComposeInvocation(files: ["a.yaml"])
      stack.services[0].invocation = ComposeInvocation(files: ["b.yaml"])
    }
    #expect(command == "docker compose -f b.yaml up -d --no-deps --pull never api")
  }

  /// The `--pull` of an action on api, which depends on db.
  private static func pull(_ action: ContainerOperation.Action, api: String, db: String) -> String?
  {
    let text =
      "services: {api: {image: a, pull_policy: \(api)}, db: {image: b, pull_policy: \(db)}}"
    let written = ComposeProject { path in path == "compose.yaml" ? Array(text.utf8) : nil }
    let command = Self.command(action) { stack in
      stack.services.append(DeployedService("db"))
      stack.services[0].dependencies = ["db"]
      for index in stack.services.indices {
        stack.services[index].written = written[service: stack.services[index].service]
      }
    }
    return command?.split(separator: " ").drop { word in word != "--pull" }.prefix(2)
      .joined(separator: " ")
  }

  @Test(arguments: [ContainerOperation.Image.same, .named, .built, .newest], ["never", "build"])
  func `Nothing is pulled against the policy`(image: ContainerOperation.Image, policy: String) {
    #expect(Self.pull(.recreate(image), api: policy, db: "always") == "--pull never")
  }

  @Test(arguments: [
    (ContainerOperation.Image.same, "never"), (.named, "missing"), (.newest, "always"),
  ])
  func `The policy always renews no image unasked`(image: ContainerOperation.Image, pull: String) {
    #expect(Self.pull(.recreate(image), api: "always", db: "never") == "--pull \(pull)")
  }

  @Test(arguments: [
    ("missing", "never", ""), ("never", "never", "--pull never"),
    ("always", "never", "--pull never"), ("always", "missing", "--pull missing"),
  ])
  func `The policy of a dependency counts where it is started too`(
    api: String, db: String, pull: String
  ) {
    #expect(Self.pull(.create, api: api, db: db) == pull)
  }

  @Test(arguments: [(ContainerOperation.Image.same, "--no-build api"), (.built, "--build api")])
  func anImageIsBuiltOnlyIfThatIsTheRepair(image: ContainerOperation.Image, end: String) {
    #expect(
      Self.command(.recreate(image)) { $0.services[0].isBuilt = true }?.hasSuffix(end) == true)
  }

  @Test(arguments: [
    (ContainerOperation.Action.recreate(.same), "never --scale api=2 api"),
    (.create, "missing --scale api=2 --scale worker=3 api"),
  ])
  func replicasStay(action: ContainerOperation.Action, end: String) {
    let command = Self.command(action) {
      $0.scale = ["api": 2, "worker": 3, "unrelated": 4]
      $0.services[0].dependencies = ["worker"]
    }
    #expect(command?.hasSuffix(end) == true)
  }

  @Test func podmanComposeGetsNoOptionThatItLacks() {
    var invocation = ComposeInvocation(files: ["deploy/a.yaml"])
    (invocation.folder, invocation.program) = ("/srv", .podman)
    #expect(
      Self.command(.recreate(.same)) { $0.invocation = invocation }
        == "docker rm --force --ignore shop-api-1\npodman-compose -f deploy/a.yaml up -d --no-deps api"
    )
  }

  @Test func aModeIsChangedOnTheVolumesOfTheContainer() {
    let end = "--volumes-from shop-api-1 --entrypoint chmod api:1 -R u+w /data"
    #expect(Self.command(.changeMode("u+w", path: "/data"))?.hasSuffix(end) == true)
  }

  @Test func anOwnerThatLooksLikeAnOptionGivesNoCommand() {
    #expect(Self.command(.changeOwner("--reference=/", path: "/data")) == nil)
  }

  @Test(arguments: [
    ("operation: restart", Remedy.StepKind.automatic), ("command: '{restart}'", .manual),
    ("command: '{exec} true', automatic: true", .manual),
  ])
  func onlyAnOperationIsAutomatic(keys: String, kind: Remedy.StepKind) throws {
    var service = DeployedService("api")
    service.isComposed = true
    var writer = StepWriter(StepScope(stack: Deployment(services: [service]), services: ["api"]))
    let step = try #require(writer.steps(try Self.steps(keys)).first)
    #expect(step.kind == kind && step.command != nil)
  }

  @Test(arguments: ["operation: delete", "operation: run", "operation: stop, command: ls"])
  func aWrongOperationIsAnError(keys: String) {
    #expect(throws: CauseFileError.self) { try Self.steps(keys) }
  }

  private static func steps(_ keys: String) throws -> [StepTemplate] {
    let text =
      "title: t\nevidence: [{finding: a/b, strength: always}]\nremedy: {title: t, steps: [{do: d, \(keys)}]}"
    return try CauseFile.read(YAMLStream(Array(text.utf8)).documents[0], id: "a/b", path: "a.yaml")
      .remedy?.steps ?? []
  }

  @Test(arguments: [("shop_api_1", true), ("shop-api-1", false)])
  func namesWithUnderscoresAreKept(name: String, isKept: Bool) {
    let labels = [
      "com.docker.compose.project": "shop", "com.docker.compose.service": "api",
      "com.docker.compose.container-number": "1",
    ]
    #expect(
      ComposeInvocation(labels: labels, container: name)?.options()?.contains("--compatibility")
        == isKept)
  }

  @Test(arguments: [([], "start api"), (["seed"], "--no-deps api db")])
  func aStartRunsNoFinishedJobAgain(finished: [String], ending: String) {
    var api = DeployedService("api")
    (api.dependencies, api.finishedJobs) = (["db", "seed"], Set(finished))
    let start = ContainerOperation(action: .start, service: api, invocation: Self.invocation([:]))
    #expect(ContainerOperation.command(of: [start])?.hasSuffix(ending) == true)
  }

  @Test func aServiceIsRecreatedWithItsProvider() {
    var api = DeployedService("api")
    api.providers = ["cloud"]
    let up = ContainerOperation(
      action: .recreate(.same), service: api, invocation: Self.invocation([:]))
    #expect(ContainerOperation.command(of: [up])?.hasSuffix(" api cloud") == true)
  }
}
