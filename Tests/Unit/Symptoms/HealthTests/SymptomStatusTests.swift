import Findings
import Testing

@testable import Health

/// The status of a service's first symptom.
struct SymptomStatusTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let services: [MadeTimeline]
    let now: Double
    let expected: SymptomStatus

    init(
      _ claim: String, _ services: MadeTimeline..., at now: Double, _ status: SymptomStatus
    ) {
      (testDescription, self.services, self.now) = (claim, services, now)
      expected = status
    }
  }

  static let server = MadeTimeline.running().logs(.ready, at: [0])
  private static let failing = server.logs(.error, every: 1, 100...130)
  static let rejecting = MadeTimeline.running().logs(
    .bad("bad line") { $0.rejectsSetting = true }, at: [1]
  ).logs(.ready, at: [2])
  private static let day = 86_400.0
  static let login = MadeTimeline.Entry.bad("access denied", .error, .wrongCredentials)
  private static let routine = MadeTimeline.Entry.bad("no such relation") { $0.isRoutine = true }
  static let damage = MadeTimeline.Entry.bad("corrupt segment", .error, .dataDamaged)
  private static let ended = MadeTimeline.Entry.bad("no leader") { $0.isEnded = true }
  static let crashed = MadeTimeline.container("api", .exited) { $0.exitCode = 1 }

  private static let denied = server.logs(
    .bad("no control socket", .error, .pathNotPermitted), at: [1])
  private static let proxy = MadeTimeline.running("proxy").needs("api")

  private static let slow = server.logs(.refused(by: "db"), every: 30, 100...400)
  static let readyServer = MadeTimeline.running("db", since: 410).logs(.ready, at: [411])
  private static let down = MadeTimeline.Entry.bad("server is DOWN") { $0.persistence = .state }

  private static let refusedForm = MadeTimeline.Entry.bad("POST /login") {
    ($0.kind, $0.route) = (.refusedRequests, RouteFault(.forbidden, "refuses it"))
  }

  private static func job(startedAt start: Double) -> MadeTimeline {
    MadeTimeline.container("api", .exited) { $0.started = MadeTimeline.time(start) }
      .logs(.error, at: [3]).logs(.work, at: [16, 19])
  }

  private static func importer(exitCode: Int) -> MadeTimeline {
    MadeTimeline.container("import", .exited) {
      ($0.exitCode, $0.finished) = (exitCode, MadeTimeline.time(150))
    }.needs("api")
  }

  static func client(endedAt end: Double) -> MadeTimeline {
    .container("client", .running) {
      ($0.finished, $0.started) = (MadeTimeline.time(end), MadeTimeline.time(end + 0.3))
    }
  }

  static let time: [Case] = [
    Case(
      "a complaint of the start, after which its proxy is served", denied,
      proxy.logs(.success, every: 1, 10...40),
      at: 50, .background),
    Case(
      "the same complaint, while nobody has been served", denied, proxy, at: 50, .unconfirmed),
    Case(
      "a line that began with the failing requests",
      server.logs(.bad("no tariffs"), every: 100, 100...400).logs(
        .work, every: 1, 1...400),
      proxy.fails(100...400, .ongoing), at: 400, .current),
    Case(
      "a full disk after which the requests succeed again",
      server.logs(
        .bad("no space", .error, .diskFull), every: 1, 100...130),
      proxy.fails(100...130, .over), at: 900, .past),
    Case(
      "a route that is always refused", server.logs(refusedForm, at: [100, 110]),
      at: 120, .current),
    Case(
      "it is refused after a restart too, and then nobody tries",
      server.logs(refusedForm, at: [100, 101, 210, 212, 214]).logs(.success, every: 1, 215...260),
      .running("db", since: 205), at: 260, .current),
    Case(
      "nobody has tried it since a restart", server.logs(refusedForm, at: [100, 110]),
      .running("db", since: 205), at: 260, .awaitingRetry),
    Case(
      "a job succeeds at its second try", job(startedAt: 16), at: 20, .past),
    Case("a job ends after its error", job(startedAt: 0), at: 20, .current),
    Case(
      "successes after the peer's restart", slow.logs(.success, every: 1, 411...413),
      .running("db", since: 410), at: 413, .past),
    Case(
      "ordinary work after its server got ready", slow.needs("db").logs(.work, every: 4, 412...420),
      readyServer, at: 420, .past),
    Case(
      "ordinary work, where only other errors came between its own",
      slow.needs("db").logs(.error, every: 1, 101...405).logs(.work, every: 4, 412...420),
      readyServer, at: 420, .past),
    Case(
      "ordinary work, where much work followed only its first error",
      server.needs("db").logs(.refused(by: "db"), at: [360, 400, 405])
        .logs(.work, every: 1, 361...399).logs(.work, every: 4, 412...420),
      readyServer, at: 420, .past),
    Case(
      "no more lines than between its errors",
      slow.needs("db").logs(.work, every: 4, 101...425), readyServer, at: 425, .current),
    Case(
      "work after the restart of a service that it does not need",
      slow.logs(.work, every: 4, 412...420), readyServer.with { $0.name = "cache" }, at: 420,
      .current),
    Case(
      "errors, and then a job that uses it ends with success",
      server.logs(.error, every: 1, 100...105), importer(exitCode: 0), at: 200, .background),
    Case(
      "the same errors, and the job fails", server.logs(.error, every: 1, 100...105),
      importer(exitCode: 1), at: 200, .unconfirmed),
    Case("the restart alone", slow, .running("db", since: 410), at: 413, .current),
    Case(
      "a logged state stays", server.logs(down, at: [9]).logs(.work, every: 1, 10...99), at: 99,
      .minor),
    Case(
      "until the next run", .running(since: 50).logs(down, at: [9]).logs(.ready, at: [51]), at: 99,
      .past),
    Case(
      "damage that work has replaced",
      server.logs(damage, every: 1, 100...130).logs(.work, every: 1, 140...200), at: 200, .past),
    Case(
      "an error of an earlier run, after which the next one fails otherwise",
      .logAlone().logs(.error, at: [1]).logs(.bad("no tariffs"), at: [9]).with { timeline in
        timeline.log.lastBanner = 1
      }, at: 9, .past),
    Case("a series that goes on", failing, at: 131, .current),
    Case(
      "one that stopped, with work since", failing.logs(.work, every: 1, 131...140), at: 140, .past),
    Case(
      "two seconds are too few", failing.logs(.work, every: 0.2, 131...132), at: 132, .current),
    Case(
      "a ready line ends it at once", failing.logs(.ready, at: [131]), at: 131, .past),
    Case("silence alone does not", failing, at: 200, .unconfirmed),
    Case(
      "nor does silence after a restart", failing, .running("db", since: 130), at: 200,
      .awaitingRetry),
    Case(
      "not where nothing shows that time passed", .logAlone().logs(.error, every: 1, 0...30),
      at: 200, .current),
    Case(
      "a slow series needs a longer silence", server.logs(.error, every: 60, 100...700), at: 760,
      .current),
    Case(
      "retries before the ready line",
      .running().logs(.error, every: 1, 0...4).logs(.ready, at: [5]), at: 5, .startup),
    Case(
      "one old error does not slow a new series",
      server.logs(.error, at: [50]).logs(.error, every: 1, 500...504).logs(
        .work, every: 1, 505...515), at: 515, .past),
    Case(
      "a rule ends it", server.logs(ended, every: 1, 100...104), at: 104, .past),
    Case(
      "unless it keeps coming", server.logs(ended, every: 1, 100...140), at: 140, .current),
    Case(
      "the API ends errors that came until just after the restart of a peer",
      server.logs(ended, every: 1, 100...140).with { $0.hasErrorsEndedByAPI = true },
      .running("db", since: 135), at: 140, .past),
    Case(
      "an error of the run before",
      .running(since: 50).logs(.error, at: [20]).logs(.ready, at: [51]), at: 60, .past),
    Case(
      "with no sign of work since",
      .running(since: 50).logs(.ready, at: [1]).logs(.error, at: [20]), at: 60,
      .awaitingRetry),
    Case(
      "damage is logged once and stays",
      server.logs(damage, at: [9]).logs(.work, every: 60, 10...day), at: day, .minor),
    Case(
      "any other error does not", server.logs(.error, at: [9]).logs(.work, every: 60, 10...day),
      at: day, .background),
    Case(
      "what precedes a crash", crashed.logs(.error, at: [9]).logs(.work, every: 1, 10...20),
      at: day, .current),
    Case(
      "but not by a day", crashed.logs(.error, at: [9]).logs(.work, at: [day]), at: day, .past),
  ]

  static let proportion: [Case] = [
    Case(
      "one login refused long after a series",
      server.logs(login, every: 1, 100...130).logs(login, at: [200]), at: 200, .background),
    Case(
      "every two minutes beside much work",
      server.logs(.work, every: 5, 1...1500).logs(.error, every: 120, 900...1500), at: 1500,
      .background),
    Case(
      "a login refused every two minutes", server.logs(login, every: 120, 300...900), at: 900,
      .background),
    Case(
      "one refused while requests succeed", server.logs(login, every: 20, 840...900),
      MadeTimeline.running("web").logs(.success, every: 1, 800...900), at: 900, .background),
    Case(
      "hourly beside work",
      server.logs(.work, every: 300, 1...day).logs(.error, every: 3600, 5...day), at: day,
      .background),
    Case(
      "a fatal line each hour beside work, last at the end",
      server.logs(.work, every: 300, 1...day).logs(.fatal, every: 3600, 0...day), at: day,
      .background),
    Case(
      "hourly and nothing else", server.logs(.error, every: 3600, 5...day), at: day, .current),
    Case(
      "hourly, and now each second",
      server.logs(.work, every: 300, 1...day).logs(.error, every: 3600, 5...day - 99).logs(
        .error, every: 1, day - 20...day), at: day, .current),
    Case(
      "all along beside work", server.logs(.work, every: 1, 1...60).logs(.error, every: 6, 3...60),
      at: 60, .background),
    Case(
      "the same from the middle on",
      server.logs(.work, every: 1, 1...160).logs(.error, every: 6, 103...160), at: 160, .current),
    Case(
      "the same about a service of the stack",
      server.logs(.work, every: 1, 1...60).logs(.refused(by: "db"), every: 6, 3...60), at: 60,
      .current),
    Case(
      "a few among many successes",
      server.logs(.success, every: 1, 1...160).logs(.error, every: 6, 103...160), at: 160,
      .background),
    Case(
      "a stranger's logins for a day", server.logs(login, every: 30, 5...day), at: day, .background),
    Case(
      "logins that began to fail now", server.logs(login, every: 2, day - 30...day), at: day,
      .current),
    Case(
      "a routine line that fills the log", server.logs(routine, every: 1, 100...130), at: 130,
      .current),
    Case("one such line", server.logs(routine, at: [130]), at: 130, .minor),
    Case(
      "one error of a running server", server.logs(.error, at: [130]), at: 130, .minor),
    Case("a fatal one", server.logs(.fatal, at: [130]), at: 130, .current),
  ]

  static let requests: [Case] = [
    Case(
      "three failed requests", server.logs(.requests(.failedRequests), every: 1, 100...102),
      at: 900, .current),
    Case(
      "two", server.logs(.requests(.failedRequests), at: [100, 101]), at: 102, .background),
    Case(
      "not tried since a restart", server.logs(.requests(.failedRequests), every: 1, 100...102),
      .running("db", since: 200), at: 900, .awaitingRetry),
    Case(
      "all requests refused", server.logs(.requests(.refusedRequests), every: 1, 100...130),
      at: 130, .current),
    Case(
      "some refused",
      server.logs(.success, every: 1, 100...130).logs(
        .requests(.refusedRequests), every: 3, 100...130), at: 130, .background),
  ]

  static let withoutTimes: [Case] = [
    Case(
      "errors to the end", .logAlone().withoutTimes.logs(.error, every: 1, 0...5), at: 0, .current),
    Case(
      "errors, then work",
      .logAlone().withoutTimes.logs(.error, every: 1, 0...5).logs(.work, every: 1, 6...30), at: 0,
      .startup),
    Case(
      "one error in an excerpt",
      .logAlone().withoutTimes.logs(.error, at: [0]).logs(.work, every: 1, 6...30), at: 0,
      .unconfirmed),
  ]

  private static let knownWarnings: [Case] = [
    Case(
      "a warning with a known fix that keeps coming",
      server.logs(.bad("origin refused", .warning) { $0.hasAdvice = true }, every: 20, 100...200)
        .logs(.work, every: 1, 1...205), at: 205, .unconfirmed),
    Case(
      "a warning of a bug after the last response",
      server.logs(.success, at: [100]).logs(.bad("no attribute", .warning, .programBug), at: [130]),
      at: 130, .unconfirmed),
    Case(
      "another warning after the last response",
      server.logs(.success, at: [100]).logs(.bad("empty query", .warning), at: [130]), at: 130,
      .minor),
  ]

  static let all: [Case] =
    answers + knownWarnings + runs + time + proportion + requests + withoutTimes + others + order
    + healthChecks + workSince
    + ownWork + shutdowns + laterRuns + otherWork + waits + serverStarts + singleRequests

  @Test(arguments: all)
  func aSymptomHasItsStatus(_ row: Case) {
    let decision = MadeTimeline.health(row.services, at: row.now).services["api"]?.symptoms.first
    #expect(decision?.status == row.expected, "\(decision?.rule ?? "")")
  }
}
