@testable import Collecting
import Docker
import Findings
import Testing
import Weaviate

@Suite struct UncleanEndsTests {
  private static let now = Timestamp(nanoseconds: 9_000_000_000_000)

  private static func isTested(
    log: String = "", events: [ContainerEvent] = [], _ node: ContainerInspection = .init()
  ) -> Bool {
    UncleanEnds(events: events, logs: ["": Array(log.utf8)], now: now).concern(node)
  }

  @Test(arguments: [
    ("", true), ("Shutting down... \n", true), ("closing raft-rpc server ...\n", false),
  ])
  func aSecondStartCountsWithoutACleanEnd(between: String, expected: Bool) {
    let start = "Serving weaviate at http://[::]:8080\n"
    #expect(Self.isTested(log: start + between + start) == expected)
  }

  @Test(arguments: [("WAL file truncated", true), ("W", false)])
  func aRecoveryLineCounts(log: String, expected: Bool) {
    #expect(Self.isTested(log: log) == expected)
  }

  @Test(arguments: [("", 137, true), ("", 0, false), ("app", 137, false)])
  func onlyItsOwnFailedExitCounts(service: String, status: Int, expected: Bool) {
    var event = ContainerEvent()
    (event.action, event.service, event.exitCode) = ("die", service, status)
    #expect(Self.isTested(events: [event]) == expected)
  }

  @Test(arguments: [
    ("1.27.27", "", true), ("1.39.0", "", false), ("1.39.2", "", false),
    ("1.27.27", #"{"hasState":false}"#, false),
  ])
  func aDowngradeOfDataOutlastsItsEvents(version: String, log: String, isKept: Bool) {
    var (event, node, damage) = (ContainerEvent(), ContainerInspection(), KnownDamage())
    (event.action, event.image, node.image) = ("die", "weaviate:1.39.1", "weaviate:\(version)")
    for events in [[event], []] {
      UncleanEnds(events: events, logs: ["": Array(log.utf8)], now: Self.now)
        .update(&damage, of: node, nil)
    }
    #expect((damage.newerImage != nil) == isKept)
  }

  @Test(arguments: [true, false]) func aMemoryLimitCountsWhileTheContainerIsNew(isNew: Bool) {
    var node = ContainerInspection()
    (node.limits.memory, node.created) = (1 << 30, isNew ? Self.now : Timestamp(nanoseconds: 0))
    #expect(Self.isTested(node) == isNew)
  }
}
