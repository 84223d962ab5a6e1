import Analysis
import Findings
import Intake
import TestSupport
import Testing

@testable import Docker
@testable import TriageCLI

/// Faults that no edit caused, from the files of a bundle to the report.
struct OperatingFaultTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(1_800_000_000 + second) * 1_000_000_000)
  }

  /// The report on one container, which writes a line each second.
  private func report(
    image: String = "acme/app", _ log: [String], reading: ContainerReading? = nil, restarts: Int = 0
  ) throws -> String {
    let state =
      restarts == 0
      ? #""Status":"running","StartedAt":"\#(time(0))""#
      : #""Status":"restarting","Restarting":true,"ExitCode":1,"StartedAt":"\#(time(log.count - 2))","FinishedAt":"\#(time(log.count))""#
    try folder.write(
      "inspect.json",
      #"[{"Id":"1","Name":"/box","Created":"\#(time(0))","RestartCount":\#(restarts),"State":{"Running":true,\#(state)},"Config":{"Image":"\#(image)"}}]"#
    )
    try folder.write("logs/box.log", log.enumerated().map { "\(time($0)) \($1)\n" }.joined())
    var check = ContainerCheck(container: "box")
    check.reading = reading
    try folder.write("checks.json", ChecksFile([check]).json)
    return AnalyzeCommand.run(arguments: [folder.path, "--format", "markdown"]).output
  }

  private func repeated(_ lines: String..., times: Int) -> [String] {
    Array(repeatElement(lines, count: times).joined())
  }

  @Test(arguments: [("T", true), ("S", false)])
  func aStoppedWorkerIsAFaultUnlessAnotherWorks(other: String, isFault: Bool) throws {
    var reading = ContainerReading()
    reading.processes = ProcessStates(top: "1 0 S init\n2 1 T app\n3 1 \(other) app", main: 1)
    #expect(try report(["listening on :80"], reading: reading).contains("SIGCONT") == isFault)
  }

  @Test(arguments: [("http://rates:3000", 1), ("http://example.com", 2)])
  func aFrozenServerAndItsFailingClientAreOneIncident(server: String, incidents: Int) throws {
    var stack = MadeStack()
    stack.add("api")
    stack.add("rates")
    stack.files["compose.yaml"] = """
      services:
        api: {image: shop, environment: {RATES_URL: "\(server)"}}
        rates: {image: shop}
      """
    stack.log("rates", at: 0, "listening on :3000")
    for second in 0..<120 {
      if second >= 100 { stack.log("api", at: second, "QuoteError: the quote is empty") }
      let status = second < 100 ? 200 : 500
      stack.log("api", at: second, #"10.0.0.1 - - "POST /orders HTTP/1.1" \#(status) 1"#)
    }
    var check = ContainerCheck(container: "shop-rates-1")
    check.reading = ContainerReading()
    check.reading?.processes = ProcessStates(top: "1 0 T node", main: 1)
    stack.files["checks.json"] = String(decoding: ChecksFile([check]).json, as: UTF8.self)
    #expect(try (stack.json()["incidents"] as? [Any])?.count == incidents)
  }

  @Test(arguments: [(60, true), (1, false)])
  func onlyALastingLockIsAFault(seconds: Int, isFault: Bool) throws {
    var reading = ContainerReading()
    reading.answer = QueryAnswer(
      rows: "session|7||idle in transaction|\(seconds)|\nsession|8||waiting|1|7", services: [:])
    let text = try report(image: "postgres:16", ["listening on :5432"], reading: reading)
    #expect(text.contains("pg_terminate_backend(7)") == isFault)
  }

  @Test(arguments: [(38, true), (20, false)])
  func aClientIsNamedUnlessTheUseIsSpread(held: Int, isNamed: Bool) throws {
    var reading = ContainerReading()
    reading.connections = ConnectionCounts(procNetTCP: "sl local_address", services: [:])
    reading.connections?.accepted = 40
    reading.connections?.clients = [NameCount(name: "cron", count: held)]
    let log = repeated("FATAL:  sorry, too many clients already", times: 40)
    let text = try report(image: "postgres:16", log, reading: reading)
    #expect(text.contains("cron holds") == isNamed)
    #expect(text.contains("=200") != isNamed)
  }

  @Test(arguments: [(1, true), (60, false)])
  func manyDifferentFilesAreNoLeak(files: Int, isLeak: Bool) throws {
    var reading = ContainerReading()
    reading.files = OpenFiles(
      LimitUse(used: 60, limit: 60), targets: (0..<60).map { "/\($0 % files)" })
    let log = repeated("ERROR accept: Too many open files", times: 40)
    #expect(try report(log, reading: reading).contains("is open 60 times") == isLeak)
  }

  @Test(arguments: [(80, true), (20, false)])
  func aNewWorkerEndsALeakUnlessTheFilesPileUpAgain(open: Int, isFault: Bool) throws {
    var reading = ContainerReading()
    reading.files = OpenFiles(
      LimitUse(used: open, limit: 100), targets: repeated("/a", times: open))
    let log =
      repeated("ERROR accept: Too many open files", times: 9) + ["Booting worker with pid: 13"]
      + repeated(#"10.0.0.1 - - "GET /a HTTP/1.1" 200 1"#, times: 40)
    #expect(try report(log, reading: reading).contains("FAULTY") == isFault)
  }

  @Test(arguments: [(30, true), (3, false)])
  func onlyKillsAfterSteadyWorkAreAMemoryLeak(seconds: Int, isLeak: Bool) throws {
    var stack = MadeStack()
    stack.add("app", started: 2 * seconds, restart: "always", restarts: 2)
    for second in 0...(2 * seconds + 1) {
      stack.log("app", at: second, second.isMultiple(of: seconds) ? "booting" : "resized a picture")
    }
    // The engine has dropped the earlier events.
    stack.event("oom", "app", id: "app", at: 2 * seconds - 1)
    stack.event("die", "app", id: "app", at: 2 * seconds - 1, exitCode: 137)
    stack.event("start", "app", id: "app", at: 2 * seconds)
    let text = try stack.report()
    #expect(text.contains("oom-killed") && text.contains("memory leak") == isLeak)
  }

  @Test(arguments: [true, false])
  func anItemIsBlamedOnlyIfItEndedAWorkingRun(wasRestarted: Bool) throws {
    let crashes = repeated("booting", "TypeError: size is undefined", times: 4)
    let log =
      ["booting"] + repeated("resized a picture", times: 9)
      + crashes.dropFirst(wasRestarted ? 0 : 1)
    #expect(try report(log, restarts: 3).contains("same message") != wasRestarted)
  }

  @Test(arguments: [("acme/app", true), ("postgres:16", false)])
  func theLockOfADatabaseIsNeverCalledStale(image: String, isStale: Bool) throws {
    let log = repeated("FATAL: lock file /data/main.pid already exists", times: 4)
    #expect(try report(image: image, log, restarts: 3).contains("blocks the start") == isStale)
  }

  @Test(arguments: [("/a", false), ("/other", true)])
  func aTimeoutIsRaisedOnlyWhileItsRequestFails(served: String, isRaised: Bool) throws {
    let outage = repeated(
      "[error] 7#7: *1 upstream timed out (110: Connection timed out) while reading response header from upstream",
      #"10.0.0.1 - - "GET /a HTTP/1.1" 504 1"#, times: 20)
    let log = outage + [#"10.0.0.1 - - "GET \#(served) HTTP/1.1" 200 1"#]
    #expect(try report(image: "nginx", log).contains("600s") == isRaised)
  }
}
