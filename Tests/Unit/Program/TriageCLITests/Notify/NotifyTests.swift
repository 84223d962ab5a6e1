@testable import Analysis
@testable import Monitoring
@testable import TriageCLI
import Docker
import Findings
import Foundation
@testable import Intake
import Redaction
import ReportModel
import TestSupport
import Testing

/// The texts and the command of `watch --notify`; `Tests/EndToEnd/engine/front-ends` runs it with a real engine.
struct NotifyTests {
  private let terminal = Terminal(
    environment: ["PATH": "/usr/bin:/bin", "LOGTRIAGE_DOCKER": "false"], outputIsTerminal: false)

  private func messages(of sample: String) throws -> [String] {
    let path = Repository.root.appending(path: "samples/\(sample)").path()
    let reading = try TriageKnowledge([:], adding: []).analyze([.path(path)], terminal: terminal)
    let condition = StackCondition(
      reading.outcome.report.answered(), containers: [], deployed: [], NotificationText(host: "box")
    )
    return condition.services.values.compactMap(\.trouble?.message)
  }

  @Test func aMessageHasHostCauseLineAndFix() throws {
    let messages = try messages(of: "postgres-wrong-password")
    try #require(messages.count == 1)
    #expect(messages[0].hasPrefix("FAULTY  box: api "))
    for part in [
      "[postgres/auth-failed]", "authentication failed", "\nplace: ", "\nfix: ",
    ] {
      #expect(messages[0].contains(part), "\(messages[0])")
    }
  }

  @Test(arguments: [(1, true, true), (2, true, false), (1, false, false)])
  func oneCrashOfAServiceThatRunsAgainIsNoFaultYet(restarts: Int, runs: Bool, isOpen: Bool) {
    var container = ContainerInspection()
    (container.restartCount, container.state.isRunning) = (restarts, runs)
    let status = ServiceStatus(name: "api", state: .failing, reason: "", rule: "crash-loop")
    #expect(StackCondition.runsAfterOneCrash(status, [container]) == isOpen)
  }

  @Test(arguments: [("api", true), ("db", false)])
  func aDraftGivesWayOnlyToTheSameIncident(service: String, isReplaced: Bool) throws {
    let path = Repository.root.appending(path: "samples/postgres-wrong-password").path()
    let reading = try TriageKnowledge([:], adding: []).analyze([.path(path)], terminal: terminal)
    let draft = MessageDraft(text: "draft", root: ("shop", service, ""))
    #expect(
      (MessageDraft.texts(of: [draft], host: "box") { _ in reading } != ["draft"]) == isReplaced)
  }

  @Test(arguments: [["Ignored on request: 1 finding (a/b). It is x-logtriage."], []])
  func everyMessageSaysWhatWasIgnored(disclosures: [String]) throws {
    let path = Repository.root.appending(path: "samples/postgres-wrong-password").path()
    let reading = try TriageKnowledge([:], adding: []).analyze([.path(path)], terminal: terminal)
    var report = reading.outcome.report.answered()
    report.disclosures = disclosures
    let text = NotificationText(host: "box")
    let condition = StackCondition(report, containers: [], deployed: [], text)
    let stopped = ServiceStatus(name: "api", state: .stopped, reason: "")
    let messages: [String] = [
      try #require(condition.services["api"]?.trouble?.message), text.trouble(of: report).message,
      text.trouble(ofStopped: stopped, in: "", report).message,
      text.recovery(.init(project: "", services: ["api"], ended: []), in: condition),
    ]
    let note = "\nnote: Ignored on request: 1 finding (a/b).\nnote: It is x-logtriage."
    #expect(messages.allSatisfy { message in message.contains(note) != disclosures.isEmpty })
  }

  @Test func aDangerousFixIsMarked() throws {
    #expect(try messages(of: "async-replication-disabled").joined().contains("fix: (danger: "))
  }

  @Test func aHealthyStackHasNoMessage() throws {
    #expect(try messages(of: "healthy-cluster").isEmpty)
  }

  @Test func aMessageHasNoSecretAndNoControlCharacter() {
    var text = NotificationText(host: "box")
    text.redactor.learn("DB_PASSWORD=Kx93-hidden-Pw")
    let line = String(repeating: "ab ", count: 96) + "Kx93-hidden-Pw"
    let message = text.trouble(ofEngine: "\u{1b}" + line).message
    #expect(!message.contains("Kx9") && !message.contains("\u{1b}") && message.utf8.count < 400)
  }

  @Test func theTestMessageGoesToACommandWithQuotedArguments() throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "told \(UUID())")
    defer { try? FileManager.default.removeItem(at: file) }
    let command = "tee '\(file.path(percentEncoded: false))'"
    let outcome = WatchCommand.run(
      arguments: ["--project", "shop", "--notify", command, "--notify-test"], terminal: terminal)
    #expect(outcome.status == 0)
    #expect(try String(contentsOf: file, encoding: .utf8).hasPrefix("TEST  shop on "))
  }

  @Test(arguments: [
    ("sh -c 'echo no route >&2; exit 7'", "status 7: no route"),
    ("nosuch-program", "cannot be run"),
  ])
  func aFailedTestSaysWhy(command: String, words: String) {
    let outcome = WatchCommand.run(
      arguments: ["--notify", command, "--notify-test"], terminal: terminal)
    #expect(outcome.status == 3 && outcome.errors.contains(words), "\(outcome.errors)")
  }

  @Test(arguments: [
    ["--notify-test"], ["--settle", "5s"], ["--notify", " "], ["--notify", "cat", "--no-redact"],
    ["--notify", "cat", "--settle", "0"],
  ])
  func optionsThatCannotWorkAreAUsageError(arguments: [String]) {
    #expect(WatchCommand.run(arguments: arguments, terminal: terminal).status == 2)
  }

  @Test func theStateIsReadBackAndADamagedOneIsEmpty() throws {
    let path = FileManager.default.temporaryDirectory.appending(path: "state-\(UUID())").path()
    defer { try? FileManager.default.removeItem(atPath: path) }
    let state = NotifierState(announced: ["api": ["a"]], unsent: ["one"])
    #expect(state.write(to: path) == nil && NotifierState.read(path) == state)
    try Data("{\"announced\":".utf8).write(to: URL(filePath: path))
    #expect(NotifierState.read(path) == NotifierState())
  }
}
