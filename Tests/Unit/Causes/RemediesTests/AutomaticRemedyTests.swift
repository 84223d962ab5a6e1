import Docker
@testable import Diagnosis
import Findings
import Remedies
import StackModel
import Testing

struct AutomaticRemedyTests {
  private static func remedy(image: String = "api", _ change: (inout PlannedStack) -> Void)
    -> Remedy
  {
    var stack = PlannedStack(
      """
      api: {image: \(image), command: serve --host 127.0.0.1, environment: {KEY: '${KEY}'}}
      web: {image: web, depends_on: [api]}
      job: {image: job}
      """, files: [".env": "KEY=a\n"])
    stack.containers = ["api", "web", "job"].map(ContainerInspection.init(service:))
    change(&stack)
    return stack.remedy("app/listens-on-loopback", .listensElsewhere, of: "api")
  }

  @Test func anEditWithItsNewContainerIsAutomatic() {
    #expect(Self.remedy { _ in }.isAutomatic)
  }

  @Test func dataInTheContainerForbidsIt() {
    let remedy = Self.remedy { $0.found("compose/data", "api", ["in-container": ["/data"]]) }
    #expect(!remedy.isAutomatic && remedy.danger?.contains("/data") == true)
  }

  @Test func aBrokerWithoutAFixedNameForbidsIt() {
    #expect(!Self.remedy(image: "rabbitmq") { _ in }.isAutomatic)
  }

  @Test(arguments: [("a", true), ("from the shell", false)])
  func aVariableThatTheFilesDoNotGiveForbidsIt(value: String, isAutomatic: Bool) {
    #expect(
      Self.remedy { $0.containers[0].environment = ["KEY=\(value)"] }.isAutomatic == isAutomatic)
  }

  @Test(arguments: [("api:latest", true), ("api:1", false)])
  func anotherImageForbidsIt(image: String, isAutomatic: Bool) {
    #expect(Self.remedy { $0.containers[0].image = image }.isAutomatic == isAutomatic)
  }

  @Test(arguments: [("serve --host 127.0.0.1", true), ("serve --old", false)])
  func anEditThatIsNotDeployedForbidsIt(command: String, isAutomatic: Bool) {
    let remedy = Self.remedy {
      $0.containers[0].command = command.split(separator: " ").map(String.init)
    }
    #expect(remedy.isAutomatic == isAutomatic)
    #expect(isAutomatic || remedy.danger?.contains("from 'serve --old' to 'serve --host") == true)
  }

  @Test(arguments: [([], true), (["80"], false)])
  func aPortThatTheFileNoLongerHasForbidsIt(ports: [String], isAutomatic: Bool) {
    let ports = ports.map { PublishedPort(containerPort: "80/tcp", hostAddress: "", hostPort: $0) }
    #expect(Self.remedy { $0.containers[0].publishedPorts = ports }.isAutomatic == isAutomatic)
  }

  @Test func aProductWithoutAnyMountForbidsIt() {
    let remedy = Self.remedy(image: "semitechnologies/weaviate, hostname: a") { _ in }
    #expect(remedy.obstacles.map(\.kind) == [.unsavedData])
  }

  @Test(arguments: [("network_mode: 'service:api'", "api side"), ("depends_on: [api]", "api")])
  func aServiceInTheSameNamespaceIsRecreatedToo(setting: String, recreated: String) {
    var stack = PlannedStack(
      "api: {image: api, command: serve --host 127.0.0.1, expose: [80]}\nside: {image: side, \(setting)}"
    )
    stack.containers = ["api", "side"].map(ContainerInspection.init(service:))
    let remedy = stack.remedy("app/listens-on-loopback", .listensElsewhere, of: "api")
    #expect(remedy.commands == ["docker compose -p shop up -d --no-deps --pull never \(recreated)"])
  }

  @Test func onlyDependentsThatAreDownAreStarted() {
    let remedy = Self.remedy { stack in
      for index in 1...2 { stack.containers[index].state.status = "created" }
    }
    #expect(remedy.commands.last == "docker compose -p shop start web")
  }

  private static func progress(timeout: Double) -> RepairProgress {
    RepairProgress(
      of: RepairedCause(id: "a/b", incident: nil), since: Timestamp(nanoseconds: 1),
      timeout: timeout, startTimeout: 300)
  }

  @Test(arguments: [(true, nil), (false, RepairProgress.Outcome.notShownYet)])
  func theWaitGoesOnWhileAServiceIsStarting(isStarting: Bool, outcome: RepairProgress.Outcome?) {
    var progress = Self.progress(timeout: 60)
    #expect(progress.observe(nil, isStarting: isStarting, after: 100) == outcome)
  }

  @Test(arguments: [("a/b", RepairProgress.Outcome.notRepaired), ("c/d", .otherFault)])
  func aFaultWithAnotherCauseIsToldApart(id: String, outcome: RepairProgress.Outcome) {
    var progress = Self.progress(timeout: 60)
    let cause = FoundCause(id: id, confidence: .likely, title: "", explanation: "")
    let faulty = Assessment(judgement: Judgement(.faulty, ""), causes: [cause])
    #expect([0.0, 30].map { progress.observe(faulty, after: $0) } == [nil, outcome])
  }

  @Test(arguments: [("client", true), ("db", true), ("worker", false)])
  func aCauseStaysTheSameInAServiceThatWasRepaired(root: String, isSame: Bool) {
    var cause = FoundCause(
      id: "a/b", confidence: .likely, title: "", explanation: "")
    cause.incident = root
    let repaired = RepairedCause(id: "a/b", incident: "client", repairedServices: ["db"])
    #expect(repaired.matches(cause) == isSame)
  }

  /// The outcome for one verdict every three seconds; the list repeats.
  private static func outcome(_ verdicts: [Assessment.Verdict], lastError: Int64 = 2)
    -> RepairProgress.Outcome?
  {
    var progress = Self.progress(timeout: 60)
    let cause = FoundCause(
      id: "a/b", confidence: .likely, title: "", explanation: "",
      last: Timestamp(nanoseconds: lastError))
    for index in 0...20 {
      let assessment = Assessment(
        judgement: Judgement(verdicts[index % verdicts.count], ""), causes: [cause])
      if let outcome = progress.observe(assessment, after: Double(index * 3)) { return outcome }
    }
    return nil
  }

  @Test func aStackThatStaysHealthyIsRepaired() {
    #expect(Self.outcome([.faulty, .recovered, .healthy, .healthy]) == .repaired)
  }

  @Test func theTimeoutIsExtendedForAHealthyStack() {
    var progress = Self.progress(timeout: 10)
    let healthy = Assessment(judgement: Judgement(.healthy, ""))
    let outcomes = [12.0, 20].map { progress.observe(healthy, after: $0) }
    #expect(outcomes == [nil, .repaired])
  }

  @Test(arguments: [(true, RepairProgress.Outcome.notRepaired), (false, nil)])
  func aCrashCountsEvenIfItCameBeforeTheWait(hasCrashed: Bool, outcome: RepairProgress.Outcome?) {
    var progress = Self.progress(timeout: 60)
    let outcomes = [0.0, 30].map { progress.observe(nil, hasCrashed: hasCrashed, after: $0) }
    #expect(outcomes == [nil, outcome])
  }

  @Test(arguments: [(true, RepairProgress.Outcome.otherFault), (false, .notShownYet)])
  func aServiceThatStaysDownIsNoErrorOfTheRestart(isDown: Bool, outcome: RepairProgress.Outcome) {
    var cause = FoundCause(
      id: "c/d", confidence: .likely, title: "", explanation: "", last: Timestamp(nanoseconds: 0))
    (cause.service, cause.failureClass) = ("job", .connectionRefused)
    var faulty = Assessment(judgement: Judgement(.faulty, ""), causes: [cause])
    faulty.services = [ServiceStatus(name: "job", state: isDown ? .stopped : .failing, reason: "")]
    var progress = Self.progress(timeout: 60)
    #expect(progress.observe(faulty, after: 60) == outcome)
  }

  @Test func aCrashLoopIsNotRepaired() {
    #expect(Self.outcome([.faulty, .healthy]) == .notRepaired)
  }

  @Test func oldErrorsAloneShowNothing() {
    #expect(Self.outcome([.faulty], lastError: 0) == .notShownYet)
  }

  @Test(arguments: [("api:2.1", true), ("api:latest", true), ("api:1.9", false)])
  func anOlderImageIsADanger(running: String, isDanger: Bool) {
    let remedy = Self.remedy(image: "'api:2.0'") {
      $0.containers[0].image = running
      $0.containers[0].mount(volume: "data", at: "/data")
    }
    #expect(remedy.isDestructive == isDanger)
    #expect(remedy.danger?.contains("older than \(running)") == isDanger)
  }

  @Test func anOlderImageWithoutDataIsNoDanger() {
    let remedy = Self.remedy(image: "'api:1'") {
      $0.containers[0].image = "api:2"
    }
    #expect(!remedy.isDestructive)
  }

  @Test(arguments: [(true, RepairProgress.Outcome.repaired), (false, .notShownYet)])
  func silenceProvesNoRepair(showsWork: Bool, outcome: RepairProgress.Outcome) {
    var progress = Self.progress(timeout: 60)
    let well = Assessment(judgement: Judgement(.healthy, ""))
    #expect(
      [0.0, 60].map { progress.observe(well, showsWork: showsWork, after: $0) } == [nil, outcome])
  }
}
