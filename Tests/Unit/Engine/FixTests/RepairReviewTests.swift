import Intake
import StackModel
import Analysis
@testable import Diagnosis
@testable import Docker
@testable import Fixing
import TestSupport
import Testing

/// The review against a `docker` that is a shell script, for answers that no engine gives on demand.
struct RepairReviewTests {
  /// The obstacles to a new container of `api`; `answers` are cases that go before the usual ones.
  private static func kinds(
    _ answers: String = "", settings: String = "mem_limit: 64", isStrict: Bool = true
  )
    throws
    -> [Remedy.Obstacle.Kind]
  {
    let folder = try TemporaryFolder()
    let inspect = """
      [{"Id": "c1", "Name": "/shop-api-1", "Image": "sha256:aa", "State": {"Status": "running"},
        "ImageManifestDescriptor": {"digest": "sha256:dd"}, "HostConfig": {"Memory": 64},
        "NetworkSettings": {"Networks": {"shop_default": {}}},
        "Config": {"Image": "api", "Labels": {
          "com.docker.compose.project": "shop", "com.docker.compose.service": "api",
          "com.docker.compose.version": "2.40.1", "com.docker.compose.config-hash": "h1",
          "com.docker.compose.project.config_files": "\(folder.path)/compose.yaml"}}}]
      """
    try folder.write("inspect.json", inspect)
    try folder.write(
      "compose.yaml",
      "services: {api: {image: api, \(settings)}}\nsecrets: {key: {environment: KEY}}\n"
        + "networks: {a: {name: shop_default}, b: {name: shop_b}}\n")
    let script = """
      #!/bin/sh
      cd \(folder.path)
      case "$*" in
        \(answers)
        *--dry-run*) echo Container shop-api-1 Running;;
        *config) cat compose.yaml;;
        *--hash*) echo api h1;;
        container*) cat inspect.json;;
        image*) echo sha256:aa;;
      esac
      """
    // A copy by another process is open for writing in no child of a parallel test.
    try folder.write("script", script)
    try folder.shell("install -m 755 script docker")
    let containers = try ContainerInspection.list(json: Array(inspect.utf8))
    let site = try ProjectSite(
      containers, ["LOGTRIAGE_DOCKER": folder.path + "/docker", "PATH": "/usr/bin:/bin"])
    var step = Remedy.Step("Recreate api")
    step.operations = [
      ContainerOperation(
        action: .recreate(.same), service: DeployedService("api"),
        invocation: containers[0].invocation
      )
    ]
    let remedy = Remedy(cause: "a/b", title: "", steps: [step])
    return withExtendedLifetime(folder) {
      RepairReview(site, isStrict: isStrict).review([remedy]).remedies.flatMap(\.obstacles).map(
        \.kind)
    }
  }

  @Test(arguments: [0, 1]) func onlyACopyThatSucceedsProvesAFileEmpty(status: Int) throws {
    #expect(
      try Self.kinds("diff*) echo A /app/a;; cp*) exit \(status);;").contains(.unsavedData)
        == (status == 1))
  }

  @Test(arguments: [true, false]) func aMissingAnswerStopsAChangeButNoReport(isStrict: Bool) throws
  {
    #expect(try Self.kinds("diff*) exit 1;;", isStrict: isStrict).isEmpty != isStrict)
  }

  @Test(arguments: ["KEY", "OTHER_KEY"]) func aSecretNeedsItsVariable(name: String) throws {
    let kinds = try Self.kinds("*--environment) echo \(name)=1;;", settings: "secrets: [key]")
    #expect(kinds.contains(.unsetVariable) == (name != "KEY"))
  }

  @Test(arguments: ["dd", "ee"]) func aRebuildCountsByItsContent(digest: String) throws {
    let kinds = try Self.kinds("*--platform*) echo sha256:\(digest);; image*) echo sha256:bb;;")
    #expect(kinds.isEmpty == (digest == "dd"))
  }

  @Test(arguments: [
    ("5.5.1", "mem_limit: 64", true), ("5.5.1", "mem_limit: 32", false), ("5.5.1", "", false),
    ("5.5.1", "mem_limit: 64, pid: host", false), ("2.40.1", "mem_limit: 64", false),
  ])
  func afterAnUpgradeOfComposeTheSettingsDecide(version: String, settings: String, isSame: Bool)
    throws
  {
    let answers =
      "*--dry-run*) echo shop-api-1 Recreate;; *--hash*) echo api h2;; *--short) echo \(version);;"
    #expect(try Self.kinds(answers, settings: settings).isEmpty == isSame)
  }

  @Test(arguments: [("mem_limit: 64, models: [llm]", false), ("mem_limit: 64", true)])
  func aServiceWithAModelGetsNoDryRun(settings: String, isRun: Bool) throws {
    #expect(
      try Self.kinds("*--dry-run*) echo shop-api-1 Creating;;", settings: settings).isEmpty != isRun
    )
  }

  @Test(arguments: [true, false]) func anImageWithoutAnAnswerIsNoChange(isStrict: Bool) throws {
    #expect(try Self.kinds("image*) exit 1;;", isStrict: isStrict).isEmpty != isStrict)
  }

  @Test(arguments: [
    ("mem_limit: 32", true), ("mem_limit: 64, networks: [b]", true),
    ("mem_limit: 64, networks: [a]", false), ("mem_limit: 64, networks: [a, b]", false),
  ])
  func whatAContainerGotByHandWouldBeLost(settings: String, isLost: Bool) throws {
    #expect(try Self.kinds(settings: settings).contains(.otherChanges) == isLost)
  }

  @Test(arguments: [("a/order", true, true), ("app.pid", true, false), ("app.pid", false, true)])
  func aTmpfsHoldsDataUnlessItIsSeenNotTo(file: String, isReadable: Bool, isLost: Bool) throws {
    let root = try TemporaryFolder()
    try root.write("spool/" + file, "1")
    var container = ContainerInspection()
    container.tmpfsPaths = ["/run", "/spool"]
    let obstacle = withExtendedLifetime(root) {
      MemoryFiles.obstacle(in: container, root: isReadable ? root.path : nil)
    }
    #expect((obstacle != nil) == isLost)
  }
}
