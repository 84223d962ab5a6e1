import ComposeFile
@testable import Diagnosis
@testable import Docker
import Findings
@testable import Remedies
import StackModel
import TestSupport
import Testing

struct ReachTests {
  private static let wrongURL = "REDIS_URL: redis://localhost:6379"

  /// A failing `app` with its server, and further services.
  private static func stack(_ others: String = "") -> PlannedStack {
    var stack = PlannedStack(
      "cache: {image: redis}\napp: {image: shop, environment: {\(wrongURL)}}\n" + others)
    stack.run("cache", .healthy)
    stack.run("app", .failing)
    return stack
  }

  private static func repair(_ stack: PlannedStack) -> Remedy {
    stack.remedy(.connectionRefused, of: "app")
  }

  /// A project whose services share a wrong value in some way, and the services that do not fail.
  private static func generated(seed: UInt64) -> (stack: PlannedStack, spared: Set<String>) {
    var dice = SeededGenerator(seed: seed)
    let sharing = [
      "environment: *shared", "environment:\n      <<: *shared\n      MODE: a", "<<: *base",
      "environment:\n      - REDIS_URL=redis://${HOST}:6379", "env_file: shared.env",
      "volumes: [./app.yml:/etc/app.yml]",
    ][Int(seed % 6)]
    var stack = PlannedStack("")
    var spared: Set<String> = ["cache"]
    var compose = "x-shared: &shared\n  \(wrongURL)\nx-base: &base\n  environment: *shared\n"
    compose += "services:\n  cache: {image: redis}\n"
    stack.run("cache", .healthy)
    for name in ["app", "second", "third"] {
      compose += "  \(name):\n    image: shop\n    expose: [80]\n    \(sharing)\n"
      let role = name == "app" ? (seed % 7 == 6 ? 1 : 0) : Int.random(in: 0...6, using: &dice)
      switch role {
      case 0: stack.run(name, .failing)
      case 1: stack.run(name, .failing, containers: ["exited", "running"])
      case 2: stack.run(name, .healthy)
      case 3: stack.run(name, .stopped, containers: ["exited"])
      case 4: stack.run(name, .completed, containers: ["exited"])
      case 5: compose += "    profiles: [tools]\n"
      default: break
      }
      if role > 0 { spared.insert(name) }
    }
    stack.files = [
      "compose.yaml": compose, ".env": "HOST=localhost\n", "app.yml": wrongURL.lowercased() + "\n",
      "shared.env": "REDIS_URL=redis://localhost:6379\n",
    ]
    if Bool.random(using: &dice) {
      stack.files["compose.override.yaml"] = "services:\n  second:\n    labels: [a=b]\n"
    }
    return (stack, spared)
  }

  /// All that compose and the mounts give a service.
  private static func input(of name: String, _ files: [String: String]) -> [String] {
    let project = ComposeProject(profiles: ["*"]) { files[$0].map { Array($0.utf8) } }
    guard let service = project[service: name] else { return [] }
    return service.settings.map { "\($0.path)=\($0.value)" }.sorted()
      + service.volumes.compactMap { $0.projectSource.flatMap { files[$0] } }
  }

  @Test(arguments: Sweep.of(UInt64(0)..<72, few: 14))
  func anUnattendedRepairChangesNoServiceThatDoesNotFail(seed: UInt64) {
    let (stack, spared) = Self.generated(seed: seed)
    let remedy = Self.repair(stack)
    let after = stack.files(after: remedy)
    #expect(Self.input(of: "app", after).joined().contains("redis://cache:6379"))
    guard remedy.isAutomatic, remedy.effect.kind == .corrects else {
      // Only a shared file, and replicas, leave no smaller repair.
      #expect(spared.contains("app") || remedy.file == "app.yml", "\(remedy.danger ?? "")")
      return
    }
    #expect(spared.isDisjoint(with: remedy.operations.map(\.service.service)))
    for name in spared { #expect(Self.input(of: name, after) == Self.input(of: name, stack.files)) }
  }

  @Test(arguments: [(ServiceStatus.State.healthy, true), (.blocked, false)])
  func aServiceInTheSameNamespaceIsNamed(state: ServiceStatus.State, isAsked: Bool) {
    var stack = PlannedStack(
      "app: {image: shop, mem_limit: 64m}\nside: {image: side, network_mode: 'service:app'}")
    stack.run("app", .failing)
    stack.run("side", state)
    stack.changes = [SettingChange(service: "app", path: "mem_limit", value: "128m")]
    #expect(stack.remedy(.outOfMemory, of: "app").asks("side does not fail") == isAsked)
  }

  @Test(arguments: [(ServiceStatus.State.stopped, true), (.failing, false)])
  func whatSomebodyStoppedIsNotStartedForItsClient(state: ServiceStatus.State, isAsked: Bool) {
    var stack = PlannedStack("db: {image: postgres}\napp: {image: shop, depends_on: [db]}")
    stack.run("db", state, containers: ["exited"])
    stack.run("app", .blocked)
    stack.action = .start
    #expect(stack.remedy(.connectionRefused, of: "db").asks("stopped on purpose") == isAsked)
  }

  @Test(arguments: [(ServiceStatus.State.healthy, true), (.failing, false)])
  func aSilentServerFailsOnlyIfAllItsClientsDo(other: ServiceStatus.State, isAsked: Bool) {
    var stack = PlannedStack(
      "api: {image: api}\na: {image: a, depends_on: [api]}\nb: {image: b, depends_on: [api]}")
    for (name, state) in [("api", .healthy), ("a", .failing), ("b", other)] {
      stack.run(name, state)
    }
    stack.action = .restart
    #expect(stack.remedy(.connectionRefused, of: "api").asks("api does not fail") == isAsked)
  }

  @Test(arguments: [(Int64(0), false), (2, true)])
  func aFileThatWasSavedAfterTheStartIsNamed(saved: Int64, isAsked: Bool) {
    var stack = Self.stack()
    stack.mountedFiles["app"] = [("site.conf", Timestamp(nanoseconds: saved))]
    #expect(Self.repair(stack).asks("site.conf") == isAsked)
  }

  @Test(arguments: [("app", true), ("cache", false)])
  func theProxyOfARecreatedServiceIsReloaded(upstream: String, isReloaded: Bool) {
    var stack = Self.stack("proxy: {image: nginx, depends_on: [\(upstream)]}")
    stack.run("proxy", .healthy)
    #expect(Self.repair(stack).operations.last?.reloads == isReloaded)
  }

  @Test(arguments: [(".env", true), ("db.env", false)])
  func aSecretIsReferredToAndNeverCopied(file: String, isEdited: Bool) {
    let remedy = PlannedStack(
      """
      db: {image: postgres, env_file: \(file)}
      app: {image: shop, environment: {DATABASE_URL: 'postgres://postgres:old@db/postgres'}}
      """, files: [file: "POSTGRES_PASSWORD=Right-one-7\n"]
    ).remedy(.wrongCredentials, of: "app")
    #expect(remedy.after.contains(":${POSTGRES_PASSWORD}@") == isEdited)
    #expect(!"\(remedy)".contains("Right-one-7") && remedy.files.isEmpty != isEdited)
    #expect(remedy.title.contains("variable NAME in .env") != isEdited)
  }

  @Test(arguments: [
    ("command: redis-server --port 7000", "compose.override.yaml"), ("init: true", "compose.yaml"),
  ])
  func theFaultOfAnOverrideIsCorrectedThere(setting: String, edited: String) {
    let port = edited == "compose.yaml" ? 1234 : 6379
    let stack = PlannedStack(
      "cache: {image: redis}\napp: {image: shop, environment: {REDIS_URL: 'redis://cache:\(port)'}}",
      files: ["compose.override.yaml": "services:\n  cache:\n    \(setting)\n"])
    #expect(Self.repair(stack).files.map(\.path) == [edited])
  }

  @Test(arguments: [("ports: ['6379:6379']", "compose.yaml"), ("", ".env")])
  func anAddressThatIsRightOnTheHostStays(ports: String, edited: String) {
    let stack = PlannedStack(
      "cache: {image: redis, \(ports)}\napp:\n  image: shop\n  env_file: .env",
      files: [".env": "REDIS_URL=redis://localhost:6379\n"])
    #expect(Self.repair(stack).files.map(\.path) == [edited])
  }

  @Test(arguments: [("expose: [8000]", true), ("", true), ("command: serve 9100", false)])
  func aProxyIsNotPointedAtAPortThatNothingNames(setting: String, isAsked: Bool) {
    var stack = PlannedStack(
      "api: {image: api, \(setting)}\nproxy: {image: nginx, volumes: ['./a.conf:/etc/nginx/a.conf']}",
      files: ["a.conf": "location / {\n  proxy_pass http://api:8000;\n}\n"])
    stack.listening["api"] = 9100
    #expect(stack.remedy(.connectionRefused, of: "proxy").asks("may still open") == isAsked)
  }

  @Test(arguments: [("10.0.0.2:1234", SettingMismatch.Mention.this), ("10.0.0.2:80", .another)])
  func theAddressOfAVisitorIsNoPeer(upstream: String, mention: SettingMismatch.Mention) {
    let stack = PlannedStack(
      "cache: {image: redis}\napp: {image: shop, environment: {REDIS_URL: 'redis://cache:1234'}}")
    let line = "refused, upstream: \"http://\(upstream)/\", host: \"127.0.0.1:8080\""
    #expect(stack.model.mismatches.map { $0.mention(in: line) } == [mention])
  }

  @Test(arguments: [("/upload/a?b", [6]), ("/login", [4]), ("/", [2])])
  func onlyTheLimitThatWasHitIsRaised(path: String, lines: [Int]) {
    let site =
      "server {\n size 1m;\n location /login {\n  size 16k;\n }\n location /upload { size 2m; }\n}\n"
    var stack = PlannedStack(
      "proxy: {image: nginx, volumes: ['./a.conf:/a.conf']}", files: ["a.conf": site])
    stack.limit = Cause.Limit(product: "nginx", setting: "size", value: "100m", block: "server")
    stack.found("nginx/too-large", "proxy")
    stack.findings[0].samples = [
      Evidence(source: "", line: 1, text: "request: \"POST \(path) HTTP/1.1\"")
    ]
    #expect(stack.remedy(.limitReached, of: "proxy").edits.map(\.line) == lines)
  }

  @Test(arguments: [
    ("a {|b 1 # c|d 2;|}", 3, "b 1; # c"), ("a 1;|b { c 2 }", 2, "b { c 2; }"),
    ("a 1|b 2;|c 3;", 3, nil), ("a|b 2;|}", 2, nil), ("a 1|b 2|c 3;", 2, nil),
  ])
  func onlyTheStatementAtTheErrorGetsASemicolon(text: String, named: Int, corrected: String?) {
    let lines = text.split(separator: "|").map(String.init)
    #expect(SemicolonEditor.correction(of: lines, named)?.text == corrected)
  }

  @Test func aClientThatGaveUpWaitsForItsServerAndARestartIsOnlyAWorkaround() {
    var stack = PlannedStack("app:\n  image: app\n  depends_on: [db]\ndb:\n  image: postgres")
    stack.found("container/gave-up-early", "app", ["service": ["db"]])
    stack.run("db", .healthy)
    stack.run("app", .failing, containers: ["exited"])
    let remedy = stack.remedy(.notReadyYet, of: "app")
    #expect(remedy.after.contains("service_healthy") && remedy.effect.kind == .needsAnswer)
    #expect(remedy.operations.map(\.service.service) == ["db", "app"])
    #expect(remedy.trials.last?.commands == ["docker compose -p shop start app"])
    #expect(remedy.trials.last?.effect.isWorkaround == true)
  }
}

extension Remedy {
  fileprivate func asks(_ words: String) -> Bool {
    effect.kind == .needsAnswer && effect.concerns.contains { $0.text.contains(words) }
  }
}
