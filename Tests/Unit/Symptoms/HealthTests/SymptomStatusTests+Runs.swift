import Findings

@testable import Health

/// The cases of crashes, restarts, changes and excerpts.
extension SymptomStatusTests {
  private static let restarted = MadeTimeline.running("db", since: 200)
  private static let requests500 = server.logs(.requests(.failedRequests), every: 1, 100...102)
  private static let warning = MadeTimeline.Entry.bad("cannot listen", .warning, .portTaken)
  private static let badScript = MadeTimeline.Entry.bad("bad SQL", .error, .databaseNotPrepared)

  private static let exceptionWithGroup = MadeTimeline.Entry.bad("TypeError") { symptom in
    symptom.group = ErrorGroup(
      .init(hash: 1, isWarning: false), LoggedError(message: ""), sample: Evidence(source: ""))
  }

  /// Its second run began at second 50 and crashed.
  private static let crashedLater = crashed.with { $0.container?.started = MadeTimeline.time(50) }
  /// Its first run crashed at second 5, and its second began at once.
  private static let secondRun = MadeTimeline.container("api", .running) {
    ($0.finished, $0.started, $0.restarts) = (MadeTimeline.time(5), MadeTimeline.time(6), 1)
  }.logs(badScript, at: [4.9]).logs(.ready, at: [7])

  static let runs: [Case] = [
    Case(
      "the banner of a new run is no progress",
      .running(since: 50).logs(.ready, at: [1]).logs(exceptionWithGroup, at: [20])
        .logs(.work, every: 0.1, 50.1...50.4), at: 53, .awaitingRetry),
    Case(
      "an error of the run before the crashed one",
      crashedLater.logs(.error, at: [40]).logs(.fatal, at: [51]), at: 60, .past),
    Case(
      "refusals that outlast the start of their server are not ended by silence",
      server.needs("db").logs(.refused(by: "db"), every: 1, 400...430), readyServer, at: 445,
      .unconfirmed),
    Case(
      "a warning does not explain a kill",
      MadeTimeline.container("api", .exited) { $0.exitCode = 137 }.logs(warning, at: [9]), at: 10,
      .background),
    Case(
      "but may explain an exit", crashed.logs(warning, at: [9]), at: 10, .current),
    Case(
      "a warning that a good start has too",
      crashedLater.logs(warning, at: [1, 51]).logs(.ready, at: [2]).logs(.fatal, at: [52]), at: 60,
      .background),
    Case(
      "unless the crashed run has nothing else",
      crashedLater.logs(warning, at: [1, 51]).logs(.ready, at: [2]), at: 60, .current),
    Case(
      "the reason of a crash, after a good start", secondRun.logs(.error, at: [30]), at: 31, .past),
    Case(
      "a login of a client that was replaced", server.logs(login, at: [100]), restarted, at: 300,
      .past),
    Case(
      "two logins just before the client's restart", server.logs(login, at: [99, 100]),
      client(endedAt: 100.1), at: 300, .past),
    Case(
      "a login of the restarted client", server.logs(login, at: [100]), client(endedAt: 99.9),
      at: 300, .minor),
    Case(
      "an error beside failing requests", requests500.logs(.error, at: [99.9, 102]), at: 103,
      .current),
    Case(
      "and a restart since", requests500.logs(.error, at: [99.9, 102]), restarted, at: 300,
      .awaitingRetry),
    Case(
      "a few errors until a restart", server.logs(.error, every: 1, 195...199), restarted, at: 300,
      .awaitingRetry),
    Case(
      "a supervisor gives up", server.logs(.bad("gave up") { $0.kind = .gaveUp }, at: [9]), at: 10,
      .current),
    Case(
      "an error and its retry", server.logs(.error, at: [99, 100]), at: 100, .unconfirmed),
    Case(
      "an error that many requests followed the time before",
      server.logs(.error, at: [40, 100]).logs(.success, every: 1, 41...99), at: 100, .minor),
    Case(
      "a full disk", server.logs(.bad("no space", .error, .diskFull), at: [99]), at: 100,
      .unconfirmed),
    Case(
      "a refusal before the peer was ready", server.logs(.refused(by: "db"), at: [30]),
      MadeTimeline.running("db").logs(.ready, at: [31]), at: 100, .startup),
  ]

  private static let excerpt = MadeTimeline.logAlone()

  private static let newWarning = MadeTimeline.Entry.bad("buffers a body") {
    ($0.kind, $0.isNewComplaint) = (.departure, true)
  }

  static let others: [Case] = [
    Case(
      "the user accepts it", server.logs(.bad("x") { $0.isIgnored = true }, every: 1, 9...30),
      at: 30, .ignored),
    Case(
      "many server errors until a restart",
      server.logs(.requests(.failedRequests), every: 1, 180...199), restarted, at: 300,
      .awaitingRetry),
    Case(
      "a gateway's errors only at the start",
      server.logs(.badGateway, every: 1, 1...4).logs(.success, every: 1, 5...30),
      at: 30, .startup),
    Case(
      "many of them until a restart",
      server.logs(.badGateway, every: 1, 180...199), restarted, at: 300, .past),
    Case(
      "damage that is silent since the restart of a neighbour",
      server.logs(damage, every: 1, 100...199), restarted,
      at: 300, .minor),
    Case(
      "damage in a program that never got ready", excerpt.logs(damage, at: [9]), at: 9,
      .unconfirmed),
    Case(
      "a listener on loopback",
      excerpt.logs(.bad("on loopback", .note, .listensElsewhere), at: [1]),
      at: 1, .unconfirmed),
    Case(
      "a warning before the ready line",
      .running().logs(.bad("no overcommit", .warning), at: [1]).logs(.ready, at: [2]), at: 99,
      .minor),
    Case(
      "an error near the end of an excerpt",
      excerpt.logs(.error, at: [0]).logs(.work, every: 1, 1...7), at: 7, .current),
    Case(
      "other behaviour than before a change",
      server.logs(.bad("refuses a request") { $0.kind = .departure }, at: [50]), at: 99, .current),
    Case(
      "a new warning, after which it serves",
      server.logs(newWarning, at: [50]).logs(.success, at: [51]), at: 99, .background),
    Case(
      "one after which it does not", server.logs(newWarning, at: [50]), at: 99, .current),
    Case("a rejected line of its files", rejecting, at: 20, .current),
    Case(
      "a rejected line, then served requests", rejecting.logs(.success, at: [10]), at: 20,
      .background),
    Case(
      "refusals at the start, then work",
      .logAlone().logs(.refused(by: "db"), at: [0, 2]).logs(.work, every: 2, 4...60), at: 60,
      .startup),
    Case(
      "refusals before an error that goes on",
      .logAlone().logs(.refused(by: "db"), at: [0, 2]).logs(.error, every: 2, 4...30), at: 30,
      .startup),
  ]
}
