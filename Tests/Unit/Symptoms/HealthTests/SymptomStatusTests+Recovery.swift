import Findings

@testable import Health

/// The cases of later runs, of other work, and of starts that only wait.
extension SymptomStatusTests {
  private static let jam = MadeTimeline.Entry.counted("the drawer is jammed", .error)
  private static let failedStart = MadeTimeline.running(since: 50).logs(.error, at: [20])
  private static let restartedServer = MadeTimeline.logAlone().logs(.ready, at: [0, 50])
    .logs(jam, at: [30, 32, 34]).logs(.success, at: [31])
  private static let noQuorum = MadeTimeline.Entry.bad("no quorum", .error, .clusterMembership) {
    $0.isKnownFault = true
  }
  private static let restartedNode = MadeTimeline.logAlone().logs(.ready, at: [0, 110])
    .logs(.stopRequest, at: [100]).with { $0.cluster = "raft" }
  private static let servedClient = MadeTimeline.logAlone("web").logs(.success, every: 1, 111...150)

  static let laterRuns: [Case] = [
    Case("the next run serves", failedStart.logs(.success, at: [55]), at: 60, .past),
    Case(
      "the next run logs work", failedStart.logs(.work, every: 1, 51...60), at: 60, .past),
    Case("the next run lasts", failedStart, at: 90, .past),
    Case(
      "a saved log serves after an exit",
      .logAlone().logs(.error, at: [1]).logs(.success, at: [9]).with { $0.log.earlierRunEnd = 1 },
      at: 9, .past),
    Case(
      "a server serves after a restart", restartedServer.logs(.success, at: [55]), at: 60, .past),
    Case(
      "it works after a restart", restartedServer.logs(.work, at: [57, 59]), at: 60, .past),
    Case(
      "it only measures itself", restartedServer.logs(.line("heap 41 MB"), at: [57, 59]), at: 60,
      .awaitingRetry),
    Case(
      "errors until the last service has started", server.logs(.error, every: 1, 1...4),
      .running("db", since: 5), at: 60, .awaitingRetry),
    Case(
      "a refused client that now crashes earlier", server.logs(login, at: [30]),
      .container("client", .exited) { ($0.exitCode, $0.started) = (1, MadeTimeline.time(50)) }
        .needs("api"),
      at: 60, .past),
    Case(
      "a node loses its quorum as it stops", restartedNode.logs(noQuorum, at: [102]), servedClient,
      at: 150, .past),
    Case(
      "a node that had lost it before", restartedNode.logs(noQuorum, at: [60]), servedClient,
      at: 150,
      .unconfirmed),
  ]

  private static let jammed = server.logs(jam, every: 1, 100...119)
  private static let refresh = MadeTimeline.Entry.line("cache refreshed")

  static let otherWork: [Case] = [
    Case(
      "errors, then a gauge", jammed.logs(.line("memory used: 41 MB"), every: 1, 120...400),
      at: 400,
      .unconfirmed),
    Case(
      "errors, then lines of another subject", jammed.logs(.line("4 slots"), every: 1, 120...140),
      at: 140,
      .unconfirmed),
    Case(
      "results that came beside the errors too", jammed.logs(refresh, every: 1, 90...160), at: 160,
      .unconfirmed),
    Case(
      "results in their place", jammed.logs(refresh, every: 1, 120...140), at: 140, .past),
    Case(
      "lines that the errors had interrupted",
      jammed.logs(.line("tick"), every: 1, 60...99).logs(.line("tick"), every: 1, 120...140),
      at: 140, .past),
    Case(
      "other lines for an hour", jammed.logs(.line("4 slots"), every: 60, 120...4000), at: 4000,
      .background),
    Case(
      "the route that it failed succeeds",
      jammed.logs(.request(status: 500), every: 1, 100.1...119.2).logs(
        .request(status: 200), at: [120]),
      at: 120, .past),
    Case(
      "the missing files of a scan",
      server.logs(.bad("no file") { $0.isFromScanner = true }, every: 1, 30...40),
      at: 40, .background),
    Case(
      "an error that only reports the mistakes of clients",
      server.logs(.bad("duplicate key") { $0.group = duplicateKey }, every: 1, 30...40)
        .with { $0.backgroundErrors[duplicateKey.key] = .clientMistake },
      at: 40, .background),
  ]

  private static let duplicateKey = ErrorGroup(
    ErrorGroup.Key(id: "e1"), LoggedError(message: "duplicate key"), sample: Evidence(source: "db"))

  private static let wait = MadeTimeline.Entry.counted("Waiting for postgres...", .note)

  private static func waiting(isListening: Bool) -> MadeTimeline {
    .running().logs(wait, at: [1]).with { ($0.isServer, $0.isListening) = (true, isListening) }
  }

  static let waits: [Case] = [
    Case(
      "a server waits, and does not listen", waiting(isListening: false), at: 90, .current),
    Case("it has only just begun to", waiting(isListening: false), at: 30, .minor),
    Case(
      "its database has long been ready", waiting(isListening: false).needs("db"),
      .running("db").logs(.ready, at: [2]), at: 30, .current),
    Case("it listens without saying so", waiting(isListening: true), at: 90, .minor),
    Case(
      "a worker waits for work",
      .running().logs(.counted("Waiting for redis jobs", .note), every: 2, 1...90),
      at: 90, .minor),
    Case(
      "a server's saved log ends with the wait",
      .logAlone().logs(wait, at: [3]).needs("db").with { $0.declaresPorts = true },
      .logAlone("db").logs(.ready, at: [2]), at: 3, .unconfirmed),
  ]
}
