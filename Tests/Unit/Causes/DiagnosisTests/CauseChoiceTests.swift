import Findings
import Health
import Incidents
import Testing

@testable import Diagnosis

extension Candidate {
  /// A candidate for one line of `api.log`, whose id is its ground.
  static func of(
    _ ground: CauseGround, in incident: String? = "api", link: Link? = .known, line: Int = 1,
    _ failureClass: FailureClass? = nil
  ) -> Candidate {
    var cause = FoundCause(
      observed: ground.rawValue, "", service: "api", confidence: .likely, failureClass: failureClass
    )
    cause.incident = incident
    var candidate = Candidate(ground, link: link, cause)
    candidate.error = DecisiveLine(
      service: "api", evidence: Evidence(source: "api.log", line: line))
    candidate.risk = Risk(pending: cause.id, "", command: nil)
    guard candidate.isFromPatternFile else { return candidate }
    let base = EvidenceBase()
    candidate.text = PassageContext(base: base, observations: Observations(base))
    candidate.consequences = []
    return candidate
  }

  /// An edit that can be taken back.
  static func change(link: Link, isAddition: Bool = false) -> Candidate {
    var reversal = Reversal(places: [], files: [:], isHidden: false, effect: RemedyEffect(.reverts))
    reversal.removesAddition = isAddition
    var change = Candidate.of(.change, link: link)
    change.repair = .reversed([reversal], forward: nil)
    return change
  }

  var isReverted: Bool { if case .reversed = repair { true } else { false } }
}

struct CauseChoiceTests {
  private static func chosen(_ candidates: Candidate...) -> [CauseGround] {
    CauseChoice(among: candidates).chosen.map(\.ground)
  }

  @Test func theStrongerLinkWins() {
    #expect(Self.chosen(.of(.mismatch, link: .circumstance), .of(.causeFile)) == [.causeFile])
    #expect(Self.chosen(.of(.mismatch), .of(.setup, link: .named)) == [.setup])
  }

  @Test func theListBreaksTiesWhateverTheOrderOfTheSources() {
    #expect(Self.chosen(.of(.pendingEdit), .of(.causeFile)) == [.pendingEdit])
    #expect(Self.chosen(.of(.causeFile), .of(.pendingEdit)) == [.pendingEdit])
  }

  @Test func anExplainedErrorLeadsAlthoughAnotherRanksHigher() {
    let choice = CauseChoice(among: [.of(.crash, link: .restatement), .of(.causeFile, line: 2)])
    #expect(choice.chosen.map(\.error?.evidence.line) == [2])
  }

  @Test(arguments: [(1, 1), (2, 2)]) func oneErrorHasOneExplanation(line: Int, count: Int) {
    var other = Candidate.of(.causeFile, line: line)
    other.cause.id = "other"
    #expect(Self.chosen(.of(.causeFile), other).count == count)
  }

  @Test(arguments: [(1, "cause-file"), (2, "project-files")])
  func theFilesRefineOnlyTheAnswerToTheSameError(line: Int, id: String) {
    let choice = CauseChoice(among: [.of(.projectFiles, link: .named), .of(.causeFile, line: line)])
    #expect(choice.chosen.map(\.cause.id) == [id])
  }

  @Test(arguments: [(CauseGround.causeFile, false), (.mismatch, true)])
  func anEditThatOnlyCameBeforeIsRevertedOnlyForAWrongSetting(ground: CauseGround, isReverted: Bool)
  {
    let choice = CauseChoice(among: [.change(link: .circumstance), .of(ground)])
    #expect(choice.chosen.map(\.ground) == [ground])
    #expect(choice.chosen.map(\.isReverted) == [isReverted])
  }

  @Test func circumstanceExplainsAnErrorThatIsOnlyRestated() {
    #expect(Self.chosen(.change(link: .circumstance), .of(.crash, link: .restatement)) == [.change])
  }

  @Test(arguments: CauseGround.allCases) func withoutALinkACandidateIsARisk(ground: CauseGround) {
    let choice = CauseChoice(among: [.of(ground, link: nil)])
    #expect(choice.chosen.isEmpty)
    #expect(choice.risks.map(\.id) == [ground.rawValue])
  }

  @Test(arguments: CauseGround.allCases) func onlyAnObservedFailureNeedsNoIncident(
    ground: CauseGround
  ) {
    #expect(Self.chosen(.of(ground, in: nil)).isEmpty)
    #expect(Self.chosen(.of(ground, in: nil, link: .observed)) == [ground])
  }

  @Test(arguments: CauseGround.allCases) func anIgnoredCandidateIsNotListed(ground: CauseGround) {
    let choice = CauseChoice(among: [.of(ground)]) { _ in true }
    #expect(choice.chosen.isEmpty && choice.risks.isEmpty)
  }

  @Test(arguments: [true, false]) func refusedFilesRuleOutOnlyRowsThatReadThem(isIgnored: Bool) {
    let all: [Candidate] = [
      .of(.refusedFiles, link: nil), .of(.pendingEdit),
      .of(.portHolder, in: "db"),
    ]
    let choice = CauseChoice(among: all) { isIgnored && $0.id == "refused-files" }
    let expected: [CauseGround] = isIgnored ? [.pendingEdit, .portHolder] : [.portHolder]
    #expect(choice.chosen.map(\.ground) == expected)
  }

  /// Proposes a cause for each incident that it is told of.
  private struct EchoSource: CauseSource {
    func candidates(for error: IncidentError) -> [Candidate] { [.of(.reading, in: error.root)] }
  }

  @Test(arguments: [true, false]) func anIgnoredCauseGivesSourcesNoSymptom(isIgnored: Bool) throws {
    let cause = try CauseFile.read(
      Array("title: x\nevidence: [{finding: f, decisive: true}]".utf8), id: "x", path: "x.yaml")
    let proof = Finding(id: "f", kind: .api, severity: .error, title: "", subject: .service("api"))
    var (base, service) = (EvidenceBase(findings: FindingSet([proof])), ServiceTimeline("api"))
    service.container = ContainerTimeline(.running)
    base.health = StackHealth(of: [service], now: nil)
    let diagnosis = Diagnostician(CauseLibrary([cause])).diagnose(
      base, sources: [EchoSource()],
      isIgnored: { isIgnored && $0.id == "x" })
    #expect(diagnosis.causes.contains { $0.id == "reading" } == !isIgnored)
  }

  @Test func onlyAnOpenRepairReplacesTheCauseOfAnotherIncident() {
    let other = Candidate.of(.causeFile, in: "db")
    #expect(Self.chosen(.of(.openRepair), other) == [.openRepair])
    #expect(Self.chosen(.of(.pendingEdit), other) == [.pendingEdit, .causeFile])
  }

  @Test func theExplanationNamesTheRowAndWhatWasPassedOver() {
    let choice = CauseChoice(among: [.of(.pendingEdit), .of(.mismatch)])
    let lines = choice.explanation(of: "mismatch")
    #expect(lines.first == "mismatch [mismatch]: chosen")
    #expect(
      lines.last
        == "  pending-edit [pending-edit]: passed over, since it gives way to mismatch: the files are still wrong"
    )
    #expect(choice.explanation(of: "own-code").isEmpty)
  }
}
