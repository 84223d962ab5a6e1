import Docker
import Intake
import Live
import Redaction
import Testing

@testable import Monitoring

/// What a followed pipe keeps of a project.
struct ProjectHistoryTests {
  private static func event(_ action: String, at second: Int) -> String {
    #"{"Type":"container","Action":"\#(action)","Actor":{"ID":"old"},"time":\#(1_790_000_000 + second)}"#
  }

  private static var history: ProjectHistory {
    var history = ProjectHistory()
    let inspection =
      #"[{"Id":"old","Name":"/shop-web-1","State":{},"Config":{"Env":["DB_PASSWORD=Kx93-hidden-Pw"]}}]"#
    history.add(container: "old", name: "shop-web-1", inspection: Array(inspection.utf8))
    Array("KeyError\n".utf8).withUnsafeBytes { history.take(.lines(container: "old", $0)) }
    for line in [event("pause", at: 1), event("unpause", at: 2)].map({ Array($0.utf8) }) {
      for event in ContainerEvent.list(lines: line).events {
        history.take(.event(event, line: line))
      }
    }
    return history
  }

  private static func member(_ path: String, id: String, name: String = "shop-web-1") -> String? {
    let files = [
      "ps.jsonl":
        #"{"ID":"\#(id)","Names":"\#(name)","State":"running","Labels":"com.docker.compose.service=web"}"#,
      "logs/web.log": "ready", "events.jsonl": event("unpause", at: 2),
    ]
    let members = files.map {
      CollectedStack.Member(name: $0, bytes: Array(($1 + "\n").utf8), content: .unknown)
    }
    var stack = CollectedStack(name: "shop", members: members, problems: [])
    history.complete(&stack)
    return stack.members.first { $0.name == path }.map { String(decoding: $0.bytes, as: UTF8.self) }
  }

  @Test func theLogOfAReplacedContainerPrecedesTheNewOne() {
    #expect(Self.member("logs/web.log.1", id: "new") == "KeyError\n")
  }

  @Test(arguments: [("old", "shop-web-1"), ("new", "shop-web-2")])
  func neitherTheSameContainerNorAnotherReplicaGetsIt(id: String, name: String) {
    #expect(Self.member("logs/web.log.1", id: id, name: name) == nil)
  }

  @Test func aForgottenEventIsAddedAndAKnownOneIsNotDoubled() {
    #expect(
      Self.member("events.jsonl", id: "old")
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
