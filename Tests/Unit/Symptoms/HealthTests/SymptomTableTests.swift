import Findings
import Testing

@testable import Health

/// The status of a service's first symptom, and the row that decides it.
@Suite struct SymptomTableTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let services: [MadeTimeline]
    let now: Double
    let expected: SymptomDecision

    init(
      _ claim: String, _ services: MadeTimeline..., at now: Double, _ status: SymptomStatus,
      _ rule: String
    ) {
      (testDescription, self.services, self.now) = (claim, services, now)
      expected = SymptomDecision(status: status, rule: rule)
    }
  }

  private static let server = MadeTimeline.running().logs(.ready, at: [0])
  private static let failing = server.logs(.error, every: 1, 100...130)
  private static let rejecting = MadeTimeline.running().logs(
    .bad("bad line") { $0.rejectsSetting = true }, at: [1]
  ).logs(.ready, at: [2])
  private static let day = 86_400.0
  private static let login = MadeTimeline.Entry.bad("access denied", .error, .wrongCredentials)
  private static let routine = MadeTimeline.Entry.bad("no such relation") { $0.isRoutine = true }
  private static let damage = MadeTimeline.Entry.bad("corrupt segment", .error, .dataDamaged)
  private static let ended = MadeTimeline.Entry.bad("no leader") { $0.isEnded = true }
  private static let crashed = MadeTimeline.container("api", .exited) { $0.exitCode = 1 }

  private static let denied = server.logs(
    .bad("no control socket", .error, .pathNotPermitted), at: [1])
  private static let proxy = MadeTimeline.running("proxy").needs("api")

  private static let slow = server.logs(.refused(by: "db"), every: 30, 100...400)
  private static let readyServer = MadeTimeline.running("db", since: 410).logs(.ready, at: [411])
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

  private static func client(endedAt end: Double) -> MadeTimeline {
    .container("client", .running) {
      ($0.finished, $0.started) = (MadeTimeline.time(end), MadeTimeline.time(end + 0.3))
    }
  }

  static let time: [Case] = [
    Case(
      "a complaint of the start, after which its proxy is served", denied,
      proxy.logs(.success, every: 1, 10...40),
      at: 50, .startup, "start-then-served"),
    Case(
      "the same complaint, while nobody has been served", denied, proxy, at: 50, .unconfirmed,
      "error-at-end"),
    Case(
      "a line that began with the failing requests",
      server.logs(.bad("no tariffs") { $0.beganWithOutage = true }, every: 100, 100...400).logs(
        .work, every: 1, 1...400),
      at: 400, .current, "began-with-outage"),
    Case(
      "a full disk after which the requests succeed again",
      server.logs(
        .bad("no space", .error, .diskFull) { $0.endedWithOutage = true }, every: 1, 100...130),
      at: 900, .past, "work-succeeds-again"),
    Case(
      "a route that is always refused", server.logs(refusedForm, at: [100, 110]),
      at: 120, .current, "route-refused"),
    Case(
      "it is refused after a restart too, and then nobody tries",
      server.logs(refusedForm, at: [100, 101, 210, 212, 214]).logs(.success, every: 1, 215...260),
      .running("db", since: 205), at: 260, .current, "route-refused"),
    Case(
      "nobody has tried it since a restart", server.logs(refusedForm, at: [100, 110]),
      .running("db", since: 205), at: 260, .awaitingRetry, "route-not-retried"),
    Case("a job succeeds at its second try", job(startedAt: 16), at: 20, .past, "earlier-run"),
    Case("a job ends after its error", job(startedAt: 0), at: 20, .current, "cannot-go-on"),
    Case(
      "successes after the peer's restart", slow.logs(.success, every: 1, 411...413),
      .running("db", since: 410), at: 413, .past, "served-since-restart"),
    Case(
      "ordinary work after its server got ready", slow.needs("db").logs(.work, every: 4, 412...420),
      readyServer, at: 420, .past, "served-since-restart"),
    Case(
      "no more lines than between its errors",
      slow.needs("db").logs(.work, every: 4, 101...425), readyServer, at: 425, .current, "repeats"),
    Case(
      "work after the restart of a service that it does not need",
      slow.logs(.work, every: 4, 412...420), readyServer, at: 420, .current, "repeats"),
    Case(
      "errors, and then a job that uses it ends with success",
      server.logs(.error, every: 1, 100...105), importer(exitCode: 0), at: 200, .past,
      "job-completed-since"),
    Case(
      "the same errors, and the job fails", server.logs(.error, every: 1, 100...105),
      importer(exitCode: 1), at: 200, .unconfirmed, "error-at-end"),
    Case("the restart alone", slow, .running("db", since: 410), at: 413, .current, "repeats"),
    Case(
      "a logged state stays", server.logs(down, at: [9]).logs(.work, every: 1, 10...99), at: 99,
      .minor, "stored-state"),
    Case(
      "until the next run", .running(since: 50).logs(down, at: [9]).logs(.ready, at: [51]), at: 99,
      .past, "earlier-run"),
    Case("a series that goes on", failing, at: 131, .current, "repeats"),
    Case(
      "one that stopped, with work since", failing.logs(.work, every: 1, 131...140), at: 140, .past,
      "stopped"),
    Case(
      "two seconds are too few", failing.logs(.work, every: 0.2, 131...132), at: 132, .current,
      "repeats"),
    Case(
      "a ready line ends it at once", failing.logs(.ready, at: [131]), at: 131, .past,
      "before-ready"
    ),
    Case("silence alone does not", failing, at: 200, .unconfirmed, "error-at-end"),
    Case(
      "silence after a restart does", failing, .running("db", since: 130), at: 200, .past, "stopped"
    ),
    Case(
      "not where nothing shows that time passed", .logAlone().logs(.error, every: 1, 0...30),
      at: 200, .current, "repeats"),
    Case(
      "a slow series needs a longer silence", server.logs(.error, every: 60, 100...700), at: 760,
      .current, "repeats"),
    Case(
      "retries before the ready line",
      .running().logs(.error, every: 1, 0...4).logs(.ready, at: [5]), at: 5, .startup,
      "before-ready"),
    Case(
      "one old error does not slow a new series",
      server.logs(.error, at: [50]).logs(.error, every: 1, 500...504).logs(
        .work, every: 1, 505...515), at: 515, .past, "stopped"),
    Case(
      "a rule ends it", server.logs(ended, every: 1, 100...104), at: 104, .past, "ended-by-rule"),
    Case(
      "unless it keeps coming", server.logs(ended, every: 1, 100...140), at: 140, .current,
      "repeats"),
    Case(
      "an error of the run before",
      .running(since: 50).logs(.error, at: [20]).logs(.ready, at: [51]), at: 60, .past,
      "earlier-run"),
    Case(
      "with no sign of work since",
      .running(since: 50).logs(.ready, at: [1]).logs(.error, at: [20]), at: 60,
      .awaitingRetry, "not-retried"),
    Case(
      "damage is logged once and stays",
      server.logs(damage, at: [9]).logs(.work, every: 60, 10...day), at: day, .minor, "stored-state"
    ),
    Case(
      "any other error does not", server.logs(.error, at: [9]).logs(.work, every: 60, 10...day),
      at: day, .background, "followed-by-work"),
    Case(
      "what precedes a crash", crashed.logs(.error, at: [9]).logs(.work, every: 1, 10...20),
      at: day, .current, "before-crash"),
    Case(
      "but not by a day", crashed.logs(.error, at: [9]).logs(.work, at: [day]), at: day, .past,
      "not-of-crashed-run"),
  ]

  static let proportion: [Case] = [
    Case(
      "one login refused long after a series",
      server.logs(login, every: 1, 100...130).logs(login, at: [200]), at: 200, .background,
      "outside-client"),
    Case(
      "every two minutes beside much work",
      server.logs(.work, every: 5, 1...1500).logs(.error, every: 120, 900...1500), at: 1500,
      .background, "rare"),
    Case(
      "a login refused every two minutes", server.logs(login, every: 120, 300...900), at: 900,
      .background, "outside-client"),
    Case(
      "one refused while requests succeed", server.logs(login, every: 20, 840...900),
      MadeTimeline.running("web").logs(.success, every: 1, 800...900), at: 900, .background,
      "outside-client"),
    Case(
      "hourly beside work",
      server.logs(.work, every: 300, 1...day).logs(.error, every: 3600, 5...day), at: day,
      .background, "rare"),
    Case(
      "hourly and nothing else", server.logs(.error, every: 3600, 5...day), at: day, .current,
      "repeats"),
    Case(
      "hourly, and now each second",
      server.logs(.work, every: 300, 1...day).logs(.error, every: 3600, 5...day - 99).logs(
        .error, every: 1, day - 20...day), at: day, .current, "repeats"),
    Case(
      "all along beside work", server.logs(.work, every: 1, 1...60).logs(.error, every: 6, 3...60),
      at: 60, .background, "outweighed-by-work"),
    Case(
      "the same from the middle on",
      server.logs(.work, every: 1, 1...160).logs(.error, every: 6, 103...160), at: 160, .current,
      "repeats"),
    Case(
      "the same about a service of the stack",
      server.logs(.work, every: 1, 1...60).logs(.refused(by: "db"), every: 6, 3...60), at: 60,
      .current, "repeats"),
    Case(
      "a few among many successes",
      server.logs(.success, every: 1, 1...160).logs(.error, every: 6, 103...160), at: 160,
      .background, "outweighed-by-work"),
    Case(
      "a stranger's logins for a day", server.logs(login, every: 30, 5...day), at: day, .background,
      "outside-client"),
    Case(
      "logins that began to fail now", server.logs(login, every: 2, day - 30...day), at: day,
      .current, "repeats"),
    Case(
      "a routine line that fills the log", server.logs(routine, every: 1, 100...130), at: 130,
      .current, "repeats"),
    Case("one such line", server.logs(routine, at: [130]), at: 130, .minor, "single"),
    Case(
      "one error of a running server", server.logs(.error, at: [130]), at: 130, .minor, "single"),
    Case("a fatal one", server.logs(.fatal, at: [130]), at: 130, .current, "cannot-go-on"),
  ]

  static let requests: [Case] = [
    Case(
      "three failed requests", server.logs(.requests(.failedRequests), every: 1, 100...102),
      at: 900, .current, "requests-fail"),
    Case(
      "two", server.logs(.requests(.failedRequests), at: [100, 101]), at: 102, .background,
      "few-requests"),
    Case(
      "not tried since a restart", server.logs(.requests(.failedRequests), every: 1, 100...102),
      .running("db", since: 200), at: 900, .awaitingRetry, "requests-not-retried"),
    Case(
      "all requests refused", server.logs(.requests(.refusedRequests), every: 1, 100...130),
      at: 130, .current, "requests-fail"),
    Case(
      "some refused",
      server.logs(.success, every: 1, 100...130).logs(
        .requests(.refusedRequests), every: 3, 100...130), at: 130, .background, "few-requests"),
  ]

  static let withoutTimes: [Case] = [
    Case(
      "errors to the end", .logAlone().withoutTimes.logs(.error, every: 1, 0...5), at: 0, .current,
      "repeats"),
    Case(
      "errors, then work",
      .logAlone().withoutTimes.logs(.error, every: 1, 0...5).logs(.work, every: 1, 6...30), at: 0,
      .startup, "stopped"),
    Case(
      "one error in an excerpt",
      .logAlone().withoutTimes.logs(.error, at: [0]).logs(.work, every: 1, 6...30), at: 0,
      .unconfirmed, "in-excerpt"),
  ]

  private static let restarted = MadeTimeline.running("db", since: 200)
  private static let requests500 = server.logs(.requests(.failedRequests), every: 1, 100...102)
  private static let warning = MadeTimeline.Entry.bad("cannot listen", .warning, .portTaken)
  private static let noTable = MadeTimeline.Entry.bad("no table", .error, .databaseNotPrepared)
  private static let badScript = MadeTimeline.Entry.bad("bad SQL", .error, .databaseNotPrepared)

  /// Its second run began at second 50 and crashed.
  private static let crashedLater = crashed.with { $0.container?.started = MadeTimeline.time(50) }
  /// Its first run crashed at second 5, and its second began at once.
  private static let secondRun = MadeTimeline.container("api", .running) {
    ($0.finished, $0.started, $0.restarts) = (MadeTimeline.time(5), MadeTimeline.time(6), 1)
  }.logs(badScript, at: [4.9]).logs(.ready, at: [7])

  static let runs: [Case] = [
    Case(
      "an error of the run before the crashed one",
      crashedLater.logs(.error, at: [40]).logs(.fatal, at: [51]), at: 60, .past,
      "not-of-crashed-run"),
    Case(
      "refusals that outlast the start of their server are not ended by silence",
      server.needs("db").logs(.refused(by: "db"), every: 1, 400...430), readyServer, at: 445,
      .unconfirmed, "error-at-end"),
    Case(
      "a warning does not explain a kill",
      MadeTimeline.container("api", .exited) { $0.exitCode = 137 }.logs(warning, at: [9]), at: 10,
      .background, "warning-before-kill"),
    Case(
      "but may explain an exit", crashed.logs(warning, at: [9]), at: 10, .current, "before-crash"),
    Case(
      "a warning that a good start has too",
      crashedLater.logs(warning, at: [1, 51]).logs(.ready, at: [2]).logs(.fatal, at: [52]), at: 60,
      .background, "also-in-working-run"),
    Case(
      "unless the crashed run has nothing else",
      crashedLater.logs(warning, at: [1, 51]).logs(.ready, at: [2]), at: 60, .current,
      "before-crash"),
    Case(
      "the reason of a crash shows again", secondRun.logs(noTable, at: [30]), at: 31, .current,
      "before-crash"),
    Case("another error does not", secondRun.logs(.error, at: [30]), at: 31, .past, "earlier-run"),
    Case(
      "a login of a client that was replaced", server.logs(login, at: [100]), restarted, at: 300,
      .past, "earlier-run"),
    Case(
      "two logins just before the client's restart", server.logs(login, at: [99, 100]),
      client(endedAt: 100.1), at: 300, .past, "earlier-run"),
    Case(
      "a login of the restarted client", server.logs(login, at: [100]), client(endedAt: 99.9),
      at: 300, .minor, "single"),
    Case(
      "an error beside failing requests", requests500.logs(.error, at: [99.9, 102]), at: 103,
      .current, "with-failing-requests"),
    Case(
      "and a restart since", requests500.logs(.error, at: [99.9, 102]), restarted, at: 300,
      .awaitingRetry, "not-retried"),
    Case(
      "a few errors until a restart", server.logs(.error, every: 1, 195...199), restarted, at: 300,
      .awaitingRetry, "not-retried"),
    Case(
      "a supervisor gives up", server.logs(.bad("gave up") { $0.kind = .gaveUp }, at: [9]), at: 10,
      .current, "gave-up"),
    Case(
      "an error and its retry", server.logs(.error, at: [99, 100]), at: 100, .unconfirmed,
      "error-at-end"),
    Case(
      "a full disk", server.logs(.bad("no space", .error, .diskFull), at: [99]), at: 100,
      .unconfirmed, "error-at-end"),
    Case(
      "a refusal before the peer was ready", server.logs(.refused(by: "db"), at: [30]),
      MadeTimeline.running("db").logs(.ready, at: [31]), at: 100, .startup, "before-peer-ready"),
  ]

  private static let excerpt = MadeTimeline.logAlone()

  private static let newWarning = MadeTimeline.Entry.bad("buffers a body") {
    ($0.kind, $0.isNewComplaint) = (.departure, true)
  }

  static let others: [Case] = [
    Case(
      "the user accepts it", server.logs(.bad("x") { $0.isIgnored = true }, every: 1, 9...30),
      at: 30, .ignored, "ignored"),
    Case(
      "requests that failed only at the start",
      server.logs(.requests(.failedRequests), every: 1, 1...4).logs(.success, every: 1, 5...30),
      at: 30, .startup, "requests-stopped"),
    Case(
      "many that failed until a restart",
      server.logs(.requests(.failedRequests), every: 1, 180...199), restarted, at: 300, .past,
      "requests-stopped"),
    Case(
      "damage that was logged until a restart", server.logs(damage, every: 1, 100...199), restarted,
      at: 300, .past, "stored-and-repaired"),
    Case(
      "damage in a program that never got ready", excerpt.logs(damage, at: [9]), at: 9,
      .unconfirmed, "stored-fault"),
    Case(
      "a listener on loopback",
      excerpt.logs(.bad("on loopback", .note, .listensElsewhere), at: [1]),
      at: 1, .unconfirmed, "listens-on-loopback"),
    Case(
      "a warning before the ready line",
      .running().logs(.bad("no overcommit", .warning), at: [1]).logs(.ready, at: [2]), at: 99,
      .minor, "holds-for-this-run"),
    Case(
      "an error near the end of an excerpt",
      excerpt.logs(.error, at: [0]).logs(.work, every: 1, 1...7), at: 7, .current, "ends-excerpt"),
    Case(
      "other behaviour than before a change",
      server.logs(.bad("refuses a request") { $0.kind = .departure }, at: [50]), at: 99, .current,
      "unlike-good-state"),
    Case(
      "a new warning, after which it serves",
      server.logs(newWarning, at: [50]).logs(.success, at: [51]), at: 99, .background,
      "served-despite-change"),
    Case(
      "one after which it does not", server.logs(newWarning, at: [50]), at: 99, .current,
      "unlike-good-state"),
    Case("a rejected line of its files", rejecting, at: 20, .current, "rejects-setting"),
    Case(
      "a rejected line, then served requests", rejecting.logs(.success, at: [10]), at: 20, .startup,
      "before-ready"),
    Case(
      "refusals at the start, then work",
      .logAlone().logs(.refused(by: "db"), at: [0, 2]).logs(.work, every: 2, 4...60), at: 60,
      .startup,
      "start-then-work"),
    Case(
      "refusals before an error that goes on",
      .logAlone().logs(.refused(by: "db"), at: [0, 2]).logs(.error, every: 2, 4...30), at: 30,
      .past,
      "outlasted"),
  ]

  static let all: [Case] =
    runs + time + proportion + requests + withoutTimes + others + order + healthChecks + workSince

  @Test func eachRowDecidesACase() {
    let names = (SymptomTable.rows + [SymptomTable.otherwise]).map(\.name)
    #expect(Set(Self.all.map(\.expected.rule)) == Set(names))
  }

  @Test(arguments: all)
  func theFirstRowThatHoldsDecides(_ row: Case) {
    let health = MadeTimeline.health(row.services, at: row.now)
    #expect(health.services["api"]?.symptoms.first == row.expected)
  }

  @Test func rowsHaveDistinctNames() {
    #expect(Set(SymptomTable.rows.map(\.name)).count == SymptomTable.rows.count)
  }
}
