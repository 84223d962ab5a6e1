import Testing

@testable import TriageCLI

/// Reports on a live stack right after its start, and without an engine.
struct JustStartedTests {
  /// The containers have started at second 201, and logged at 205.
  private static func project(at now: Int) throws -> MadeProject {
    let project = try MadeProject("services: {api: {image: 'shop:1'}}")
    try project.add("api")
    try project.answer("info", #"{"SystemTime":"\#(project.time(now))"}"#)
    return project
  }

  @Test(arguments: [(205, "UNKNOWN  api is still starting."), (300, "HEALTHY")])
  func aServiceThatHasJustStartedHasNoVerdict(now: Int, answer: String) throws {
    let report = try Self.project(at: now).report("--no-wait")
    #expect(report.hasPrefix(answer), "\(report)")
  }

  @Test func aStackThatHasSettledIsExaminedOnce() throws {
    let project = try Self.project(at: 300)
    try project.shell("sed -i.old 's/^for last/echo \"$1\" >> asked; &/' ../engine/docker")
    _ = project.report()
    #expect(try project.shell("test $(grep -c '^logs' ../engine/asked) = 1") == 0)
  }

  @Test(arguments: [("shop:1", 0), ("cache:1", 1)])
  func allImagesAreListedOnlyIfOneIsMissing(image: String, listings: Int) throws {
    let project = try MadeProject("services: {api: {image: 'shop:1'}, job: {image: '\(image)'}}")
    try project.add("api")
    try project.shell("sed -i.old 's/^for last/echo \"$*\" >> asked; &/' ../engine/docker")
    _ = project.report()
    let count = "grep '^images' ../engine/asked | grep -vc -e --filter"
    #expect(try project.shell("test $(\(count)) = \(listings)") == 0)
  }

  @Test func theTwoWaitOptionsExcludeEachOther() throws {
    #expect(try Self.project(at: 300).run(["--wait", "--no-wait"]).status == 2)
  }

  private static func withoutEngine() throws -> MadeProject {
    let project = try MadeProject("services: {api: {image: 'shop:1', env_file: .env}}")
    let message = "Cannot connect to the Docker daemon at unix:///a. Is the docker daemon running?"
    try project.answer("docker", "#!/bin/sh\necho '\(message)' >&2; exit 1\n")
    try project.shell("chmod +x ../engine/docker")
    return project
  }

  @Test func anEngineThatDoesNotRunIsTheHeadline() throws {
    let outcome = try Self.withoutEngine().run()
    #expect(outcome.output.hasPrefix("UNKNOWN  Docker is not running"), "\(outcome)")
    #expect(outcome.output.contains("next: Start the engine"))
    #expect(outcome.errors.isEmpty && outcome.status == 3)
  }

  @Test(arguments: [("shop-api-1", true), ("missing.log", false)])
  func withoutAnEngineANameIsNoUnknownCommand(word: String, blamesEngine: Bool) throws {
    let project = try Self.withoutEngine()
    let outcome = CommandLineProgram.dispatch([word], terminal: project.terminal)
    #expect(outcome.errors.contains("Docker is not running") == blamesEngine, "\(outcome)")
    withExtendedLifetime(project) {}
  }
}
