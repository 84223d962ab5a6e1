import TestSupport
import Testing

@testable import TriageCLI

/// Only its own recovery clears strong evidence, whatever else the logs contain.
struct StrongEvidenceTests {
  enum Fault: CaseIterable {
    case jobWithException, jobWithoutException, jobWithoutPeer, oneException, refusedLogin, route
  }

  enum Addition: CaseIterable {
    case nothing, missingPages, unrelatedLines, restartedNeighbour, outageOfNeighbour
    case earlierDeployment
  }

  private static let ready = "INFO Server listening on 0.0.0.0:80"

  /// `api` serves requests from start to end, and has a fault from second 101 to 281.
  private static func log(with fault: Fault, until end: Int = 300) -> TimedStackLog {
    var log = TimedStackLog()
    log.add("api-1", at: 0, ready)
    log.add("db-1", at: 0, "LOG:  database system is ready to accept connections")
    for second in stride(from: 2, through: end, by: 2) { log.request(at: second) }
    for second in stride(from: 101, through: 281, by: 30) {
      switch fault {
      case .jobWithException: log.raise("KeyError: 'zone'", at: second)
      case .jobWithoutException: log.add("api-1", at: second, "ERROR job reminders failed: no zone")
      case .jobWithoutPeer:
        log.raise("ConnectionRefusedError: [Errno 111] Connection refused", at: second)
      case .oneException: if second == 281 { log.raise("KeyError: 'zone'", at: second) }
      case .refusedLogin:
        let refusal = #"password authentication failed for user "till""#
        log.add("db-1", at: second, "FATAL:  " + refusal)
        log.add("api-1", at: second, "ERROR cannot load the reminders: " + refusal)
      case .route: log.request("/reminders", at: second, status: 500)
      }
    }
    return log
  }

  private static func add(_ addition: Addition, to log: inout TimedStackLog) {
    let seconds = stride(from: 4, through: 300, by: 4)
    switch addition {
    case .nothing: break
    case .missingPages:
      for second in seconds { log.request("/robots.txt", at: second, status: 404) }
    case .unrelatedLines:
      for second in seconds { log.add("api-1", at: second, "INFO cache refreshed") }
    case .restartedNeighbour:
      for second in [0, 284] { log.add("wiki-1", at: second, ready) }
      for second in seconds { log.request("/pages", to: "wiki-1", at: second) }
    case .outageOfNeighbour:
      for second in 200...300 {
        let status = (260...285).contains(second) ? 500 : 200
        log.request("/pages", to: "wiki-1", at: second, status: status)
      }
    case .earlierDeployment:
      log.add("api-1", at: 50, "INFO received SIGTERM, shutting down")
      log.add("api-1", at: 51, ready)
    }
  }

  private static func roots(of log: TimedStackLog) throws -> [String] {
    try ToldIncidents(log.report("--json")).incidents.map(\.root)
  }

  @Test(arguments: Fault.allCases, Addition.allCases)
  func nothingUnrelatedClearsAFaultOrMovesItsRoot(fault: Fault, addition: Addition) throws {
    var log = Self.log(with: fault)
    Self.add(addition, to: &log)
    #expect(try Self.roots(of: log) == ["api"])
  }

  @Test(arguments: [Fault.jobWithException, .jobWithoutException, .oneException, .route])
  func aRestartAloneClearsNoFault(fault: Fault) throws {
    var log = Self.log(with: fault, until: 420)
    Self.add(.unrelatedLines, to: &log)
    log.add("api-1", at: 290, Self.ready)
    #expect(try Self.roots(of: log) == ["api"])
  }

  @Test(arguments: Fault.allCases)
  func itsOwnRecoveryClearsAFault(fault: Fault) throws {
    var log = Self.log(with: fault, until: 420)
    for second in stride(from: 311, through: 420, by: 30) {
      log.add("api-1", at: second, "INFO reminders sent: 4")
      if fault == .route { log.request("/reminders", at: second) }
    }
    #expect(try Self.roots(of: log).isEmpty)
  }

  @Test(arguments: Fault.allCases)
  func aPipeAgreesWithAReportAtEachMoment(fault: Fault) throws {
    try PipeAndReport.expectAgreement(on: Self.log(with: fault, until: 420).text, every: 50)
  }

  @Test(arguments: [
    ("message dropped", false), ("job skipped", false), ("fan speed high", false),
    ("database write discarded", false), ("message delivered", true), ("4 saved, 0 skipped", true),
  ])
  func onlyAResultEndsASeriesOfErrors(line: String, isOver: Bool) throws {
    var log = TimedStackLog()
    for second in stride(from: 0, to: 130, by: 5) {
      let error = "ERROR could not connect to database db:5432: Connection refused"
      log.add("api-1", at: second, second < 100 ? error : "INFO " + line)
    }
    #expect(try Self.roots(of: log).isEmpty == isOver)
  }

  @Test(arguments: [("TypeError: no zone", true), ("KeyError: 'zone'", false)])
  func aSecondBugOfARouteHasItsOwnRate(secondError: String, isOver: Bool) throws {
    var log = TimedStackLog()
    log.add("api-1", at: 0, Self.ready)
    for (second, error) in [(100, "KeyError: 'zone'"), (200, secondError)] {
      log.raise(error, at: second)
      log.request(at: second, status: 500)
      log.request(at: second + 30)
    }
    #expect(try Self.roots(of: log).isEmpty == isOver)
  }

  @Test(arguments: [
    ("INFO Detected change in app.py, reloading", "UNKNOWN"), ("INFO hello", "FAULTY"),
  ])
  func aRefusalMayBeRightAfterAnEdit(line: String, verdict: String) throws {
    var log = TimedStackLog()
    log.add("api-1", at: 0, Self.ready)
    log.request(at: 100, status: 500)
    log.add("api-1", at: 120, line)
    log.request(at: 130, status: 404)
    #expect(try log.report().hasPrefix(verdict))
  }

  @Test(arguments: [
    ("Exception on /items [GET]", true), ("Job reminders raised an exception", false),
  ])
  func anExceptionWithinAnOutageEndsWithItUnlessAJobRaisedIt(message: String, isOver: Bool) throws {
    var log = TimedStackLog()
    log.add("api-1", at: 0, Self.ready)
    for second in 1...160 {
      log.request(at: second, status: (60...120).contains(second) ? 503 : 200)
    }
    log.raise("KeyError: 'zone'", at: 90, message: message)
    #expect(try Self.roots(of: log).isEmpty == isOver)
  }

  @Test(arguments: [(0, ["edge"]), (105, [])])
  func onlyAServerThatWasDownEndsTheErrorsOfAProxy(start: Int, roots: [String]) throws {
    var log = TimedStackLog()
    log.add("edge-1", at: 0, Self.ready)
    log.request(to: "edge-1", at: 100, status: 502)
    log.add("api-1", at: start, Self.ready)
    for second in start...130 { log.request(at: second) }
    #expect(try Self.roots(of: log) == roots)
  }

  @Test(arguments: [("/reminders", ["api"]), ("/items", [])])
  func aSeldomUsedRouteThatAlwaysFailsIsAFault(path: String, roots: [String]) throws {
    var log = TimedStackLog()
    for second in stride(from: 0, to: 20_000, by: 1800) {
      log.request(path, at: second, status: 500)
      for delay in 1...120 { log.request(at: second + delay) }
    }
    #expect(try Self.roots(of: log) == roots)
  }

  // MARK: The engine's evidence

  @Test(arguments: [(0, "FAULTY"), (10, "UNKNOWN")])
  func theRestOfAFailedAttemptIsNoRecovery(delay: Int, verdict: String) throws {
    var stack = MadeStack()
    stack.add("api")
    stack.event("exec_die", "api", id: "api", at: 200)
    stack.log("api", at: 1, Self.ready)
    for second in [100, 120] {
      stack.log("api", at: second, "CRITICAL the receipt printer has no driver")
      for rule in 1...8 { stack.log("api", at: second + delay, "INFO applied rule \(rule)") }
    }
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [(0, "HEALTHY"), (143, "HEALTHY"), (1, "RECOVERED")])
  func anExitWhoseRequestIsLostIsACrashOnlyByItsStatus(status: Int, verdict: String) throws {
    var stack = MadeStack()
    stack.add("api", started: 601)
    stack.event("die", "api", id: "api", at: 600, exitCode: status)
    stack.event("start", "api", id: "api", at: 601)
    stack.log("api", at: 602, Self.ready)
    #expect(try stack.verdict() == verdict)
  }

  @Test(arguments: [false, true])
  func aKilledServerRecoversWhenItsClientWorks(clientWorks: Bool) throws {
    var stack = MadeStack()
    stack.files["compose.yaml"] =
      "services:\n  store: {image: shop}\n  api: {image: shop, depends_on: [store]}\n"
    stack.add("store", started: 101, restart: "always", restarts: 1)
    stack.add("api")
    stack.event("die", "store", id: "store", at: 100, exitCode: 137)
    stack.event("start", "store", id: "store", at: 101)
    stack.event("exec_die", "api", id: "api", at: 130)
    for second in [1, 110] { stack.log("store", at: second, Self.ready) }
    for second in 100...108 { stack.log("api", at: second, "ERROR the deadline has passed") }
    for second in 111...130 where clientWorks { stack.log("api", at: second, "INFO batch saved") }
    #expect(try stack.report("--explain", "store").hasPrefix("store: failing") != clientWorks)
  }
}

extension TimedStackLog {
  fileprivate mutating func raise(
    _ exception: String, at second: Int, message: String = "Job reminders raised an exception"
  ) {
    let lines = [
      "ERROR " + message, "Traceback (most recent call last):",
      #"  File "/app/jobs.py", line 7, in remind"#, "    send(zone)", exception,
    ]
    for line in lines { add("api-1", at: second, line) }
  }
}
