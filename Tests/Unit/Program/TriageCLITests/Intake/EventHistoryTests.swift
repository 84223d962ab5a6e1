@testable import Collecting
import Docker
import Findings
import Platform
import TestSupport
import Testing

@Suite struct EventHistoryTests {
  /// The actions that a second collection gets, once the engine has forgotten the first events.
  private static func remembered(_ actions: [String], forgetting count: Int) throws -> [String] {
    let lines: [[UInt8]] = actions.enumerated().map { second, action in
      let fields =
        #""Action":"\#(action)","Actor":{"ID":"c1"},"timeNano":176726160\#(second)000000000"#
      return Array("{\"Type\":\"container\",\(fields)}\n".utf8)
    }
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let history = EventHistory(["c1"], in: folder.path)
    let now = Timestamp(nanoseconds: 1_767_261_700_000_000_000)
    _ = history.completing(Array(lines.joined()), now: now)
    let later = history.completing(Array(lines.dropFirst(count).joined()), now: now)
    return ContainerEvent.list(lines: later).events.map(\.action)
  }

  @Test(arguments: 0...3) func aForgottenCrashComesBackOnce(count: Int) throws {
    let actions = ["start", "die", "start"]
    #expect(try Self.remembered(actions, forgetting: count) == actions)
  }

  @Test func storedEventsBelongToTheirProject() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let environment = ["HOME": folder.path]
    let actor = #""Actor":{"ID":"c1","Attributes":{"com.docker.compose.project":"shop"}}"#
    let start = Array("{\"Type\":\"container\",\"Action\":\"start\",\(actor),\"time\":1}\n".utf8)
    _ = EventHistory(["c1"], in: try #require(StateFolder.path(environment)) + "/events")
      .completing(start + start)
    #expect(StateFolder.items(environment, repairs: []).map(\.owners) == [["shop"]])
  }

  @Test func anEndWithoutItsNextStartIsNotKept() throws {
    #expect(try Self.remembered(["start", "die"], forgetting: 2) == [])
  }
}
