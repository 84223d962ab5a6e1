@testable import Collecting
import Docker
import Findings
import Foundation
import TestSupport
import Testing

struct EventHistoryTests {
  private static let now = Timestamp(nanoseconds: 1_767_261_700_000_000_000)
  private static let crash = ["start", "die", "start"]

  private let folder: TemporaryFolder
  private let history: EventHistory

  init() throws {
    folder = try TemporaryFolder()
    let inspection =
      #"[{"Id":"c1","Name":"/api","State":{"Status":"running"},"Config":{"Labels":{"com.docker.compose.project":"shop"}}}]"#
    let containers = try ContainerInspection.list(json: Array(inspection.utf8))
    history = try #require(EventHistory(containers, ["XDG_STATE_HOME": folder.path]))
  }

  private static func lines(_ actions: [String]) -> [String] {
    actions.enumerated().map { second, action in
      let actor = #"{"ID":"c1","Attributes":{"backup":"postgres://app:Kx93hiddenPw@db/app"}}"#
      return
        #"{"Type":"container","Action":"\#(action)","Actor":\#(actor),"timeNano":176726160\#(second)000000000}"#
        + "\n"
    }
  }

  /// The actions that a collection gets while the engine lists some lines.
  @discardableResult
  private func collect(_ lines: some Sequence<String>) -> [String] {
    ContainerEvent.list(lines: history.completing(Array(lines.joined().utf8), now: Self.now)).events
      .map(\.action)
  }

  @Test(arguments: 0...3) func aForgottenCrashComesBackOnce(count: Int) {
    collect(Self.lines(Self.crash))
    #expect(collect(Self.lines(Self.crash).dropFirst(count)) == Self.crash)
  }

  @Test func anEndWithoutItsNextStartIsNotKept() {
    collect(Self.lines(["start", "die"]))
    #expect(collect([]) == [])
  }

  @Test func storedEventsBelongToTheirProject() {
    collect(Self.lines(Self.crash))
    #expect(
      StateFolder.items(["XDG_STATE_HOME": folder.path], repairs: []).map(\.owners) == [["shop"]])
  }

  @Test func aSecretInALabelIsNotStored() throws {
    collect(Self.lines(Self.crash))
    #expect(try folder.shell("grep -rq postgres . && ! grep -rq Kx93 .") == 0)
  }

  @Test func theCrashesThatAnEarlierReleaseStoredMoveIntoTheHistory() throws {
    try folder.write("logtriage/events/c1.jsonl", Self.lines(Self.crash).joined())
    #expect(collect([]) == Self.crash)
    #expect(StateFolder.paths(in: folder.path + "/logtriage/events") == [])
    #expect(collect([]) == Self.crash)
  }
}
