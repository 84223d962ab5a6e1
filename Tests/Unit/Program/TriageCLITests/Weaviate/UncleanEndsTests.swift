@testable import Collecting
import Basics
import Docker
import Findings
import Testing
import Weaviate

struct UncleanEndsTests {
  private static func isSuspected(
    log: String = "", events: [ContainerEvent] = [], _ node: ContainerInspection = .init()
  ) -> Bool {
    var damage = KnownDamage()
    UncleanEnds(events: events, logs: ["": Array(log.utf8)]).update(&damage, of: node)
    return damage.isSuspected
  }

  @Test(arguments: [
    ("", true), ("Shutting down... \n", true), ("closing raft-rpc server ...\n", false),
  ])
  func aSecondStartCountsWithoutACleanEnd(between: String, expected: Bool) {
    let start = "Serving weaviate at http://[::]:8080\n"
    #expect(Self.isSuspected(log: start + between + start) == expected)
  }

  @Test(arguments: [
    ("WAL file truncated", true), ("W", false),
    ("skipping node with invalid doc mapping data", false),
  ])
  func aRecoveryLineCounts(log: String, expected: Bool) {
    #expect(Self.isSuspected(log: log) == expected)
  }

  @Test(arguments: [("hasState=false", 1, false), ("hasState=false", 2, true), ("", 1, true)])
  func aFailedFirstStartIsNoKill(first: String, starts: Int, expected: Bool) {
    var (node, event) = (ContainerInspection(), ContainerEvent())
    (node.restartCount, event.action, event.exitCode) = (1, "die", 1)
    let log = first + String(repeating: "\nServing weaviate at http://[::]:8080", count: starts)
    #expect(Self.isSuspected(log: log, events: [event], node) == expected)
  }

  @Test(arguments: [("", 137, true), ("", 0, false), ("app", 137, false)])
  func onlyItsOwnFailedExitCounts(service: String, status: Int, expected: Bool) {
    var event = ContainerEvent()
    (event.action, event.service, event.exitCode) = ("die", service, status)
    #expect(Self.isSuspected(events: [event]) == expected)
  }

  @Test(arguments: [(10, true), (30, false)] as [(Int64, Bool)])
  func anImageFromBeforeTheVolumeIsNoDowngrade(created: Int64, isKept: Bool) {
    var (event, node, damage) = (ContainerEvent(), ContainerInspection(), KnownDamage())
    (event.action, event.image, node.image) = ("die", "weaviate:1.39.1", "weaviate:1.27.27")
    event.time = Timestamp(nanoseconds: 20_000_000_000)
    UncleanEnds(events: [event], logs: [:]) { _ in Timestamp(nanoseconds: created * 1_000_000_000) }
      .update(&damage, of: node)
    #expect((damage.newerImage != nil) == isKept)
  }

  @Test(arguments: [
    ("1.27.27", "", true), ("1.39.0", "", false), ("1.39.2", "", false),
    ("1.27.27", #"{"hasState":false}"#, false),
  ])
  func aDowngradeOfDataOutlastsItsEvents(version: String, log: String, isKept: Bool) {
    var (event, node, damage) = (ContainerEvent(), ContainerInspection(), KnownDamage())
    (event.action, event.image, node.image) = ("die", "weaviate:1.39.1", "weaviate:\(version)")
    for events in [[event], []] {
      UncleanEnds(events: events, logs: ["": Array(log.utf8)])
        .update(&damage, of: node)
    }
    #expect((damage.newerImage != nil) == isKept)
  }
}
