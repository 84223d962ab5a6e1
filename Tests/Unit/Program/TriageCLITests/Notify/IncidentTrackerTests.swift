@testable import Monitoring
import Testing

/// Which messages the history of one service gives, with a settle time of 30 seconds.
struct IncidentTrackerTests {
  private enum Phase {
    case well, unsure, removed, stopped
    case fails(String)
    /// It fails while its project is being deployed.
    case deploys
  }

  private struct Run {
    var tracker = IncidentTracker(settleTime: 30)
    var now = 0.0
    var container = "a"
    var messages: [String] = []

    mutating func pass(_ seconds: Int, _ phase: Phase) {
      var service = StackCondition.Service(containers: [container])
      var condition = StackCondition()
      switch phase {
      case .well: service.isWell = true
      case .unsure, .removed: break
      case .stopped: service.trouble = .init(cause: "stopped", message: "stopped", isStop: true)
      case .fails(let cause): service.trouble = .init(cause: cause, message: cause)
      case .deploys: (service.trouble, service.isChanging) = (.init(message: "down"), true)
      }
      if case .removed = phase {} else { condition.services["api"] = service }
      for _ in 0..<seconds {
        now += 1
        for event in tracker.take(condition, at: now) {
          if case .trouble(let trouble) = event {
            messages.append(trouble.message)
          } else {
            messages.append("recovered")
          }
        }
      }
    }
  }

  private func messages(_ phases: [(Int, Phase)], times: Int = 1) -> [String] {
    var run = Run()
    for _ in 0..<times { for (seconds, phase) in phases { run.pass(seconds, phase) } }
    return run.messages
  }

  @Test func aFaultThatLastsIsOneMessageAndItsEndAnother() {
    #expect(messages([(3600, .fails("a")), (3600, .well)]) == ["a", "recovered"])
  }

  /// The events of a fault that the watch sees for ten seconds, and of its end.
  private func events(logged: Double, past: StackCondition.PastOutage? = nil) -> [IncidentTracker
    .Event]
  {
    var tracker = IncidentTracker(settleTime: 30)
    let failing = StackCondition.Service(trouble: .init(message: "down", loggedSeconds: logged))
    let well = StackCondition.Service(isWell: true, pastOutage: past)
    return (1000..<1100).flatMap { second in
      tracker.take(
        StackCondition(services: ["api": second < 1010 ? failing : well]), at: Double(second))
    }
  }

  @Test(arguments: [(35.0, 2), (20.0, 0)])
  func theSettleTimeCountsFromTheFirstFailureInTheLog(logged: Double, count: Int) {
    #expect(events(logged: logged).count == count)
  }

  @Test(arguments: [(1008.0, true), (500.0, false)])
  func theEndHasTheNumbersOfItsOwnOutageOnly(end: Double, isOwn: Bool) {
    let past = StackCondition.PastOutage(summary: "39 failed", seconds: 68, end: end)
    let expected = IncidentTracker.Recovery(
      project: "", services: ["api"], ended: [""], seconds: isOwn ? 68 : 9,
      sizes: isOwn ? ["39 failed"] : [])
    #expect(events(logged: 35, past: past).last == .recovery(expected))
  }

  @Test func aShortFaultIsNoMessage() {
    #expect(messages([(20, .fails("a")), (3600, .well)]).isEmpty)
  }

  @Test(arguments: [(3, 2), (3, 20), (40, 30), (3, 120), (3, 600)])
  func aCrashLoopOfAnHourIsOneMessage(failing: Int, well: Int) {
    let times = 3600 / (failing + well)
    #expect(messages([(failing, .fails("a")), (well, .well)], times: times) == ["a"])
  }

  @Test func aServiceThatRelapsesAfterItsRecoveryHasToStayWellLonger() {
    #expect(messages([(40, .fails("a")), (100, .well)], times: 25) == ["a", "recovered", "a"])
  }

  @Test func newContainersRecoverAsFastAsAny() {
    var run = Run()
    for _ in 0..<5 {
      run.pass(600, .well)
      run.pass(10, .fails("a"))
    }
    run.container = "b"
    run.pass(70, .well)
    #expect(run.messages == ["a", "recovered"])
  }

  @Test func anotherCauseIsOneMoreMessage() {
    #expect(messages([(100, .fails("a")), (100, .fails("b"))], times: 10) == ["a", "b"])
  }

  @Test func aCauseThatShowsForAMomentIsNoMessage() {
    #expect(messages([(28, .fails("a")), (3, .fails(""))], times: 10) == ["a"])
  }

  @Test func deploymentsAreNoMessage() {
    let deployment: [(Int, Phase)] = [
      (10, .stopped), (90, .deploys), (10, .fails("a")), (60, .well),
    ]
    #expect(messages(deployment, times: 10).isEmpty)
  }

  @Test func aDeploymentThatLeavesAFaultIsAMessage() {
    #expect(messages([(10, .deploys), (40, .fails("a"))]) == ["a"])
  }

  @Test func endlessRestartsByHandDoNotHideAFault() {
    #expect(messages([(400, .deploys)]) == ["down"])
  }

  @Test func aServiceThatStaysStoppedIsAMessageAfterMinutes() {
    #expect(messages([(200, .stopped)]).isEmpty)
    #expect(messages([(400, .stopped)]) == ["stopped"])
  }

  @Test(arguments: [0, 1]) func onlyAServiceThatIsWellHasRecovered(index: Int) {
    #expect(messages([(60, .fails("a")), (600, [Phase.unsure, .removed][index])]) == ["a"])
  }

  @Test func aRestartedWatchSendsOnlyTheRecovery() {
    var run = Run(tracker: IncidentTracker(settleTime: 30, announced: ["api": ["a"]]))
    run.pass(600, .fails("a"))
    run.pass(100, .well)
    #expect(run.messages == ["recovered"])
  }

  @Test func aRemovedServiceIsForgotten() {
    var run = Run()
    run.pass(60, .fails("a"))
    run.pass(4000, .removed)
    #expect(run.tracker.announced.isEmpty)
  }
}
