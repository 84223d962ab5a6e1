import Docker
import Findings
import Intake
import Live
import Redaction
import Rules
import Testing

@testable import Monitoring

/// What a followed pipe keeps of a project.
struct ProjectHistoryTests {
  private static func event(_ action: String, at second: Int) -> String {
    #"{"Type":"container","Action":"\#(action)","Actor":{"ID":"old"},"time":\#(1_790_000_000 + second)}"#
  }

  private static var history: ProjectHistory { history(after: "unpause") }

  private static func history(after action: String) -> ProjectHistory {
    var history = ProjectHistory()
    let inspection = """
      [{"Id":"old","Name":"/shop-web-1","State":{"Status":"running"},
      "Config":{"Env":["DB_PASSWORD=Kx93-hidden-Pw"],"Labels":{"com.docker.compose.service":"web"}}}]
      """
    history.add(container: "old", name: "shop-web-1", inspection: Array(inspection.utf8))
    let text = "2026-01-01T10:00:00.000000000Z ERROR no login with password=Zq71-logged-Pw\n"
    Array(text.utf8).withUnsafeBytes { history.take(.lines(container: "old", $0)) }
    for line in [event("pause", at: 1), event(action, at: 2)].map({ Array($0.utf8) }) {
      for event in ContainerEvent.list(lines: line).events {
        history.take(.event(event, line: line))
      }
    }
    return history
  }

  private static func completed(after action: String) -> (files: [String: [UInt8]], secrets: Int) {
    let files = ["logs/web.log": "ready", "events.jsonl": event("unpause", at: 2)]
    let members = files.map {
      CollectedStack.Member(name: $0, bytes: Array(($1 + "\n").utf8), content: .unknown)
    }
    var stack = CollectedStack(name: "shop", members: members, problems: [])
    let secrets = history(after: action).complete(&stack, .builtInFormats)
    return (Dictionary(stack.members.map { ($0.name, $0.bytes) }) { $1 }, secrets.count)
  }

  @Test func theLogOfARemovedContainerIsHistoryAndNoPartOfThePresentLog() throws {
    let files = Self.completed(after: "destroy").files
    #expect(files.keys.sorted() == ["events.jsonl", "history.json", "logs/web.log"])
    let history = try #require(StackHistory(json: files["history.json"] ?? []))
    #expect(history.logs.map(\.service) == ["web"])
    #expect(history.logs.first?.activity.errors.all.count == 1)
  }

  @Test func aContainerThatIsStillThereIsNoHistory() {
    #expect(Self.completed(after: "unpause").files["history.json"] == nil)
  }

  @Test func theSecretsThatARemovedLogHasLabelledArePassedOn() {
    #expect(Self.completed(after: "destroy").secrets == 1)
  }

  @Test func aForgottenEventIsAddedAndAKnownOneIsNotDoubled() {
    let events = Self.completed(after: "unpause").files["events.jsonl"] ?? []
    #expect(
      String(decoding: events, as: UTF8.self)
        == "\(Self.event("pause", at: 1))\n\(Self.event("unpause", at: 2))\n")
  }

  @Test(arguments: [(15, true), (12, false)])
  func aReloadIsNoStop(signal: Int, isStop: Bool) {
    let attributes = #""ID":"old","Attributes":{"signal":"\#(signal)"}"#
    let line = Array(Self.event("kill", at: 3).replacing(#""ID":"old""#, with: attributes).utf8)
    var history = Self.history
    for event in ContainerEvent.list(lines: line).events { history.take(.event(event, line: line)) }
    #expect((history.lastStop != nil) == isStop)
  }

  @Test func theSecretsOfAReplacedContainerStayHidden() {
    var redactor = Redactor()
    Self.history.learn(into: &redactor)
    #expect(!redactor.redact("tried Kx93-hidden-Pw").contains("Kx93"))
  }
}
