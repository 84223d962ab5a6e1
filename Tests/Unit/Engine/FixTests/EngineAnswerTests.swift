import TestSupport
import Testing

@testable import TriageCLI

struct EngineAnswerTests {
  /// The script for a bundle of one container.
  private static func fix(
    _ container: String, log: String, unanswered: String = "", _ options: String...
  ) throws
    -> CommandLineProgram.Outcome
  {
    let folder = try TemporaryFolder()
    let inspect = """
      [{"Id": "c1", "Name": "/api", "Created": "2026-01-01T00:00:00Z", "Config": {"Image": "api"},
        "HostConfig": {"RestartPolicy": {"Name": "always"}}, \(container)}]
      """
    try folder.write("inspect.json", inspect)
    try folder.write("logs/api.log", "2026-01-09T00:00:01.000000000Z \(log)\n")
    try folder.write(
      "manifest.json",
      #"{"schema": "logtriage.collection/1", "files": [{"name": "\#(unanswered)", "problem": "no answer"}]}"#
    )
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    let context = CommandContext(terminal: terminal, readFile: CommandLineProgram.readFile)
    return withExtendedLifetime(folder) {
      FixCommand.run(arguments: [folder.path] + options, context)
    }
  }

  private static let running = #""State": {"Running": true, "StartedAt": "2026-01-09T00:00:00Z"}"#

  @Test(arguments: [
    (9, "events.jsonl", true), (0, "events.jsonl", false), (0, "logs/db.log", true),
  ])
  func aMissingAnswerCountsWhereItCouldHideAFault(restarts: Int, name: String, counts: Bool) throws
  {
    let outcome = try Self.fix(
      "\"RestartCount\": \(restarts), " + Self.running, log: "Listening on 0.0.0.0:80",
      unanswered: name)
    #expect((outcome.status == 3) == counts)
  }

  @Test(arguments: [("42 records copied", true), ("/etc/site.xml: file not found", false)])
  func anEndWithZeroAfterAnErrorIsNoFinishedJob(line: String, isJob: Bool) throws {
    let state = #""RestartCount": 9, "State": {"Status": "restarting", "Restarting": true}"#
    #expect(try Self.fix(state, log: line).output.contains("on-failure") == isJob)
  }

  @Test(arguments: [("15", true), ("15s", true), ("3m", true), ("2h", false), ("soon", false)])
  func aTimeoutTakesAUnit(time: String, isValid: Bool) throws {
    #expect((try Self.fix(Self.running, log: "ready", "--timeout", time).status != 2) == isValid)
  }
}
