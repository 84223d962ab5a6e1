import ComposeFile
import StackModel
import Findings
import Testing

@testable import Diagnosis
@testable import Remedies

struct RemedyWriterTests {
  private static func commands(_ steps: StepTemplate..., file: String? = nil) -> [String?] {
    var base = EvidenceBase(findings: FindingSet([]))
    base.stack = Deployment(services: [DeployedService("db")])
    base.stack.services[0].container = "db"
    base.stack.composeFile = file
    let plan = Cause.RemedyPlan(title: "Repair it", steps: steps)
    let score = FoundCause(
      id: "db/broken", confidence: .likely, title: "It is broken", explanation: "",
      subjects: [.service("db")])
    return RemedyWriter().remedy(
      plan, for: score, PassageContext(base: base, observations: Observations(base))
    ).steps.map(\.command)
  }

  @Test func nothingIsStoppedWhenTheStepsAfterItCannotBeWritten() {
    let commands = Self.commands(
      StepTemplate("Stop it", command: "{stop}"),
      StepTemplate("Move the data", command: "mv {found.path} aside"))
    #expect(
      commands == ["logtriage collect --output stack.tar.gz; logtriage analyze stack.tar.gz"])
  }

  @Test func aStackThatWasSeenWholeIsNotCollectedAgain() {
    let commands = Self.commands(
      StepTemplate("Stop it", command: "{stop}"), StepTemplate("Ask it", command: "curl {port}"),
      file: "compose.yaml")
    #expect(commands == ["docker compose ps --all"])
  }

  @Test func whatStopsNothingIsGivenAsFarAsItIsKnown() {
    let commands = Self.commands(
      StepTemplate("Look", command: "{logs}"), StepTemplate("List", command: "ls {found.path}"))
    #expect(commands.count == 2)
  }

  @Test func aRemedyForDataOnNoVolumeSavesItIfNoSettingCanMoveIt() {
    let finding = Finding(
      id: "compose/data-path-not-on-volume", kind: .compose, severity: .info, title: "t",
      subject: .service("db"), values: ["in-container": ["/data"]])
    var base = EvidenceBase(findings: FindingSet([finding]))
    base.stack = Deployment(services: [DeployedService("db")])
    base.stack.services[0].isComposed = true
    base.stack.assessDataLoss(in: ComposeProject { _ in nil }, containers: [], base.findings)
    let plan = Cause.RemedyPlan(
      title: "Repair it", fixesOf: [finding.id], steps: [StepTemplate("Up", command: "{up-all}")])
    let score = FoundCause(
      id: "a/b", confidence: .likely, title: "", explanation: "")
    let remedy = RemedyWriter().remedy(
      plan, for: score, PassageContext(base: base, observations: Observations(base)))
    #expect(remedy.operations.first?.savesData == true)
  }

  @Test func aRemedyThatIsKnownStopsAndStarts() {
    let commands = Self.commands(
      StepTemplate("Stop it", command: "{stop}"), StepTemplate("Start it", command: "{start}"))
    #expect(commands == ["docker stop db", "docker start db"])
  }
}
