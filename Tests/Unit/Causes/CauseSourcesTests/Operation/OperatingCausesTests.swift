import Diagnosis
import Findings
import Testing

@testable import CauseSources
@testable import Docker

struct OperatingCausesTests {
  private static let work = Array(repeating: "resized a picture", count: 9)
  private var stack = OperatedStack()

  // MARK: Standstill

  @Test(arguments: [("T", .processStopped), ("S", nil)] as [(String, OperatingFault?)])
  mutating func aStoppedWorkerIsAFaultUnlessAnotherWorks(other: String, fault: OperatingFault?) {
    stack.reading.processes = ProcessStates(top: "1 0 S a\n2 1 T b\n3 1 \(other) b", main: 1)
    #expect(stack.fault == fault)
  }

  @Test(
    arguments: [
      ("idle in transaction|60", "1", .lockHeld), ("active|60", "30", .lockHeld),
      ("active|60", "5", nil), ("active|60", "", nil),
    ] as [(String, String, OperatingFault?)])
  mutating func aLockNeedsALongWaitOrAnIdleHolder(
    holder: String, wait: String, fault: OperatingFault?
  ) {
    let rows = "session|7||\(holder)|\nsession|8||waiting|\(wait)|7"
    stack.reading.answer = QueryAnswer(rows: rows, services: [:])
    #expect(stack.fault == fault)
  }

  @Test(
    arguments: [
      ("statement timeout", 60, .lockHeld), ("statement timeout", 2, nil),
      ("syntax error", 60, nil),
    ] as [(String, Int, OperatingFault?)])
  mutating func aShortWaitBehindALongStatementExplainsOnlyTimeouts(
    error: String, statementSeconds: Int, fault: OperatingFault?
  ) {
    let rows = "session|7||active|\(statementSeconds)|\nsession|8||waiting|1|7"
    stack.reading.answer = QueryAnswer(rows: rows, services: [:])
    stack.error = error
    #expect(stack.fault == fault)
  }

  @Test(arguments: [("active", true), ("idle in transaction", false)])
  mutating func onlyAWorkingHolderIsLeftToFinish(holder: String, isLeft: Bool) throws {
    let rows = "session|7||\(holder)|60|\nsession|8||waiting|30|7"
    stack.reading.answer = QueryAnswer(rows: rows, services: [:])
    let step = try #require(stack.candidate?.remedy?.steps.first)
    #expect(step.task.hasPrefix("Let session 7 finish") == isLeft)
  }

  @Test mutating func silenceWithoutInputIsNoFault() {
    stack.reading.silence = Silence(since: OperatedStack.time(9), seconds: 600, inputs: [])
    #expect(stack.fault == nil)
  }

  // MARK: Used up

  @Test(
    arguments: [
      (38, nil, .connectionsHeld), (20, nil, nil), (20, .noAnswer, .connectionsUsedUp),
    ] as [(Int, ContainerReading.MissingAnswer?, OperatingFault?)])
  mutating func theLimitOfConnectionsIsLeftToACauseFileOnlyIfTheUseIsKnownAndSpread(
    held: Int, missing: ContainerReading.MissingAnswer?, fault: OperatingFault?
  ) {
    (stack.product, stack.error) = ("postgres", "FATAL:  sorry, too many clients already")
    stack.reading.connections = ConnectionCounts(procNetTCP: "sl local_address", services: [:])
    stack.reading.connections?.accepted = 40
    stack.reading.connections?.clients = [NameCount(name: "cron", count: held)]
    stack.reading.missingAnswer = missing
    #expect(stack.fault == fault)
  }

  @Test mutating func anUnansweredQueryIsSaidAndIsNoFault() {
    (stack.product, stack.reading.missingAnswer) = ("postgres", .noAnswer)
    #expect(stack.fault == nil)
    #expect(UnreadFacts(stack: stack.observed).notes().first?.contains("no answer") == true)
  }

  @Test(arguments: [(1, .filesLeak), (60, nil), (0, .filesUsedUp)] as [(Int, OperatingFault?)])
  mutating func openFilesAreALeakOrSpreadOrUnknown(different: Int, fault: OperatingFault?) {
    stack.error = "accept: Too many open files"
    let targets = different == 0 ? [] : (0..<60).map { "/\($0 % different)" }
    stack.reading.files = OpenFiles(LimitUse(used: 60, limit: 60), targets: targets)
    #expect(stack.fault == fault)
  }

  @Test(arguments: [true, false])
  mutating func unreadFilesAreSaidOnlyAfterTheyRanOut(ranOut: Bool) {
    stack.findings = ranOut ? ["app/too-many-open-files"] : []
    #expect(UnreadFacts(stack: stack.observed).notes().isEmpty != ranOut)
    #expect(stack.fault == (ranOut ? .filesUsedUp : nil))
  }

  @Test(arguments: [(true, "threads or zombie processes"), (false, "threads")])
  mutating func zombiesAreNotRuledOutByATableThatHidesThem(isHidden: Bool, kind: String) {
    stack.log = Self.work
    stack.reading.tasks = LimitUse(used: 50, limit: 50)
    stack.reading.processes = ProcessStates(top: "1 0 S app", main: 1)
    stack.reading.processes?.hidesZombies = isHidden
    #expect(stack.candidate?.cause.title.contains("of \(kind) uses") == true)
  }

  @Test(arguments: [(9, .throttled), (0, nil)] as [(Int, OperatingFault?)])
  mutating func throttlingIsNewOnlyAfterWork(lines: Int, fault: OperatingFault?) {
    (stack.error, stack.log) = ("request timed out", Array(Self.work.prefix(lines)))
    (stack.container.limits.processors, stack.reading.throttledPercent) = (0.5, 90)
    #expect(stack.fault == fault)
  }

  // MARK: Repeated crashes

  private mutating func crash(with error: String) {
    (stack.error, stack.findings) = (error, ["container/crashes"])
    (stack.container.restartCount, stack.container.state.isRestarting) = (3, true)
  }

  @Test(arguments: [("acme/app", .staleFile), ("postgres:16", nil)] as [(String, OperatingFault?)])
  mutating func theLockFileOfADatabaseIsNeverStale(image: String, fault: OperatingFault?) {
    stack = OperatedStack(image: image)
    crash(with: "lock file /data/main.pid already exists")
    #expect(stack.fault == fault)
  }

  @Test(arguments: [(false, .sameInput), (true, nil)] as [(Bool, OperatingFault?)])
  mutating func anItemIsBlamedOnlyIfItEndedAWorkingRun(wasRestarted: Bool, fault: OperatingFault?) {
    crash(with: "TypeError: size is undefined")
    let crashes = repeatElement(["booting", stack.error], count: 4).joined()
    stack.log = ["booting"] + Self.work + crashes.dropFirst(wasRestarted ? 0 : 1)
    #expect(stack.fault == fault)
  }

  @Test mutating func aLineOfEachStartIsNoItem() {
    crash(with: "TypeError: size is undefined")
    let start = ["booting", "worker is up"]
    stack.log =
      Array(repeatElement(start + ["worker is up"], count: 4).joined())
      + repeatElement(start + [stack.error], count: 4).joined()
    #expect(stack.fault == nil)
  }

  // MARK: Replaced files

  @Test(
    arguments: [(60, .limitReached, true), (-60, .limitReached, false), (60, .diskFull, false)]
      as [(Int, FailureClass, Bool)])
  mutating func aReplacedFileIsTheCauseOnlyOfAnOlderFailureThatItCanEnd(
    saved: Int, failure: FailureClass, isCause: Bool
  ) throws {
    let path = "/etc/nginx/nginx.conf"
    stack.container.mounts = [
      ContainerMount(type: "bind", source: "/srv/nginx.conf", destination: path, isWritable: false)
    ]
    stack.check.paths[path, default: PathCheck()].replaced = OperatedStack.time(saved)
    stack.classes = [failure]
    let source = ReplacedFiles(stack: stack.observed)
    #expect(source.candidates(for: stack.failure).count == (isCause ? 1 : 0))
    let pending = try #require(source.candidates(besideIncidentsOf: ["box"]).first)
    #expect(pending.link == nil && pending.risk != nil)
  }
}
