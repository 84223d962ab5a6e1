import Findings

@testable import Health

/// The cases of logs without the engine's state, and of a server's own health check.
extension SymptomStatusTests {
  private static let piped = MadeTimeline.logAlone().logs(.ready, at: [0])
  private static let denied = MadeTimeline.Entry.bad("denied", .error, .wrongCredentials)
  private static let refusing = piped.logs(denied, every: 1, 100...130)

  private static func thenWork(_ entry: MadeTimeline.Entry) -> MadeTimeline {
    piped.logs(entry, at: [30]).logs(.success, every: 1, 31...50)
  }

  private static func web(readyAt second: Double) -> MadeTimeline {
    .logAlone("web").logs(.ready, at: [second]).logs(.success, every: 1, second + 1...second + 200)
  }

  private static let curl = MadeTimeline.logAlone().withoutTimes
    .logs(.requests(.failedRequests), every: 1, 1...9)
  private static let database = MadeTimeline.logAlone("db").logs(.ready, at: [0])

  static let order: [Case] = [
    Case("a known error, then work", thenWork(.refused()), at: 50, .past),
    Case("an unknown one", thenWork(.error), at: 50, .background),
    Case(
      "a full disk stays", thenWork(.bad("full", .error, .diskFull)), at: 50, .unconfirmed),
    Case(
      "refusals until a client's restart", refusing, web(readyAt: 131), at: 331, .past),
    Case("a client that served all along", refusing, web(readyAt: 0), at: 200, .current),
    Case("a clock in another zone", refusing, web(readyAt: 3600), at: 3800, .current),
    Case(
      "a worker that may have died", piped.logs(.refused(), every: 1, 100...130), web(readyAt: 131),
      at: 331, .current),
    Case(
      "failures without times, and a replaced server", curl, database, web(readyAt: 60), at: 260,
      .past),
    Case(
      "a server that never failed is not theirs", curl, database, web(readyAt: 0), at: 200,
      .current),
    Case(
      "another request succeeds in between", curl.logs(.success, every: 1, 1.5...9.5), at: 0,
      .current),
    Case(
      "a lone warning of the start", piped.logs(.bad("old", .warning, .settingInvalid), at: [1]),
      web(readyAt: 0), at: 200, .minor),
  ]

  private static let exception = MadeTimeline.Entry.bad("KeyError: 'x'") { $0.isException = true }
  private static let failedBoot = MadeTimeline.Entry.bad("failed to boot") { $0.kind = .gaveUp }
  private static let busy = piped.logs(.work, every: 600, 1...100_000)
  private static let node = piped.logs(.error, at: [9]).with { $0.cluster = "raft" }
  private static let loading = MadeTimeline.Entry.bad("index not loaded") {
    $0.persistence = .state
  }
  private static let answeringNode = piped.logs(loading, at: [9]).with { $0.cluster = "raft" }

  private static func startedAfterRefusal(onLoopback: Bool) -> MadeTimeline {
    let refusal = MadeTimeline.Entry.bad("refused", .error, .connectionRefused) {
      ($0.isException, $0.namesLoopback) = (true, onLoopback)
    }
    return .logAlone().logs(refusal, at: [1]).logs(.ready, at: [2])
  }

  static let workSince: [Case] = [
    Case(
      "an exception, then probes", piped.logs(exception, at: [30]).logs(.probe, every: 1, 31...50),
      at: 50, .current),
    Case(
      "three failed requests, minutes apart",
      busy.logs(.requests(.failedRequests), every: 900, 98_000...100_000), at: 100_000, .current),
    Case(
      "some each day, from the start on",
      busy.logs(.requests(.failedRequests), every: 3000, 9...99_500), at: 100_000, .background),
    Case(
      "an exception, then work", thenWork(exception), at: 50, .unconfirmed),
    Case(
      "a banner that the failed boot had too",
      piped.logs(failedBoot, at: [1]).logs(.ready, at: [5]), at: 5, .awaitingRetry),
    Case(
      "a banner that it never got to", .logAlone().logs(failedBoot, at: [1]).logs(.ready, at: [5]),
      at: 5, .startup),
    Case(
      "a peer on loopback", startedAfterRefusal(onLoopback: true), at: 2, .unconfirmed),
    Case(
      "a peer that may be late", startedAfterRefusal(onLoopback: false), at: 2, .startup),
    Case(
      "the same time each day", busy.logs(.error, at: [100, 86_500]), at: 100_000, .current),
    Case(
      "any time of two days", busy.logs(.error, at: [100, 80_000]), at: 100_000, .background),
    Case(
      "a node's start, then served clients", node, web(readyAt: 0), at: 200, .startup),
    Case(
      "a node's error beside failed requests that have recovered", node,
      web(readyAt: 0).recovers(fromFailureAt: 9), at: 200, .startup),
    Case(
      "a starting node's answer, which a client quotes and then works", answeringNode,
      web(readyAt: 0).logs(loading, at: [9]), at: 200, .startup),
    Case(
      "the same answer, which no client got over", answeringNode, web(readyAt: 0), at: 200, .minor),
    Case("a node's start without clients", node, at: 200, .current),
  ]

  /// What the answers of a server say about its symptoms.
  static let answers: [Case] = [
    Case(
      "an exception in a request that succeeds",
      server.logs(bug, at: [100]).logs(.request(status: 200), at: [100.1]), at: 110, .background),
    Case(
      "the same in each request",
      server.logs(bug, every: 1, 100...130).logs(.request(status: 200), every: 1, 100.1...130.5),
      at: 131, .unconfirmed),
    Case(
      "three requests, all dropped",
      server.logs(.requests(.refusedRequests), at: [100, 101, 102])
        .logs(.request(status: 444), at: [100.1, 101.1, 102.1]),
      at: 110, .unconfirmed),
  ]

  private static let bug = MadeTimeline.Entry.bad("TypeError") { symptom in
    let error = LoggedError(message: "", frame: StackFrame(path: "/app/jobs.py", line: 3))
    symptom.group = ErrorGroup(
      .init(hash: 1, isWarning: false), error, sample: Evidence(source: ""))
    symptom.isException = true
  }

  /// A server whose first run ended after a minute.
  private static let restarted = client(endedAt: 60).with { $0.name = "api" }.logs(
    .ready, at: [0, 61])
  private static let hint = MadeTimeline.Entry.bad("not a verb", .note) { $0.mayBeReason = true }
  private static let toolError = MadeTimeline.Entry.bad("chown: /etc/till: not permitted")

  static let ownWork: [Case] = [
    Case(
      "a bug, a restart of its container, and probes",
      restarted.logs(bug, at: [30]).logs(.probe, every: 5, 62...90), at: 90, .awaitingRetry),
    Case(
      "a bug outside requests, a restart, and requests",
      restarted.logs(bug, at: [30]).logs(.success, every: 5, 62...90), at: 90, .awaitingRetry),
    Case(
      "a bug that came each second until a restart", restarted.logs(bug, every: 1, 20...57), at: 90,
      .awaitingRetry),
    Case(
      "a bug at the end of the log", server.logs(bug, at: [30]), at: 40, .current),
    Case(
      "a bug each minute among many requests",
      server.raises(at: [60, 120, 180]).logs(.success, every: 1, 1...200), at: 200, .current),
    Case(
      "a bug that failed a request of its client, which works again", server.logs(bug, at: [30]),
      .running("web").needs("api").recovers(fromFailureAt: 30), at: 40, .background),
    Case(
      "a bug beside the failed request of an unrelated service", server.logs(bug, at: [30]),
      .running("web").recovers(fromFailureAt: 30), at: 40, .current),
    Case(
      "a worker's exceptions, and then completed jobs",
      server.raises(at: [30, 31, 32]).logs(.request(status: 200), at: [50]).logs(
        .success, at: [50, 51, 52]
      ).with { $0.activity.jobs = 1 },
      at: 60, .past),
    Case(
      "refusals, and then the refused client works", refusing,
      .logAlone("worker").logs(
        .bad("poll failed: denied", .error, .wrongCredentials), every: 1, 100...130
      ).logs(.work, every: 1, 131...150),
      at: 150, .past),
    Case(
      "an error of an answered request, then other requests",
      server.logs(.counted("no tariff", .error), at: [30]).logs(.request(status: 200), at: [30.05])
        .logs(.success, at: [40]),
      at: 40, .unconfirmed),
    Case(
      "an exception of the shutdown", restarted.logs(bug, at: [59.5]), at: 90, .past),
    Case(
      "a bug in a running container, then only requests",
      server.logs(bug, at: [30]).logs(.success, every: 5, 35...90), at: 90, .unconfirmed),
    Case(
      "a hint that ends a start", .logAlone().logs(hint, at: [1]), at: 1, .current),
    Case(
      "a 404 at the level of an error",
      server.logs(.bad("404") { $0.concernsRefusedRequest = true }, every: 1, 30...40), at: 40,
      .minor),
    Case(
      "a known error with a 401",
      server.logs(
        .bad("401", .error, .settingMissing) { $0.concernsRefusedRequest = true }, every: 1, 30...40
      ), at: 40,
      .current),
    Case("a hint of a ready server", piped.logs(hint, at: [30]), at: 30, .minor),
    Case(
      "a tool's error in a running container", .running().logs(toolError, at: [1]), at: 9, .minor),
    Case(
      "a tool's error before a crash", crashed.logs(toolError, at: [1]), at: 9, .current),
    Case(
      "a bug outside requests, then only requests", thenWork(bug), at: 50, .unconfirmed),
    Case(
      "the same, lost in much work", thenWork(bug).logs(.success, every: 1, 51...400), at: 400,
      .unconfirmed),
    Case(
      "a bug of a serving run, then a restart",
      piped.logs(bug, at: [30]).logs(.success, at: [31]).logs(.ready, at: [50]), at: 50,
      .awaitingRetry),
    Case(
      "a bug that kept it from starting, then a start",
      piped.logs(bug, at: [30]).logs(.ready, at: [50]), at: 50, .past),
  ]

  private static let stoppedClient = piped.logs(.refused(), every: 1, 100...104).logs(
    .stopRequest, at: [105])

  static let shutdowns: [Case] = [
    Case(
      "its server was stopped first", stoppedClient, database.logs(.stopRequest, at: [99]), at: 105,
      .background),
    Case(
      "the stack was stopped because of the errors", stoppedClient,
      database.logs(.stopRequest, at: [105]), at: 105, .current),
    Case(
      "an error of its own stop",
      piped.logs(.stopRequest, at: [99]).logs(.error, at: [100]).logs(.work, at: [101]), at: 101,
      .background),
    Case(
      "one that may be of the next run", piped.logs(.stopRequest, at: [99]).logs(.error, at: [100]),
      at: 100, .current),
  ]

  /// It passes a probe every three seconds.
  private static let probed = MadeTimeline.container("api", .running) { container in
    container.probe = .passing
    container.passedProbes = stride(from: 48.0, through: 60, by: 3).map {
      MadeTimeline.time($0 - 0.1)...MadeTimeline.time($0 + 0.1)
    }
  }.logs(.ready, at: [0])
  private static let noRole = MadeTimeline.Entry.bad("no role", .error, .databaseNotPrepared)

  static let healthChecks: [Case] = [
    Case(
      "a client that never got ready has no health check",
      .logAlone().logs(noRole, every: 3, 3...200),
      web(readyAt: 0), database, at: 200, .current),
    Case(
      "an error at each probe", probed.logs(denied, every: 3, 3...60), at: 60, .background),
    Case(
      "between the probes too", probed.logs(denied, every: 1, 3...60), at: 60, .current),
    Case(
      "a probe that reaches a dependency", probed.needs("db").logs(denied, every: 3, 3...60),
      at: 60, .current),
    Case(
      "at a fixed interval, while the stack works", piped.logs(noRole, every: 3, 3...200),
      web(readyAt: 0), at: 200, .background),
    Case(
      "a client logs it too", piped.logs(noRole, every: 3, 3...200), web(readyAt: 0),
      .logAlone("worker").logs(noRole, at: [198]), at: 200, .current),
    Case(
      "a wrong password may be a silent client's", piped.logs(denied, every: 3, 3...200),
      web(readyAt: 0), at: 200, .current),
  ]
}
