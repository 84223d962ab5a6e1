@testable import Collecting
import Docker
import Findings
import Testing

@Suite struct UncleanEndsTests {
  private static let now = Timestamp(nanoseconds: 9_000_000_000_000)

  private static func isTested(
    log: String = "", events: [ContainerEvent] = [], _ node: ContainerInspection = .init()
  ) -> Bool {
    UncleanEnds(events: events, logs: ["": Array(log.utf8)], now: now).concern(node)
  }

  @Test(arguments: [("", true), ("Shutting down... \n", false)])
  func aSecondStartCountsWithoutAShutdown(between: String, expected: Bool) {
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

  @Test(arguments: [true, false]) func aMemoryLimitCountsWhileTheContainerIsNew(isNew: Bool) {
    var node = ContainerInspection()
    (node.limits.memory, node.created) = (1 << 30, isNew ? Self.now : Timestamp(nanoseconds: 0))
    #expect(Self.isTested(node) == isNew)
  }
}
