import Findings
import Testing

@testable import Health

/// The state of one service at second 100.
struct ServiceTableTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let service: MadeTimeline
    let state: ServiceStatus.State
    /// The reason that the report gives.
    let testDescription: String

    init(_ service: MadeTimeline, _ state: ServiceStatus.State, _ reason: String) {
      (self.service, self.state, testDescription) = (service, state, reason)
    }
  }

  private static func exited(_ status: Int, always: Bool = false) -> MadeTimeline {
    .container("api", .exited) { ($0.exitCode, $0.alwaysRestarts) = (status, always) }
  }

  /// Three runs of ten seconds have crashed, and the fourth goes on.
  private static func restarted(at start: Double) -> MadeTimeline {
    .container("api", .running) { container in
      container.runs = [30.0, 20, 10].map {
        .init(
          start: MadeTimeline.time(start - $0), end: MadeTimeline.time(start - $0 + 10), exitCode: 3
        )
      }
      (container.restarts, container.started) = (3, MadeTimeline.time(start))
    }
  }

  /// The first run has crashed after a second, and the second run goes on.
  private static func restartedOnce(at start: Double, probe: ContainerTimeline.Probe? = nil)
    -> MadeTimeline
  {
    .container("api", .running) { container in
      let (created, started) = (MadeTimeline.time(start - 1), MadeTimeline.time(start))
      container.runs = [.init(start: created, end: started, exitCode: 3)]
      (container.created, container.started) = (created, started)
      (container.restarts, container.probe) = (1, probe)
    }
  }

  /// It replaces a container that crashed after 30 seconds.
  private static func recreated(at start: Double) -> MadeTimeline {
    .container("api", .running) { container in
      container.earlierRuns = [
        .init(start: MadeTimeline.time(0), end: MadeTimeline.time(30), exitCode: 3)
      ]
      (container.created, container.started) = (MadeTimeline.time(start), MadeTimeline.time(start))
    }
  }

  /// `docker restart` ended a run at second 50; the events end before the next run does.
  private static func restartedByHand(startedAgain: Bool) -> MadeTimeline {
    .container("api", .exited) { container in
      container.runs = [.init(start: nil, end: MadeTimeline.time(50), isStopRequested: true)]
      (container.started, container.exitCode) = (MadeTimeline.time(startedAgain ? 51 : 0), 1)
    }
  }

  /// A ready line and a fatal error in `api.previous.log`.
  private static let afterEarlierRun = MadeTimeline.logAlone().logs(.ready, at: [1])
    .logs(.fatal, at: [50]).with { $0.log.earlierRunEnd = 2 }

  private static func probed(_ probe: ContainerTimeline.Probe) -> MadeTimeline {
    .container("api", .running) { $0.probe = probe }
  }

  static let cases: [Case] = [
    Case(.running(), .healthy, "runs"),
    Case(exited(1), .failing, "has crashed: exit status 1"),
    Case(exited(1, always: true), .stopped, "was stopped"),
    Case(exited(143), .stopped, "was stopped"),
    Case(restartedByHand(startedAgain: true), .failing, "has crashed: exit status 1"),
    Case(restartedByHand(startedAgain: false), .stopped, "was stopped"),
    Case(
      afterEarlierRun.logs(.ready, at: [60]), .recovering,
      "restarted after its last error, and has not shown yet that it works again"),
    Case(
      afterEarlierRun.logs(.work, every: 1, 60...90), .recovering,
      "restarted after its last error, and has not shown yet that it works again"),
    Case(afterEarlierRun.logs(.fatal, at: [60]), .failing, "logged an error at the end of its log"),
    Case(
      .running().logs(.ready, at: [1]).logs(.error, every: 0.1, 50...51).logs(
        .work, every: 1, 61...100), .healthy, "runs"),
    Case(exited(0), .completed, "has finished with exit status 0"),
    Case(exited(0).with { $0.isServer = true }, .stopped, "has exited with status 0"),
    Case(exited(143).with { $0.isWanted = false }, .unknown, "was stopped"),
    Case(.container("api", .paused), .stopped, "is paused"),
    Case(
      .container("api", .startFailed("runc: unable to start container process: no x: unknown")),
      .failing, "cannot be started: no x"),
    Case(restarted(at: 95), .failing, "keeps crashing: 3 restarts, exit status 3"),
    Case(restarted(at: 70), .recovered, "crashed with exit status 3, and works again"),
    Case(
      restartedOnce(at: 99), .failing, "has crashed and not recovered yet: 1 restart, exit status 3"
    ),
    Case(recreated(at: 80), .starting, "has only just restarted, after exit status 3"),
    Case(recreated(at: 50), .recovered, "crashed with exit status 3, and works again"),
    Case(
      recreated(at: 80).logs(.ready, at: [99]), .recovered,
      "crashed with exit status 3, and works again"),
    Case(restartedOnce(at: 90), .healthy, "runs"),
    Case(restartedOnce(at: 99, probe: .passing), .healthy, "passes its health check"),
    Case(restartedOnce(at: 99).logs(.ready, at: [100]), .healthy, "runs"),
    Case(probed(.passing), .healthy, "passes its health check"),
    Case(probed(.starting), .starting, "is still starting: it has not passed its health check yet"),
    Case(probed(.failing), .failing, "fails its health check"),
    Case(
      probed(.passing).logs(.error, every: 1, 90...100), .failing,
      "keeps logging an error: 11 times"),
    Case(
      .running().logs(.ready, at: [1]).logs(.error, every: 1, 50...60).logs(
        .work, every: 1, 61...100), .recovered,
      "was in an incident, and works again"),
    Case(
      .running(since: 90).logs(.ready, at: [1]).logs(.error, at: [50]), .recovering,
      "restarted after its last error, and has not shown yet that it works again"),
    Case(.logAlone().logs(.error, at: [100]), .suspect, "logged an error at the end of its log"),
    Case(
      .logAlone().logs(.error, every: 1, 90...100), .suspect,
      "keeps logging an error: 11 times"),
    Case(.logAlone().logs(.ready, at: [1]), .healthy, "has logged that it is ready"),
    Case(
      .logAlone().logs(.work, at: [1]), .unknown, "shows no fault, but also no sign that it works"),
  ]

  @Test(arguments: cases)
  func theFirstRowThatHoldsDecides(_ row: Case) {
    let status = MadeTimeline.health([row.service], at: 100).services["api"]?.status
    #expect(status?.state == row.state)
    #expect(status?.reason == row.testDescription)
  }

  private static let wait = MadeTimeline.Entry.counted("Waiting for postgres...", .note)

  @Test(arguments: [
    (30.0, false, ServiceStatus.State.starting), (90, false, .failing), (90, true, .healthy),
  ])
  func aServerThatOnlyWaitsIsNotHealthy(now: Double, listens: Bool, state: ServiceStatus.State) {
    let server = MadeTimeline.running().logs(Self.wait, at: [1]).with { timeline in
      (timeline.isServer, timeline.isListening) = (true, listens)
    }
    #expect(MadeTimeline.health([server], at: now).services["api"]?.status.state == state)
  }

  @Test func aSavedLogThatEndsWithAWaitNamesTheAwaitedServer() {
    let server = MadeTimeline.logAlone().logs(Self.wait, at: [3]).needs("db").with { timeline in
      timeline.declaresPorts = true
    }
    let health = MadeTimeline.health([server, .logAlone("db").logs(.ready, at: [2])], at: 3)
    #expect(health.services["api"]?.status.reason.hasSuffix("waiting for postgres") == true)
  }

  @Test(arguments: [("Running migrations:", true), ("No migrations to apply.", false)])
  func aServiceThatStillMigratesIsStarting(lastLine: String, isStarting: Bool) {
    let service = MadeTimeline.running().logs(.work, at: [5]).with { $0.log.lastLine = lastLine }
    let state = MadeTimeline.health([service], at: 100).services["api"]?.status.state
    #expect(state == (isStarting ? .starting : .healthy))
  }

  @Test(arguments: [(10.0, true), (1, false)])
  func anErrorAmongMuchWorkIsNoFault(gap: Double, isRare: Bool) {
    let service = MadeTimeline.running().logs(.work, every: 1, 0...100).logs(
      .error, every: gap, 5...100)
    let state = MadeTimeline.health([service], at: 100).services["api"]?.status.state
    #expect(state == (isRare ? .healthy : .failing))
  }
}
