import ComposePatch
@testable import Diagnosis
import Findings
import Remedies
import Testing

@Suite struct AutomaticRemedyTests {
  private static func remedy(image: String = "api", _ change: (inout PlannedStack) -> Void)
    -> Remedy
  {
    var stack = PlannedStack(
      """
      api: {image: \(image), command: serve --host 127.0.0.1, environment: {KEY: '${KEY}'}}
      web: {image: web, depends_on: [api]}
      job: {image: job}
      """, files: [".env": "KEY=a\n"])
    stack.containers = ["api", "web", "job"].map(RemedyEvidence.Container.init)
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
      Self.remedy { $0.containers[0].environment = ["KEY": value] }.isAutomatic == isAutomatic)
  }

  @Test(arguments: [("api:latest", true), ("api:1", false)])
  func anotherImageForbidsIt(image: String, isAutomatic: Bool) {
    #expect(Self.remedy { $0.containers[0].image = image }.isAutomatic == isAutomatic)
  }

  @Test func onlyDependentsThatAreDownAreStarted() {
    let remedy = Self.remedy { stack in
      for index in 1...2 { stack.containers[index].isDown = true }
    }
    #expect(remedy.commands.last == "docker compose -p shop up -d --no-recreate web")
  }

  @Test(arguments: [
    ("a\nB\nc\n", "A\nB\nc\n" as String?), ("A\nb\nc\n", "A\nb\nc\n"), ("X\nb\nc\n", nil),
  ])
  func editsOfOneFileMergeUnlessTheyContradict(other: String, merged: String?) {
    let versions = ["A\nb\nc\n", other].map { Array($0.utf8) }
    #expect(
      LineChange.merge(versions, of: Array("a\nb\nc\n".utf8)) == merged.map { Array($0.utf8) })
  }

  /// The outcome for one verdict every three seconds; the list repeats.
  private static func outcome(_ verdicts: [Assessment.Verdict], lastError: Int64 = 2)
    -> RepairProgress.Outcome?
  {
    var progress = RepairProgress(since: Timestamp(nanoseconds: 1), timeout: 60)
    let cause = CauseScore(
      id: "a/b", confidence: .likely, probability: 1, title: "", explanation: "",
      last: Timestamp(nanoseconds: lastError))
    for index in 0...20 {
      let assessment = Assessment(
        verdict: verdicts[index % verdicts.count], summary: "", causes: [cause])
      if let outcome = progress.observe(assessment, after: Double(index * 3)) { return outcome }
    }
    return nil
  }

  @Test func aStackThatStaysHealthyIsRepaired() {
    #expect(Self.outcome([.faulty, .recovered, .healthy, .healthy]) == .repaired)
  }

  @Test func theTimeoutIsExtendedForAHealthyStack() {
    var progress = RepairProgress(since: Timestamp(nanoseconds: 1), timeout: 10)
    let healthy = Assessment(verdict: .healthy, summary: "")
    let outcomes = [12.0, 20].map { progress.observe(healthy, after: $0) }
    #expect(outcomes == [nil, .repaired])
  }

  @Test func aCrashLoopIsNotRepaired() {
    #expect(Self.outcome([.faulty, .healthy]) == .notRepaired)
  }

  @Test func oldErrorsAloneShowNothing() {
    #expect(Self.outcome([.faulty], lastError: 0) == .notShownYet)
  }
}
