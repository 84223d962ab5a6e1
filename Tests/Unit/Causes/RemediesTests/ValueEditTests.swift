import Docker
import Findings
import Remedies
import StackModel
import Testing

@testable import Diagnosis

struct ValueEditTests {
  private static func login(server: String, client: String) -> Remedy {
    PlannedStack(
      """
      db:
        image: postgres
        environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: '\(server)'}
      app:
        image: app
        environment:
          DATABASE_URL: \(client)
      """, files: [".env": "PW=right\n"]
    ).remedy(.wrongCredentials, of: "app")
  }

  @Test(arguments: [
    ("right", "postgres://shop:wrong@db/shop", "postgres://shop:right@db/shop"),
    ("${PW}", "postgres://shop:wrong@db/shop", "postgres://shop:${PW}@db/shop"),
    ("a@b/c", "postgres://db/shop", "postgres://shop:a%40b%2Fc@db/shop"),
    ("ab$$cd9", "postgres://shop:ab$cd9@db/shop", "postgres://shop:ab$$cd9@db/shop"),
  ])
  func theClientGetsTheServersLogin(server: String, client: String, wanted: String) {
    let remedy = Self.login(server: server, client: client)
    #expect(remedy.after.hasSuffix("DATABASE_URL: \(wanted)\n"))
    #expect(remedy.commands == ["docker compose -p shop up -d --no-deps --pull never app"])
  }

  @Test func aLoginThatAgreesStays() {
    #expect(Self.login(server: "right", client: "postgres://shop:right@db/shop").edits.isEmpty)
  }

  @Test(arguments: [("256", ["compose.yaml:2 64m>384m"]), ("32", [])])
  func aMemoryLimitExceedsWhatTheProgramMayUse(megabytes: String, changed: [String]) {
    let stack = PlannedStack(
      "cache: {image: memcached, command: memcached -m \(megabytes), mem_limit: 64m}")
    #expect(stack.remedy("docker/oom-killed", .outOfMemory, of: "cache").changed == changed)
  }

  @Test(arguments: [("64m", ["128m"]), ("96m", ["160m"]), ("1g", []), ("-1", [])])
  func aHigherMemoryLimitKeepsTheSwap(total: String, raised: [String]) {
    var stack = PlannedStack("app: {image: shop, mem_limit: 64m, memswap_limit: \(total)}")
    stack.changes = [SettingChange(service: "app", path: "mem_limit", value: "128m")]
    #expect(stack.remedy(.outOfMemory, of: "app").changes.compactMap(\.value) == ["128m"] + raised)
  }

  @Test(arguments: [
    ("  wait 5s;\n", "  wait 600s;\n"), ("  wait 20m;\n", "  wait 40m;\n"), ("", "  wait 600s;\n"),
  ])
  func aLimitIsRaisedOrAdded(old: String, new: String) {
    var stack = PlannedStack(
      "proxy: {image: nginx, volumes: ['./a.conf:/a.conf']}",
      files: ["a.conf": "server {\n\(old)  location / {}\n}\n"])
    stack.limit = Cause.Limit(product: "nginx", setting: "wait", value: "600s", block: "server")
    #expect(
      stack.remedy(.limitReached, of: "proxy").after == "server {\n\(new)  location / {}\n}\n")
  }

  @Test(arguments: [("evrysec", ["a.conf:1 evrysec>everysec"]), ("hourly", [])])
  func aMisspeltValueBecomesTheOfferedOne(value: String, changed: [String]) {
    var stack = PlannedStack(
      "db: {image: db, volumes: ['./a.conf:/a.conf']}", files: ["a.conf": "sync \(value)\n"])
    stack.logs["db"] = [">>> 'sync \(value)'", "must be one of: always, everysec"]
    #expect(stack.remedy(.settingInvalid, of: "db").changed == changed)
  }

  @Test func theOddMemberGetsTheNameOfTheOthers() {
    var stack = PlannedStack(
      """
      a: {image: bus, command: --cluster orders}
      b: {image: bus, command: --cluster orders}
      c: {image: bus, command: --cluster order}
      """)
    for name in ["a", "b", "c"] { stack.logs[name] = ["name \"order\" does not match \"orders\""] }
    #expect(stack.remedy(.clusterMembership, of: "a").changed == ["compose.yaml:4 order>orders"])
  }

  @Test(arguments: [("#!/bin/sh\r\nrun\r\n", "#!/bin/sh\nrun\n"), ("#!/bin/sh\nrun\n", "")])
  func aStartScriptGetsUnixLineEnds(script: String, after: String) {
    let stack = PlannedStack(
      "app: {image: app, entrypoint: /app/start.sh, volumes: ['./app:/app']}",
      files: ["app/start.sh": script, "app/other.sh": "#!/bin/sh\r\n"])
    #expect(stack.remedy(.startCommandBroken, of: "app").after == after)
  }

  @Test(arguments: [("python:3-slim", true), ("shop:1", false)])
  func aHealthCheckUsesTheInterpreterOfTheImage(image: String, isEdited: Bool) {
    var stack = PlannedStack(
      "app: {image: '\(image)', healthcheck: {test: curl -f localhost:80/up}}")
    stack.found("container/healthcheck-command-missing", "app")
    let remedy = stack.remedy("docker/healthcheck-broken", .settingInvalid, of: "app")
    #expect(remedy.after.contains("urlopen('http://localhost:80/up')") == isEdited)
  }

  @Test(arguments: [(200, true), (500, false)])
  func aHealthCheckRequestsAPathThatSucceeded(status: Int, isEdited: Bool) {
    var stack = PlannedStack("app: {image: app, healthcheck: {test: curl -f localhost:80/health}}")
    stack.answered("app", ["GET /healthz": status, "GET /health": 404])
    let remedy = stack.remedy("docker/healthcheck-broken", .settingInvalid, of: "app")
    #expect(remedy.after.contains("/healthz") == isEdited)
  }

  @Test(arguments: [true, false])
  func aClientThatGaveUpWaitsForItsServer(isDown: Bool) {
    var stack = PlannedStack("app:\n  image: app\n  depends_on: [db]\ndb:\n  image: postgres")
    stack.found("container/gave-up-early", "app", ["service": ["db"]])
    stack.containers = [ContainerInspection(service: "app")]
    stack.containers[0].state.status = isDown ? "created" : "running"
    #expect(stack.remedy(.notReadyYet, of: "app").after.contains("service_healthy") == isDown)
  }

  @Test(arguments: [("node/module-missing", true), ("python/module-missing", false)])
  func hiddenModulesGetAVolumeAndTheMountStays(finding: String, isEdited: Bool) {
    var stack = PlannedStack("app: {image: app, working_dir: /app, volumes: ['./src:/app']}")
    stack.found(finding, "app")
    let after = stack.remedy("docker/mount-hides-files", .fileMissing, of: "app").after
    #expect((after.contains("/app/node_modules") && after.contains("./src:/app")) == isEdited)
  }

  @Test func anInitScriptIsMountedRightButRunOnlyByHand() {
    let remedy = PlannedStack(
      "db: {image: postgres, volumes: ['./a.sql:/docker-entrypoint-init.d/a.sql']}"
    ).remedy(.databaseNotPrepared, of: "db")
    #expect(remedy.after.contains(":/docker-entrypoint-initdb.d/a.sql"))
    #expect(!remedy.isAutomatic)
  }

  @Test(arguments: [("8000", ["compose.yaml:2 80>8000"]), ("80", [])])
  func aHealthCheckUsesTheListeningPort(port: String, changed: [String]) {
    var stack = PlannedStack("app: {image: app, healthcheck: {test: curl -f localhost:80/up}}")
    stack.found("app/listening", "app", ["listening": [port]])
    #expect(
      stack.remedy("docker/healthcheck-broken", .settingInvalid, of: "app").changed == changed)
  }

  @Test(arguments: [(200, true), (500, false)])
  func aBalancerChecksAPathThatSucceeded(status: Int, isEdited: Bool) {
    var stack = PlannedStack(
      "lb: {image: haproxy, volumes: ['./a.cfg:/a.cfg']}\nweb: {image: web}",
      files: ["a.cfg": "option httpchk GET /health\nserver a web:80 check\n"])
    stack.answered("web", ["GET /ready": status, "GET /health": 404])
    let remedy = stack.remedy("haproxy/check-path-wrong", .settingInvalid, of: "lb")
    #expect(remedy.after.contains("GET /ready") == isEdited)
  }

  @Test(arguments: [
    ("POOL_SIZE", "pool_size = 5\n", "pool_size = 10\n"),
    ("rate_mb", "limits:\n  rate_mb: 4\n", "limits:\n  rate_mb: 8\n"),
    ("POOL_SIZE", "pool_size = 0\n", ""), ("POOL_SIZE", "min_pool_size = 5\n", ""),
  ])
  func theLimitThatARuleRaisesIsDoubled(setting: String, before: String, after: String) {
    var stack = PlannedStack(
      "pool: {image: pool, volumes: ['./a.ini:/a.ini']}", files: ["a.ini": before])
    stack.found("failure/limit-reached", "pool", ["raises": [setting]])
    #expect(stack.remedy(.limitReached, of: "pool").after == after)
  }

  @Test(arguments: [
    ("a.test", "a.test,web"), ("a.test b.test", "a.test b.test web"),
    (#"["a.test"]"#, #"["a.test","web"]"#),
  ])
  func aHostIsAllowedInTheFormOfTheList(before: String, after: String) {
    var stack = PlannedStack("app: {image: app, environment: {ALLOWED_HOSTS: '\(before)'}}")
    stack.found(
      "compose/host-not-allowed", "app", ["variable": ["ALLOWED_HOSTS"], "missing-host": ["web"]])
    #expect(stack.remedy(.refusedByPolicy, of: "app").after.contains("'\(after)'"))
  }

  @Test func aHostThatOnlyALogNamesIsNotAllowed() {
    var stack = PlannedStack("app: {image: app, environment: {ALLOWED_HOSTS: a.test}}")
    stack.found("failure/refused-by-policy", "app", ["host": ["stranger.test"]])
    #expect(stack.remedy(.refusedByPolicy, of: "app").edits.isEmpty)
  }
}
