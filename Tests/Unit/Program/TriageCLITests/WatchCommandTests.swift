@testable import Analysis
@testable import Intake
@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// `watch` and `collect` on an engine that is a script; the real one is tested by `.ci/run`.
@Suite(.serialized) struct WatchCommandTests {
  private static let log =
    "2026-01-02T03:04:05.000000000Z 2026-01-02 03:04:05.000 UTC [66] FATAL:  password authentication "
    + "failed for user \"app\" with Kx93-hidden-Pw\n"

  private static func run(
    _ words: [String], _ engine: FakeEngine
  ) -> CommandLineProgram.Outcome {
    let environment = engine.environment
    return CommandLineProgram.dispatch(
      words, terminal: Terminal(environment: environment, outputIsTerminal: false, columns: 80))
  }

  @Test func aWatchReadsWhatContainersSayAndWritesItsReport() throws {
    let engine = try FakeEngine(["postgres": Self.log, "app": ""])
    defer { engine.remove() }
    let report = engine.folder.appending(path: "report.json")
    let outcome = Self.run(["watch", "--for", "3s", "--report", report.path()], engine)
    #expect(outcome.status == 1, "\(outcome.errors)")
    let text = try String(contentsOf: report, encoding: .utf8)
    #expect(text.contains("password authentication failed for user"))
    #expect(!text.contains("Kx93") && !outcome.output.contains("Kx93"))
    #expect(
      engine.commands.contains {
        $0.hasPrefix("logs --timestamps --follow --tail 20000 idpostgres")
      })
  }

  @Test func aNameThatNothingHasIsReportedWithWhatThereIs() throws {
    let engine = try FakeEngine(["postgres": Self.log, "app": ""])
    defer { engine.remove() }
    let outcome = Self.run(["watch", "nosuch"], engine)
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("called nosuch; available: app, postgres"))
  }

  @Test func aProgramIsNotifiedOfEveryFinding() throws {
    let engine = try FakeEngine(["postgres": Self.log])
    defer { engine.remove() }
    let received = engine.folder.appending(path: "told").path()
    _ = Self.run(["watch", "--for", "2s", "--on-finding", "tee -a \(received)"], engine)
    let lines = try String(contentsOfFile: received, encoding: .utf8).split(separator: "\n")
    #expect(lines.contains { $0.contains("\"type\":\"finding\"") && $0.contains("postgres/") })
    #expect(!lines.contains { $0.contains("Kx93") })
  }

  @Test func theEndSaysTheWholeDiagnosis() throws {
    let engine = try FakeEngine(["postgres": Self.log])
    defer { engine.remove() }
    let outcome = Self.run(["watch", "--for", "2s"], engine)
    #expect(outcome.output.contains("FAULTY  "))
    let objects = Self.run(["watch", "--for", "2s", "--format", "jsonl"], engine)
    #expect(objects.output.isEmpty)
  }

  @Test func aWatchEndsWhenACauseIsSureEnough() throws {
    let engine = try FakeEngine(["postgres": Self.log])
    defer { engine.remove() }
    let began = ContinuousClock.now
    _ = Self.run(["watch", "--for", "40s", "--exit-on", "possible"], engine)
    #expect(ContinuousClock.now - began < .seconds(30))
  }

  @Test func onlyReadingCommandsAreRun() throws {
    let engine = try FakeEngine(["app": ""])
    defer { engine.remove() }
    _ = Self.run(["watch", "--for", "1s"], engine)
    _ = Self.run(["collect", "-o", engine.folder.appending(path: "x.tar").path()], engine)
    let verbs = Set(engine.commands.compactMap { $0.split(separator: " ").first.map(String.init) })
    #expect(verbs == ["ps", "inspect", "logs", "events", "info"])
  }

  @Test func aCollectionReadsBack() throws {
    let engine = try FakeEngine([
      "postgres": Self.log, "app": "2026-01-02T03:04:05.000000000Z hello\n",
    ])
    defer { engine.remove() }
    let bundle = engine.folder.appending(path: "bundle.tar.gz").path()
    let outcome = Self.run(["collect", "-o", bundle], engine)
    #expect(outcome.status == 0, "\(outcome.errors)")
    let read = Self.run(["analyze", bundle, "--format", "json", "--reproducible"], engine)
    #expect(read.output.contains("logs/postgres.log"))
    #expect(read.output.contains("password authentication failed"))
    #expect(!read.output.contains("Kx93"))
    let plain = Self.run(["collect", "-o", bundle, "app"], engine)
    #expect(plain.status == 0, "\(plain.errors)")
  }

  @Test func aFailedCompressionKeepsTheEarlierBundle() throws {
    let engine = try FakeEngine(["app": "2026-01-02T03:04:05.000000000Z hello\n"])
    defer { engine.remove() }
    let folder = try TemporaryFolder()
    try folder.write("shop.tar.gz", "earlier")
    try folder.write("bin/gzip", "#!/bin/sh\necho half; exit 1\n")
    try Executable.make(folder.path + "/bin/gzip")
    let program = try #require(BuiltProgram.url).path
    try folder.shell(
      """
      env -i PATH="$PWD/bin:/usr/bin:/bin" LOGTRIAGE_DOCKER='\(engine.folder.path)/docker' \
      '\(program)' collect --all -o shop.tar.gz 2> errors
      """)
    #expect(try String(contentsOfFile: folder.path + "/shop.tar.gz", encoding: .utf8) == "earlier")
    let errors = try String(contentsOfFile: folder.path + "/errors", encoding: .utf8)
    #expect(errors.contains("shop.tar.gz is not the new bundle; send shop.tar.gz.part"))
    #expect(try folder.shell("tar tf shop.tar.gz.part") == 0)
  }

  @Test func aCollectionGoesOnWhereAPartFails() throws {
    let engine = try FakeEngine(["app": "2026-01-02T03:04:05.000000000Z hello\n"])
    defer { engine.remove() }
    try FileManager.default.removeItem(at: engine.folder.appending(path: "inspect"))
    let bundle = engine.folder.appending(path: "bundle.tar").path()
    let outcome = Self.run(["collect", "-o", bundle], engine)
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("inspect.json"))
    let read = Self.run(["inspect-input", bundle], engine)
    #expect(read.output.contains("manifest.json"))
  }

  @Test(arguments: [["watch"], ["collect"]])
  func withoutDockerTheMessageSaysWhatToDo(command: [String]) {
    let outcome = CommandLineProgram.dispatch(
      command,
      terminal: Terminal(
        environment: [
          "LOGTRIAGE_DOCKER": "/no/such/docker"
        ], outputIsTerminal: false))
    #expect(outcome.status == 3)
    #expect(outcome.errors.contains("`/no/such/docker` cannot be run"))
  }

  @Test(
    arguments: [
      (["--for", "soon"], "90s"), (["--until", "x"], "2026-01-02"),
      (["-", "app"], "cannot be combined"),
      (["--project", "--all"], "docker's syntax"), (["--exit-on", "sure"], "valid values"),
      (["--on-finding", " "], "needs a program"),
    ] as [([String], String)])
  func wrongCallsAreRefused(words: [String], part: String) throws {
    let engine = try FakeEngine([:])
    defer { engine.remove() }
    let outcome = Self.run(["watch"] + words, engine)
    #expect(outcome.status == 2)
    #expect(outcome.errors.contains(part))
  }

  @Test(
    arguments: [
      ("90", 90), ("90s", 90), ("10m", 600), ("1.5h", 5400), ("1d", 86_400), ("", nil), ("s", nil),
      ("-1", nil), ("1x", nil), ("1e9", nil), ("999d", nil),
    ] as [(String, Double?)])
  func timesAreRead(text: String, seconds: Double?) {
    #expect(WaitTime.seconds(text) == seconds)
  }
}
