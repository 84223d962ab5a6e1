import Findings
import Testing

@testable import Health

/// Whether a service, and a client that needs it, have finished starting.
struct RunStartTests {
  private static func server(
    listens: Bool? = true, closedPort: Int? = nil, checkedAge: Double? = nil
  ) -> MadeTimeline {
    MadeTimeline.running("db").with { timeline in
      timeline.isListening = listens
      timeline.startSigns = .init(checkedAge: checkedAge, closedPort: closedPort)
    }
  }

  private static let client = MadeTimeline.running().needs("db").with { $0.startSigns = .init() }

  private static func state(of name: String, _ services: MadeTimeline..., at now: Double)
    -> ServiceStatus.State?
  {
    MadeTimeline.health(services, at: now).services[name]?.status.state
  }

  @Test(arguments: [(4.0, ServiceStatus.State.starting), (6, .healthy)])
  func aServiceStartsForFiveSeconds(now: Double, state: ServiceStatus.State) {
    #expect(Self.state(of: "db", Self.server(), at: now) == state)
  }

  @Test func withoutTheEnginesClockNoServiceIsYoung() {
    #expect(Self.state(of: "db", .running("db"), at: 1) == .healthy)
  }

  @Test func theFiveSecondsCountFromTheReadyLine() {
    #expect(Self.state(of: "db", Self.server().logs(.ready, at: [20]), at: 23) == .starting)
  }

  @Test func socketsThatWereReadTooEarlyShowNoHealth() {
    #expect(Self.state(of: "db", Self.server(checkedAge: 4), at: 6) == .starting)
  }

  @Test(arguments: [(30.0, ServiceStatus.State.starting), (90, .healthy)])
  func aPublishedPortIsAwaitedForAMinute(now: Double, state: ServiceStatus.State) {
    #expect(Self.state(of: "db", Self.server(listens: false, closedPort: 80), at: now) == state)
  }

  @Test func aWorkerNeedNotListen() {
    #expect(Self.state(of: "db", Self.server(listens: false), Self.client, at: 10) == .healthy)
  }

  @Test(arguments: [(false, ServiceStatus.State.starting), (true, .failing)])
  func refusalsAreAFaultOnceTheServerListens(listens: Bool, state: ServiceStatus.State) {
    let client = Self.client.logs(.refused(by: "db"), every: 1, 0...30)
    #expect(Self.state(of: "api", client, Self.server(listens: listens), at: 30) == state)
  }

  @Test func aSilentServerExcusesNoClientAfterAMinute() {
    let client = Self.client.logs(.refused(by: "db"), every: 1, 0...90)
    #expect(Self.state(of: "api", client, Self.server(listens: false), at: 90) == .failing)
  }

  @Test(arguments: [
    (true, 30.0, true), (false, 30, false), (true, 90, false),
  ])
  func aProxyWithTheRightPortGetsTimeForItsNextCheck(
    isOpen: Bool, now: Double, isStarting: Bool
  ) {
    let proxy = Self.client.logs(.refused(by: "db"), at: [1]).with { timeline in
      timeline.isProxy = true
      timeline.startSigns?.asksOnlyOpenPorts = isOpen
    }
    let health = MadeTimeline.health([proxy, Self.server()], at: now).services["api"]
    #expect((health?.status.state == .starting) == isStarting)
    #expect(health?.missedOnlyStartingServers == isOpen)
  }

  @Test(arguments: [(false, false, 80), (true, false, nil), (false, true, nil)])
  func aPortIsUnopenedOnlyWithoutAnySignOfAServer(listens: Bool, isReady: Bool, port: Int?) {
    let server = Self.server(listens: listens, closedPort: 80).logs(.ready, at: isReady ? [1] : [])
    #expect(server.made.unopenedPort == port)
  }

  @Test(arguments: [(5.0, true), (12, false)])
  func onlyTheExceptionOfARaceEndsWithOtherRequests(ready: Double, isFault: Bool) {
    let error = LoggedError(message: "closed", frame: StackFrame(path: "/app/api.py", line: 3))
    let lost = MadeTimeline.Entry.bad(error.message, .error, .connectionRefused) { symptom in
      let key = ErrorGroup.Key(hash: 1, isWarning: false)
      symptom.group = ErrorGroup(key, error, sample: Evidence(source: ""))
    }
    let client = Self.client.logs(.ready, at: [1]).logs(lost, at: [10]).logs(.success, at: [20])
      .with { $0.isServer = true }
    let found = Self.state(of: "api", client, Self.server().logs(.ready, at: [ready]), at: 30)
    #expect(found?.isTrouble == isFault)
  }

  @Test func aStartingServerExcusesNoConnectionToLocalhost() {
    let error = MadeTimeline.Entry.bad("refused", .error, .connectionRefused) {
      $0.namesLoopback = true
    }
    let client = Self.client.logs(error, every: 0.5, 0...3)
    #expect(Self.state(of: "api", client, Self.server(), at: 3) == .failing)
  }

  @Test(arguments: [
    (ContainerTimeline.Phase.restarting, ServiceStatus.State.starting), (.exited, .failing),
  ])
  func onlyAClientThatIsRestartedCanWaitForItsServer(
    phase: ContainerTimeline.Phase, state: ServiceStatus.State
  ) {
    let client = Self.client.logs(.refused(by: "db"), at: [1]).with { timeline in
      timeline.container?.phase = phase
      timeline.container?.exitCode = 1
    }
    #expect(Self.state(of: "api", client, Self.server(listens: false), at: 8) == state)
  }

  @Test(arguments: [(8.0, true), (40, false)])
  func anEndedRefusalBelongsToTheStartOnlyIfItCameThen(second: Double, isDuringStartup: Bool) {
    let down = MadeTimeline.Entry.bad("DOWN", .error, .connectionRefused) { $0.isEnded = true }
    let services = [Self.client.logs(down, at: [second]), Self.server().logs(.ready, at: [10])]
    let client = MadeTimeline.health(services, at: 100).services["api"]
    #expect(client?.missedOnlyStartingServers == isDuringStartup)
  }
}

extension SymptomStatusTests {
  private static let startingServer = MadeTimeline.running("db").with { timeline in
    timeline.isListening = false
    timeline.startSigns = .init()
  }

  static let serverStarts: [Case] = [
    Case(
      "a refusal while the server starts", server.logs(.refused(by: "db"), every: 1, 0...10),
      startingServer, at: 10, .startup),
    Case(
      "a refusal that ended with the server's start",
      server.needs("db").logs(
        .bad("DOWN", .error, .connectionRefused) { $0.isEnded = true }, at: [1]),
      MadeTimeline.running("db").logs(.ready, at: [30]), at: 100, .startup),
  ]
}
