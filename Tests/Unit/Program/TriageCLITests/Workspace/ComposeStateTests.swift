@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// The states between a project's files and its containers are causes or risks.
struct ComposeStateTests {
  @Test(arguments: [("migrate && serve", true), ("sh -c 'migrate && serve'", false)])
  func aServerThatEndsAfterItsFirstCommandLacksAShell(command: String, lacksShell: Bool) throws {
    let project = try MadeProject(
      "services:\n  api:\n    image: shop:1\n    command: \(command)\n  proxy:\n    image: nginx:1\n    depends_on: [api]"
    )
    let refusal =
      #"[error] 8#8: *1 connect() failed (111: Connection refused) while connecting to upstream, client: 172.20.0.1, server: , request: "GET / HTTP/1.1", upstream: "http://172.20.0.4:8000/""#
    let request = #"172.20.0.1 - - "GET / HTTP/1.1" 502 15"#
    try project.add("api", exit: 0, log: "migrations done")
    try project.add(
      "proxy", image: "nginx:1",
      log: Array(repeating: refusal + "\n" + request, count: 4).joined(separator: "\n"))
    let report = project.report()
    #expect(report.contains("needs a shell") == lacksShell, "\(report)")
  }

  private static func project(_ settings: String = "", more: String = "") throws -> MadeProject {
    try MadeProject("services:\n  api:\n    image: shop:1\n    \(settings)\n\(more)")
  }

  private static func ids(_ project: MadeProject, _ list: String = "causes") throws -> [String] {
    try project.json(list).compactMap { $0["id"] as? String }
  }

  private static func report(ofOutput text: String) throws -> String {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("up.log", text + "\n")
    return AnalyzeCommand.run(arguments: [folder.path + "/up.log", "--width", "1000"]).output
  }

  @Test func aProjectWithoutContainersIsToBeStarted() throws {
    let outcome = try Self.project().run()
    #expect(outcome.status == 1 && outcome.output.contains("[compose/not-started]"))
    #expect(outcome.output.contains("docker compose -f compose.yaml up -d"))
  }

  @Test func aRunningProjectHasNoState() throws {
    let project = try Self.project()
    try project.add("api")
    #expect(try Self.ids(project) + Self.ids(project, "risks").filter { $0.contains("not-") } == [])
  }

  @Test(arguments: [
    ("enviroment: {A: b}", "api Additional property enviroment is not allowed"),
    ("env_file: api.env", "env file api.env not found"),
    ("user: ${WHO:?}", "required variable WHO is missing a value"),
    ("  user: a", "yaml: line 4: mapping values are not allowed in this context"),
  ])
  func aRefusedFileIsShownAtItsLine(setting: String, refusal: String) throws {
    let project = try Self.project(setting)
    try project.answer("refusal", refusal)
    let report = project.report()
    #expect(report.hasPrefix("FAULTY") && report.contains("[compose/file-refused]"), "\(report)")
    #expect(report.contains("compose.yaml:4") && report.contains("^"), "\(report)")
  }

  @Test func aFileThatComposeAcceptsIsNotRefused() throws {
    #expect(try Self.ids(Self.project("key_of_a_later_compose: 1")) == ["compose/not-started"])
  }

  @Test(arguments: [("", "compose/external-missing"), ("edge\n", "compose/not-started")])
  func anExternalNetworkMustExist(networks: String, id: String) throws {
    let project = try Self.project("networks: [edge]", more: "networks: {edge: {external: true}}")
    try project.answer("network", networks)
    #expect(try Self.ids(project) == [id])
  }

  @Test(arguments: [
    ("pull_policy: never", "compose/image-missing"), ("build: api", "compose/build-failed"),
    ("", "compose/not-started"),
  ])
  func aMissingImageStopsTheStartIfNothingCanProvideIt(setting: String, id: String) throws {
    let project = try Self.project(setting)
    try project.answer("images", "shop:2 sha256:bb\n")
    #expect(try Self.ids(project) == [id])
  }

  @Test(arguments: [(18_431, true), (18_432, false)])
  func theContainerThatHoldsAPortIsNamed(port: Int, isNamed: Bool) throws {
    let project = try Self.project("ports: ['18431:8000']")
    try project.add("web", project: "blog", port: port)
    #expect(project.report().contains("blog-web-1 (project blog) holds port 18431") == isNamed)
  }

  @Test func anOrphanThatHoldsThePortIsToBeRemoved() throws {
    let project = try Self.project("ports: ['18431:8000']")
    try project.add("old", port: 18_431)
    try project.add(
      "api", exit: 128, error: "Bind for 0.0.0.0:18431 failed: port is already allocated",
      port: 18_431, log: "")
    let report = project.report()
    #expect(report.contains("the orphan shop-old-1 holds port 18431"), "\(report)")
    #expect(report.contains("--remove-orphans --force-recreate") && report.contains("danger:"))
    let script = FixCommand.run(
      arguments: ["-f", project.path + "/compose.yaml"], terminal: project.terminal)
    #expect(script.output.contains("#    docker compose"), "\(script)")
  }

  @Test func aHarmlessOrphanIsOnlyARisk() throws {
    let project = try Self.project()
    for service in ["api", "old"] { try project.add(service) }
    #expect(try project.run().status == 0 && Self.ids(project, "risks").contains("compose/orphan"))
  }

  @Test func aServiceOfAnUnreadIncludeIsNoOrphan() throws {
    let project = try Self.project(more: "include: [../common.yaml]")
    for service in ["api", "old"] { try project.add(service) }
    #expect(try !Self.ids(project, "risks").contains("compose/orphan"))
  }

  @Test(arguments: [
    ([], "compose/profile-inactive"), (["--profile", "full"], "compose/not-started"),
  ])
  func aNamedServiceMayBeOfAnInactiveProfile(options: [String], id: String) throws {
    let project = try Self.project(more: "  cache: {image: 'shop:1', profiles: [full]}")
    try project.add("api")
    let report = project.run(["cache"] + options).output
    #expect(report.contains("[\(id)]") && report.contains("up -d cache"), "\(report)")
  }

  @Test(arguments: [
    ("FATAL: dial tcp: lookup cache on 127.0.0.11:53: no such host", true),
    ("FATAL: giving up", true), ("FATAL: write /cache/a: no space left on device", false),
  ])
  func aClientMayNeedAServiceOfAnInactiveProfile(log: String, isCause: Bool) throws {
    let project = try Self.project(
      "environment: {REDIS_URL: 'redis://cache:6379'}",
      more: "  cache: {image: redis, profiles: [full]}")
    try project.add("api", exit: 1, variables: ["REDIS_URL=redis://cache:6379"], log: log)
    #expect(project.report().contains("--profile full up -d") == isCause)
  }

  @Test(arguments: [true, false])
  func aClientMayNeedAServiceThatWasNotStarted(isStarted: Bool) throws {
    let project = try Self.project("environment: {DB_HOST: db}", more: "  db: {image: 'shop:1'}")
    let log = "socket.gaierror: [Errno -2] Name or service not known"
    try project.add("api", exit: 1, variables: ["DB_HOST=db"], log: log)
    if isStarted { try project.add("db") }
    #expect(project.report().contains("needs db, which was not started") != isStarted)
  }

  @Test(arguments: [(300, true), (100, false)])
  func aFileSavedAfterItsErrorNeedsARestart(saved: Int, isNoted: Bool) throws {
    let project = try Self.project("volumes: ['./shop.conf:/etc/shop.conf']")
    try project.save("shop.conf", "a = 1\n", at: saved)
    try project.add("api", exit: 1, log: "FATAL: bad key in /etc/shop.conf:1")
    #expect(project.report().contains("shop.conf was saved after that error") == isNoted)
  }

  private static func edited(log: String, exit: Int?) throws -> MadeProject {
    let project = try Self.project()
    try project.save(
      "compose.yaml", "services:\n  api:\n    image: shop:1\n    environment:\n      MODE: fast\n",
      at: 300)
    try project.add("api", exit: exit, variables: ["MODE=fats"], log: log)
    return project
  }

  @Test func anOldHostIsFoundAlthoughTheSchemeHasItsName() throws {
    let project = try Self.project()
    let file =
      "services:\n  api:\n    image: shop:1\n    environment:\n      URL: redis://cache.test\n"
    try project.save("compose.yaml", file, at: 300)
    try project.add(
      "api", exit: 1, variables: ["URL=redis://redis"],
      log: "FATAL: dial tcp: lookup redis: no such host")
    #expect(try Self.ids(project) == ["compose/not-recreated"])
  }

  @Test(arguments: [("shop:1", true), ("shop:3", false)])
  func anEditToAnOlderImageGetsItsDangerAndNoCommand(image: String, isOlder: Bool) throws {
    let project = try Self.project()
    try project.save(
      "compose.yaml", "services:\n  api: {image: '\(image)', volumes: ['/srv/shop:/data']}\n",
      at: 300)
    try project.add(
      "api", image: "shop:2", mount: #"{"Type":"bind","Source":"/srv/shop","Destination":"/data"}"#)
    let report = project.report()
    #expect(report.contains("older than shop:2") == isOlder, "\(report)")
    #expect(report.contains(" up -d ") != isOlder, "\(report)")
  }

  @Test(arguments: [
    ("shop_data", "[data:/var/lib/postgresql/data]", false),
    (String(repeating: "a", count: 64), "[data:/var/lib/postgresql/data]", true),
    (String(repeating: "a", count: 64), "[data:/data]", true),
    (String(repeating: "a", count: 64), "[]", false),
  ])
  func dataThatIsMeantToBeKeptIsARiskUntilItsContainerHasTheVolume(
    volume: String, written: String, isRisk: Bool
  ) throws {
    let project = try Self.project()
    let file =
      "services:\n  api:\n    image: postgres:16\n    volumes: \(written)\nvolumes:\n  data:\n"
    try project.save("compose.yaml", file, at: 300)
    try project.add(
      "api", image: "postgres:16",
      mount: #"{"Type":"volume","Name":"\#(volume)","Destination":"/var/lib/postgresql/data"}"#)
    let report = project.report()
    #expect(report.contains("risk: The data of api") == isRisk, "\(report)")
    if isRisk { #expect(!report.contains(" up -d "), "\(report)") }
  }

  @Test func anOldValueThatTheErrorNamesIsTheCause() throws {
    let report = try Self.edited(log: "FATAL: unknown mode fats", exit: 1).report()
    #expect(report.contains("api still has the old MODE"), "\(report)")
    #expect(report.contains("the container has fats") && report.contains(" up -d "))
  }

  @Test(arguments: [("FATAL: no space left on device", 1), ("listening on :8000", nil)])
  func anOldValueThatNoErrorNamesIsARisk(log: String, exit: Int?) throws {
    let project = try Self.edited(log: log, exit: exit)
    #expect(try Self.ids(project, "risks").contains("compose/not-recreated"))
    #expect(try !Self.ids(project).contains("compose/not-recreated"))
  }

  @Test(arguments: [
    ("api/shop.py", 150, true), ("api/shop.py", 50, false), ("api/test_shop.py", 150, false),
  ])
  func anImageIsOutdatedByANewerFileThatItCopies(file: String, saved: Int, isOld: Bool) throws {
    let project = try Self.project("build: api")
    try project.save("api/Dockerfile", "FROM python\nCOPY . /app\n")
    try project.save("api/.dockerignore", "test_*\n")
    try project.save(file, "pass\n", at: saved)
    try project.add("api")
    #expect(try Self.ids(project, "risks").contains("compose/image-outdated") == isOld)
  }

  @Test(arguments: [
    """
    Step 1/3 : FROM debian
     ---> 1f2e3d
    Step 2/3 : RUN make shop
    \u{1b}[91m/bin/sh: 1: make: not found
    \u{1b}[0mThe command '/bin/sh -c make shop' returned a non-zero code: 127
    """,
    """
    #5 ERROR: process "/bin/sh -c make shop" did not complete successfully: exit code: 127
    ------
     > [2/3] RUN make shop:
    0.21 /bin/sh: 1: make: not found
    ------
    failed to solve: process "/bin/sh -c make shop" did not complete successfully: exit code: 127
    """,
  ])
  func aFailedBuildNamesItsStepAndItsError(output: String) throws {
    let report = try Self.report(ofOutput: output)
    #expect(report.contains("Build step 2/3 failed: RUN make shop"), "\(report)")
    #expect(report.contains("make: not found") && !report.contains("start command"))
    #expect(!report.contains("[91m"))
  }

  @Test func onePipedMessageNamesTheMissingNetwork() throws {
    let output = "network edge declared as external, but could not be found"
    #expect(try Self.report(ofOutput: output).contains("docker network create edge"))
  }

  @Test func composeIsNotAskedAboutARemoteFile() throws {
    let project = try Self.project(more: "include: ['oci://registry.example.test/a:1']")
    try project.answer("refusal", "asked")
    #expect(try Self.ids(project) == ["compose/not-started"])
  }

  @Test(arguments: [(1, false), (7, true)])
  func aFailedInitScriptIsToBeRunByHand(line: Int, hasRunPartly: Bool) throws {
    let script = "/docker-entrypoint-initdb.d/init.sql"
    let project = try MadeProject(
      """
      services:
        db:
          image: postgres:16
          environment: [POSTGRES_PASSWORD=Kx93hiddenPw]
          volumes: ['./init.sql:\(script)']
      """)
    try project.save("init.sql", "create tabel a ();\n")
    let log = "psql:\(script):\(line): ERROR:  syntax error at or near \"tabel\""
    try project.add(
      "db", image: "postgres:16", exit: 3, variables: ["POSTGRES_PASSWORD=Kx93hiddenPw"], log: log)
    let report = project.report()
    #expect(report.contains("db is half initialised: init.sql failed"), "\(report)")
    #expect(report.contains("init.sql:\(line)") && report.contains("twice") == hasRunPartly)
  }

  @Test(arguments: [(["TOKEN=a"], false), ([], true)])
  func aVariableThatTheShellGaveIsNotCalledUnset(variables: [String], isUnset: Bool) throws {
    let project = try Self.project("environment: [TOKEN]")
    try project.add("api", exit: 1, variables: variables, log: "FATAL: giving up")
    #expect(try Self.ids(project, "findings").contains { $0.contains("/variable-") } == isUnset)
  }

  @Test(arguments: [("TOKEN=k", false), ("TOKEN=", true)])
  func onlyAVariableThatTheContainerLacksIsWarnedOf(variable: String, isWarned: Bool) throws {
    let project = try MadeProject("services: {api: {image: 'shop:1', environment: {TOKEN: $KEY}}}")
    try project.add("api", variables: [variable])
    #expect(project.run().errors.contains("KEY is not set") == isWarned)
  }

  @Test(arguments: [
    ("init: true", "Add yaml to the image shop:1"),
    ("build: .", "Install the package that provides yaml in"),
  ])
  func aModuleIsAddedOnlyToAnImageThatIsBuiltHere(setting: String, step: String) throws {
    let project = try Self.project(setting)
    try project.add("api", exit: 1, log: "ModuleNotFoundError: No module named 'yaml'")
    #expect(project.report().contains(step), "\(project.report())")
  }

  @Test func aBuildThatSucceedsIsNoFault() throws {
    let output = "Step 1/2 : FROM debian\nStep 2/2 : RUN make shop\nSuccessfully built 1f2e3d"
    #expect(try !Self.report(ofOutput: output).contains("FAULTY"))
  }

  @Test(arguments: [("service_completed_successfully", true), ("service_started", false)])
  func aFailedJobNamesWhatWaitsForIt(condition: String, isJob: Bool) throws {
    let project = try Self.project(
      "depends_on: {seed: {condition: \(condition)}}", more: "  seed: {image: 'shop:1'}")
    try project.add(
      "seed", exit: 3, log: "psql:/seed/2.sql:1: ERROR:  syntax error at or near \"x\"")
    #expect(project.report().contains("seed failed at /seed/2.sql:1, and api waits") == isJob)
  }
}
