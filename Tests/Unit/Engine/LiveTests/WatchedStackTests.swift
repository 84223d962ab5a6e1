import Docker
import Findings
import Testing

@testable import Live

/// The containers of a watch, by made-up events and inspections.
struct WatchedStackTests {
  private static func time(_ second: Double) -> Timestamp {
    Timestamp(nanoseconds: 1_767_323_040_000_000_000 + Int64(second * 1e9))
  }

  private static func event(
    _ action: String, _ second: Double, _ service: String = "api", code: Int? = nil,
    signal: Int? = nil, id: String = "1"
  ) -> ContainerEvent {
    var event = ContainerEvent()
    (event.type, event.action, event.time) = ("container", action, time(second))
    (event.container, event.service, event.name) = (service + id, service, "shop-\(service)-1")
    (event.exitCode, event.signal) = (code, signal)
    return event
  }

  private static func inspection(
    _ service: String = "api", _ change: (inout ContainerInspection) -> Void = { _ in }
  ) -> ContainerInspection {
    var container = ContainerInspection()
    (container.id, container.name, container.service) = (
      service + "1", "shop-\(service)-1", service
    )
    container.labels = ["com.docker.compose.service": service]
    container.created = time(0)
    container.restartPolicy = "always"
    container.state.status = "running"
    container.state.isRunning = true
    container.state.started = time(0)
    change(&container)
    return container
  }

  @Test func anInspectionDoesNotUndoALaterEvent() {
    var stack = WatchedStack()
    stack.take([Self.inspection()], requestedAt: Self.time(0))
    stack.take(Self.event("die", 10, code: 3))
    stack.take([Self.inspection()], requestedAt: Self.time(9))
    #expect(stack.inspections.first?.state.isRestarting == true)
    stack.take([Self.inspection()], requestedAt: Self.time(11))
    #expect(stack.inspections.first?.state.isUp == true)
  }

  @Test func anInspectionDoesNotRestoreARemovedContainer() {
    var stack = WatchedStack()
    stack.take([Self.inspection()], requestedAt: Self.time(0))
    stack.take(Self.event("destroy", 10))
    stack.take([Self.inspection()], requestedAt: Self.time(9))
    #expect(stack.containers.isEmpty)
  }

  @Test(arguments: [(true, 0), (false, 1)])
  func onlyACrashCountsAsARestart(isByHand: Bool, restarts: Int) {
    var stack = WatchedStack()
    stack.take([Self.inspection()], requestedAt: Self.time(0))
    if isByHand { stack.take(Self.event("kill", 9, signal: 15)) }
    stack.take(Self.event("die", 10, code: 3))
    stack.take(Self.event("start", 11))
    #expect(stack.inspections.first?.restartCount == restarts)
  }

  @Test(arguments: [true, false]) func aStopWithAnotherSignalIsAStop(hasStopEvent: Bool) {
    var stack = WatchedStack()
    stack.take([Self.inspection()], requestedAt: Self.time(0))
    stack.take(Self.event("kill", 9, signal: 28))
    stack.take(Self.event("die", 10, code: 0))
    if hasStopEvent { stack.take(Self.event("stop", 10)) }
    #expect(stack.container("api1")?.isStopRequested == hasStopEvent)
  }

  @Test(arguments: [(11.0, true), (20.0, false)])
  func aStopMayBeHalfOfARestart(now: Double, isBetween: Bool) {
    var stack = WatchedStack()
    stack.take(Self.event("kill", 9, signal: 15))
    stack.take(Self.event("die", 10, code: 0))
    #expect(stack.isBetweenRuns(at: Self.time(now)) == isBetween)
  }

  @Test(arguments: [(11.0, false, true), (20.0, false, false), (11.0, true, false)])
  func aNewContainerMayBeAboutToStart(now: Double, isStarted: Bool, isBetween: Bool) {
    var stack = WatchedStack()
    stack.take(Self.event("create", 10))
    if isStarted { stack.take(Self.event("start", 10.5)) }
    #expect(stack.isBetweenRuns(at: Self.time(now)) == isBetween)
  }

  @Test(arguments: [(20.0, false), (0.0, true)])
  func aStartWithoutAnEventEndsAStopByHand(started: Double, isStopped: Bool) {
    var stack = WatchedStack()
    stack.take([Self.inspection()], requestedAt: Self.time(0))
    stack.take(Self.event("kill", 9, signal: 15))
    stack.take(
      [Self.inspection { $0.state.started = Self.time(started) }], requestedAt: Self.time(21))
    #expect(stack.container("api1")?.isStopRequested == isStopped)
  }
}
