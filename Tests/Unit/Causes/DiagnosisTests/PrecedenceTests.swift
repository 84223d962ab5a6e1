import Findings
import Testing

@testable import Diagnosis

/// Why a candidate may give way to one that ranks lower, each beside a case in which it does not.
struct PrecedenceTests {
  private static func winner(_ candidates: Candidate...) -> CauseGround? {
    CauseChoice(among: candidates).chosen.first?.ground
  }

  @Test(arguments: [(CauseGround.mismatch, CauseGround.mismatch), (.causeFile, .pendingEdit)])
  func aNewContainerRepairsNothingWhileTheFilesAreWrong(other: CauseGround, winner: CauseGround) {
    #expect(Self.winner(.of(.pendingEdit, link: .named), .of(other)) == winner)
  }

  @Test(arguments: [(Cause.Group.weaviate, CauseGround.causeFile), (.other, .change)])
  func anEditOfAClusterIsNotRevertedOutOfOrder(group: Cause.Group, winner: CauseGround) {
    var known = Candidate.of(.causeFile)
    known.cause.group = group
    let chosen = CauseChoice(among: [.change(link: .named), known]).chosen
    #expect(chosen.map(\.ground) == [winner])
    #expect(chosen.map(\.isReverted) == [winner == .change])
  }

  @Test(arguments: [("db", CauseGround.causeFile), ("api", .absentPeer)])
  func aServiceWithAFaultOfItsOwnIsNotSimplyStarted(faulty: String, winner: CauseGround) {
    var (absent, known) = (Candidate.of(.absentPeer, link: .named), Candidate.of(.causeFile))
    (absent.peer, known.cause.service) = ("db", faulty)
    #expect(Self.winner(absent, known) == winner)
  }

  @Test(arguments: [("docker/mount-hides-files", CauseGround.dependency), ("x", .oldImage)])
  func noBuildRenewsThePackagesInAMount(id: String, winner: CauseGround) {
    var dependency = Candidate.of(.dependency, link: .named)
    dependency.cause.id = id
    #expect(Self.winner(.of(.oldImage, link: .named), dependency) == winner)
  }

  @Test(arguments: [
    (CauseGround.causeFile, true, CauseGround.causeFile), (.dependency, true, .dependency),
    (.causeFile, false, .change), (.failureClass, true, .change),
  ])
  func anAdditionIsRevertedOnlyWithoutAnotherRepair(
    ground: CauseGround, isAddition: Bool, winner: CauseGround
  ) {
    var other = Candidate.of(ground)
    other.remedy = Remedy(cause: "", title: "Install it")
    #expect(Self.winner(.change(link: .named, isAddition: isAddition), other) == winner)
  }

  @Test(arguments: [(Finding.Kind.compose, CauseGround.causeFile), (.log, .failedCommand)])
  func aWrongSettingSaysMoreThanTheMessageOfDocker(kind: Finding.Kind, winner: CauseGround) {
    let finding = Finding(
      id: "f", kind: kind, severity: .error, title: "", subject: .service("api"))
    let base = EvidenceBase(findings: FindingSet([finding]))
    var known = Candidate.of(.causeFile)
    known.text = PassageContext(base: base, observations: Observations(base))
    known.cause.supporting = ["f"]
    #expect(Self.winner(.of(.failedCommand), known) == winner)
  }
}
