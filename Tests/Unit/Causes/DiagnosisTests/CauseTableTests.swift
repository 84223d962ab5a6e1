import Findings
import Health
import Testing

@testable import Diagnosis

struct CauseTableTests {
  private static func candidate(
    _ ground: CauseGround, in incident: String? = "api", link: Candidate.Link? = .sameClass,
    _ failureClass: FailureClass? = nil
  ) -> Candidate {
    var cause = FoundCause(
      observed: ground.rawValue, "", service: "api", failureClass: failureClass)
    cause.incident = incident
    var candidate = Candidate(ground, link: link, cause)
    candidate.risk = Risk(pending: cause.id, "", command: nil)
    return candidate
  }

  private static func chosen(_ candidates: Candidate...) -> [CauseGround] {
    CauseChoice(among: candidates).chosen.map(\.ground)
  }

  @Test(arguments: [
    (CauseGround.causeFile, true, CauseGround.causeFile), (.dependency, true, .dependency),
    (.causeFile, false, .change), (.lastResort, true, .change),
  ])
  func anAdditionIsRevertedOnlyWithoutAnotherRepair(
    ground: CauseGround, isAddition: Bool, winner: CauseGround
  ) {
    var reversal = Reversal(places: [], files: [:], isHidden: false, effect: RemedyEffect(.reverts))
    reversal.removesAddition = isAddition
    var (change, other) = (Self.candidate(.change, link: .named), Self.candidate(ground))
    change.repair = .reversed([reversal], forward: nil)
    other.remedy = Remedy(cause: "", title: "Install it")
    #expect(Self.chosen(change, other) == [winner])
  }

  @Test func theOrderOfTheSourcesDoesNotMatter() {
    let (edit, file) = (Self.candidate(.pendingEdit), Self.candidate(.causeFile))
    #expect(Self.chosen(edit, file) == [.pendingEdit])
    #expect(Self.chosen(file, edit) == [.pendingEdit])
  }

  @Test(arguments: [(FailureClass.moduleMissing, CauseGround.oldImage), (.diskFull, .causeFile)])
  func anOldImageGivesWayToAClassThatSourceCannotGive(shown: FailureClass, winner: CauseGround) {
    #expect(Self.chosen(Self.candidate(.oldImage), Self.candidate(.causeFile, shown)) == [winner])
  }

  @Test(arguments: CauseGround.allCases) func withoutALinkACandidateIsARisk(ground: CauseGround) {
    let choice = CauseChoice(among: [Self.candidate(ground, link: nil)])
    #expect(choice.chosen.isEmpty)
    #expect(choice.risks.map(\.id) == [ground.rawValue])
  }

  @Test(arguments: CauseGround.allCases) func onlyAProofNeedsNoIncident(ground: CauseGround) {
    #expect(Self.chosen(Self.candidate(ground, in: nil)).isEmpty)
    #expect(Self.chosen(Self.candidate(ground, in: nil, link: .proof)) == [ground])
  }

  @Test(arguments: CauseGround.allCases) func anIgnoredCandidateIsNotListed(ground: CauseGround) {
    let choice = CauseChoice(among: [Self.candidate(ground)]) { _ in true }
    #expect(choice.chosen.isEmpty && choice.risks.isEmpty)
  }

  @Test(arguments: [true, false]) func refusedFilesRuleOutOnlyRowsThatReadThem(isIgnored: Bool) {
    let all: [Candidate] = [
      Self.candidate(.refusedFiles, link: nil), Self.candidate(.pendingEdit),
      Self.candidate(.portHolder, in: "db"),
    ]
    let choice = CauseChoice(among: all) { isIgnored && $0.id == "refused-files" }
    let expected: [CauseGround] = isIgnored ? [.pendingEdit, .portHolder] : [.portHolder]
    #expect(choice.chosen.map(\.ground) == expected)
  }

  /// Proposes a cause for each incident that it is told of.
  private struct EchoSource: CauseSource {
    func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
      incidents.map { candidate(.portHolder, in: $0.root) }
    }
  }

  @Test(arguments: [true, false]) func anIgnoredCauseGivesSourcesNoSymptom(isIgnored: Bool) throws {
    let cause = try CauseFile.read(
      Array("title: x\nevidence: [{finding: f, decisive: true}]".utf8), id: "x", path: "x.yaml")
    let proof = Finding(id: "f", kind: .api, severity: .error, title: "", subject: .service("api"))
    var (base, service) = (EvidenceBase(findings: FindingSet([proof])), ServiceTimeline("api"))
    service.container = ContainerTimeline(.running)
    base.health = StackHealth(ServiceStates([service], now: nil))
    let diagnosis = Diagnostician(CauseLibrary([cause])).diagnose(
      base, sources: [EchoSource()],
      isIgnored: { isIgnored && $0.id == "x" })
    #expect(diagnosis.causes.contains { $0.id == "port-holder" } == !isIgnored)
  }

  @Test func onlyAnOpenRepairReplacesTheCauseOfAnotherIncident() {
    let other = Self.candidate(.causeFile, in: "db")
    #expect(Self.chosen(Self.candidate(.openRepair), other) == [.openRepair])
    #expect(Self.chosen(Self.candidate(.pendingEdit), other) == [.pendingEdit, .causeFile])
  }

  @Test func theExplanationNamesTheRowAndWhatWasPassedOver() {
    let choice = CauseChoice(among: [Self.candidate(.pendingEdit), Self.candidate(.mismatch)])
    let lines = choice.explanation(of: "mismatch")
    #expect(lines.first == "mismatch [mismatch]: chosen")
    #expect(
      lines.last == "  pending-edit [pending-edit]: passed over, since it gives way to mismatch")
    #expect(choice.explanation(of: "own-code").isEmpty)
  }
}
