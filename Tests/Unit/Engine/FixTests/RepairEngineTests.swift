@testable import Diagnosis
import Docker
import Findings
@testable import Fixing
import Remedies
import TestSupport
import Testing

struct RepairEngineTests {
  private typealias Site = FakeRepairSite

  private static func site(seed: UInt64) throws -> Site {
    var dice = SeededGenerator(seed: seed)
    let kind: RemedyEffect.Kind = [.corrects, .reverts, .movesData][Int(seed % 3)]
    let count = kind == .reverts ? Int.random(in: 1...3, using: &dice) : 1
    let isNamed = kind != .reverts || Bool.random(using: &dice)
    let site = try Site((0..<count).map { Site.remedy("trial \($0)\n", kind, isNamed: isNamed) })
    site.cure = "trial \(Int.random(in: 0...count, using: &dice))\n"
    return site
  }

  @Test(arguments: Sweep.of(UInt64(0)..<12, few: 2), FakeRepairSite.Mishap.allCases)
  func afterAMishapAtAnyStepTheTextIsSafeAndTheResultTrue(
    seed: UInt64, mishap: FakeRepairSite.Mishap
  ) throws {
    let undisturbed = try Self.site(seed: seed)
    _ = try undisturbed.repair()
    try #require(undisturbed.steps > 5)
    for step in 0..<undisturbed.steps {
      let site = try Self.site(seed: seed)
      site.mishap = (mishap, step)
      let result = try site.repair()
      if mishap != .kill { Self.expectTruth(of: result, at: site, "step \(step)") }
      guard site.texts != [Site.usersText] else { continue }
      guard !site.trials[0].isFinal else {
        let refusal = #expect(throws: FixFailure.self) { try site.journal.undo("shop") }
        #expect(refusal?.reason.contains("The old text of") == true)
        continue
      }
      let hint = mishap == .kill ? site.journal.unfinishedNote(in: "shop") : result.undoCommand
      #expect(hint?.contains("logtriage fix --undo shop") == true, "step \(step)")
      _ = try site.journal.undo("shop")
      #expect(site.texts == [Site.usersText], "step \(step)")
    }
  }

  @Test(arguments: [("restarting", 10, true), ("restarting", 30, false), ("exited", 10, false)])
  func onlyAClientThatWillBeTriedAgainIsWaitedFor(status: String, crash: Int, isAwaited: Bool)
    throws
  {
    var diagnosis = try Site([]).diagnose(isTrial: true)
    let state = #"{"Status":"\#(status)","FinishedAt":"2026-01-01T10:00:\#(crash)Z"}"#
    diagnosis.containers = try ContainerInspection.list(
      json: Array(#"[{"Id":"b","Name":"/worker","Config":{},"State":\#(state)}]"#.utf8))
    let repaired = try #require(Timestamp(rfc3339: "2026-01-01T10:00:20Z"))
    #expect(diagnosis.awaitingRestart(since: repaired) == (isAwaited ? ["worker"] : []))
  }

  private static func expectTruth(of result: RepairResult, at site: Site, _ step: Comment) {
    let isAsBefore =
      site.texts == [Site.usersText] && [nil, Site.usersText].contains(site.starts.last)
    if result.isRolledBack { #expect(isAsBefore, step) }
    switch result.outcome {
    case .repaired: #expect(site.works && site.texts == [site.cure], step)
    case .notApplied: #expect(isAsBefore && site.starts.isEmpty, step)
    case .notShown: #expect(site.works || site.trials[0].isFinal, step)
    case .notRepaired, .interrupted, .failed:
      #expect(isAsBefore || site.trials[0].isFinal || !result.leftovers.isEmpty, step)
      if site.isInterrupted { #expect(result.leftovers.isEmpty, step) }
    case .nextFault, .partlyRepaired, .workedAround, .noRemedy: Issue.record(step)
    }
  }

  @Test(arguments: [
    (RemedyEffect.Kind.corrects, nil), (.reverts, "fix --apply --yes --revert"),
    (.movesData, "fix --apply --yes --repair-cluster"),
    (.interruptsCluster, "fix --apply --yes --repair-cluster"), (.needsAnswer, "fix --apply"),
  ])
  func yesAloneOnlyCorrects(kind: RemedyEffect.Kind, continuation: String?) throws {
    let site = try Site([Site.remedy("right\n", kind)])
    site.consent = .given([])
    #expect(try site.repair().continuation == continuation)
    #expect(site.starts.isEmpty == (kind != .corrects))
  }

  @Test(arguments: [(Consent.given([]), true), (.asked, false)])
  func aRefusalOfYesGivesItsReason(consent: Consent, isRefused: Bool) throws {
    let site = try Site([Site.remedy("right\n")])
    site.trials[0].effect.requireAnswer(because: "it builds")
    site.consent = consent
    _ = try site.repair()
    #expect(site.output.contains("--yes does not cover this, because it builds.") == isRefused)
  }

  @Test func theConsentForAClusterDoesNotCoverARevert() throws {
    let site = try Site([Site.remedy("right\n", .reverts)])
    site.trials[0].effect.raise(to: .interruptsCluster)
    site.consent = .given([.interruptsCluster])
    #expect(try site.repair().continuation == "fix --apply --yes --revert --repair-cluster")
  }

  @Test(arguments: [("app", ["wrong\n"]), (nil, ["wrong\n", "user\n"])])
  func aRollbackDoesNotRunAJobAgain(job: String?, starts: [String]) throws {
    let site = try Site([Site.remedy("wrong\n")])
    site.trials[0].effect.add(.init("It runs again.", job: job))
    site.consent = .asked
    _ = try site.repair()
    #expect(site.starts == starts)
  }

  @Test(arguments: [(true, RepairResult.Outcome.partlyRepaired), (false, .repaired)])
  func anEditThatAnEditorOverwritesIsNoRepair(isSavedAgain: Bool, outcome: RepairResult.Outcome)
    throws
  {
    let site = try Site([Site.remedy("right\n")])
    site.savesOldText = isSavedAgain
    #expect(try site.repair().outcome == outcome)
  }

  @Test func aWorkaroundThatHelpsStaysAndIsNoRepair() throws {
    let site = try Site([Site.remedy("right\n")])
    site.trials[0].effect.isWorkaround = true
    #expect(try site.repair().outcome == .workedAround)
    #expect(site.texts == ["right\n"])
  }

  @Test func aDialogueStatesItsDangerOnce() throws {
    let site = try Site([Site.remedy("right\n")])
    site.trials[0].effect.add(.init("Sessions end."))
    site.consent = .asked
    _ = try site.repair()
    #expect(site.output.ranges(of: "Sessions end.").count == 1)
  }

  @Test func undoWarnsIfItCannotCheckTheContainers() throws {
    let site = try Site([Site.remedy("right\n")])
    _ = try site.repair()
    #expect(try site.journal.undo("shop").last == "  # restart app")
  }

  @Test(
    arguments: [
      ([1: 200, 2: 200], "No fault is left."), ([1: 200, 2: 404], "No fault is left."),
      ([1: 200], "Not tried again: GET /2."), ([1: 200, 2: 500], "Still failing: GET /2."),
      ([1: 404, 2: 404], "whether it is right: GET /1 500 → 404, GET /2 500 → 404."),
    ] as [([UInt64: Int], String)])
  func aRepairNeedsEachRouteThatFailed(answers: [UInt64: Int], sentence: String) throws {
    let site = try Site([Site.remedy("right\n")])
    site.answers = ([1: 500, 2: 500], answers)
    #expect(try site.repair().sentences.joined().contains(sentence))
  }

  @Test func aFailedCorrectionDoesNotLeadIntoARevert() throws {
    let site = try Site([Site.remedy("wrong\n"), Site.remedy("right\n", .reverts)])
    site.consent = .given([])
    #expect(try site.repair().continuation == "fix --apply --yes --revert")
    #expect(site.starts == ["wrong\n", Site.usersText])
  }

  @Test(arguments: [(false, "user\n"), (true, "former\n")])
  func aRestartComesFirstUnlessTheErrorNamesTheChange(isNamed: Bool, cure: String) throws {
    let site = try Site([Site.remedy("former\n", .reverts, isNamed: isNamed)])
    site.cure = cure
    #expect(try site.repair().sentences[0].hasPrefix("A restart") != isNamed)
    #expect(site.starts == [cure] && site.texts == [cure])
  }

  @Test(arguments: [(200, false, false), (200, true, true), (500, false, true)])
  func aServiceThatServesIsNotInterruptedForASuspicion(status: Int, isNamed: Bool, starts: Bool)
    throws
  {
    let site = try Site([Site.remedy("right\n", .reverts, isNamed: isNamed)])
    site.answers.before = [1: 500, 2: 200, 3: status]
    _ = try site.repair()
    #expect(site.starts.isEmpty != starts)
  }

  @Test(arguments: [(true, "wrong\n"), (false, "user\n")])
  func anEditThatDoesNotHelpStaysOnlyIfTheFilesProveIt(isProven: Bool, text: String) throws {
    let site = try Site([Site.remedy("wrong\n")])
    site.trials[0].effect.isProvenByFiles = isProven
    #expect(try site.repair().outcome == .notRepaired)
    #expect(site.texts == [text])
  }

  @Test func aTrialThatComposeRefusesDoesNotEndTheOthers() throws {
    let site = try Site([Site.remedy("half\n", .reverts), Site.remedy("right\n", .reverts)])
    site.refusedText = "half\n"
    #expect(try site.repair().outcome == .repaired)
    #expect(site.starts == ["right\n"])
  }

  @Test func aRollbackLeavesAContainerThatGotData() throws {
    let site = try Site([Site.remedy("wrong\n"), Site.remedy("right\n")])
    site.writesDataAfterStart = true
    #expect(try site.repair().leftovers.joined().hasSuffix("app has data."))
    #expect(site.starts == ["wrong\n"] && site.texts == [Site.usersText])
  }

  @Test(arguments: [(UInt64(1), RepairResult.Outcome.repaired), (2, .notShown)])
  func onlyARequestThatFailedProvesTheRepair(served: UInt64, outcome: RepairResult.Outcome) throws {
    let site = try Site([Site.remedy("right\n")])
    site.answers = ([1: 500], [served: 200])
    #expect(try site.repair().outcome == outcome)
  }

  @Test(arguments: [
    (OperationResult.verified(""), RepairResult.Outcome.repaired), (.done, .notShown),
    (.verifiedWithLoss(""), .partlyRepaired),
  ])
  func aClusterIsJudgedByItsCheck(check: OperationResult, outcome: RepairResult.Outcome) throws {
    let site = try Site([Site.remedy("right\n", .movesData)])
    site.check = check
    #expect(try site.repair().outcome == outcome)
  }

  @Test(arguments: [(Int64(3), false), (28, true)])
  func onlyAnErrorThatOutlastsTheRestartIsANextFault(second: Int64, isNext: Bool) {
    var progress = RepairProgress(
      of: RepairedCause(id: "a/b", incident: nil), since: Timestamp(nanoseconds: 0), timeout: 60,
      startTimeout: 60)
    let cause = FoundCause(
      id: "c/d", confidence: .likely, title: "", explanation: "",
      last: Timestamp(nanoseconds: second * 1_000_000_000), failureClass: .connectionRefused)
    let faulty = Assessment(judgement: Judgement(.faulty, ""), causes: [cause])
    #expect(progress.observe(verified: faulty, after: 30) == (isNext ? .otherFault : .repaired))
    #expect(progress.observe(faulty, after: 60) == (isNext ? .otherFault : .notShownYet))
  }

  @Test(arguments: [(200, "right\n"), (502, "user\n")])
  func anEditGoesBackIfARequestThatSucceededFails(status: Int, text: String) throws {
    let site = try Site([Site.remedy("right\n")])
    site.trials[0].effect.isProvenByFiles = true
    site.answers = ([1: 500, 2: 200], [1: 200, 2: status])
    _ = try site.repair()
    #expect(site.texts == [text])
  }

  @Test(arguments: [
    (Int64(20), Int64(21), RepairResult.Outcome.repaired), (20, 1, .notShown), (600, 21, .notShown),
    (1, 1, .repaired),
  ])
  func aBannerProvesOnlyAStart(period: Int64, lastLine: Int64, outcome: RepairResult.Outcome) throws
  {
    let site = try Site([Site.remedy("right\n")])
    site.log = (period, lastLine)
    #expect(try site.repair().outcome == outcome)
  }

  @Test(arguments: [Consent.asked, .given([])])
  func whatTheLastReviewFindsNeedsAnAnswer(consent: Consent) throws {
    let site = try Site([Site.remedy("right\n")])
    (site.consent, site.lateConcern) = (consent, "Another project reads the file.")
    _ = try site.repair()
    #expect(site.works == (consent == .asked))
  }

  @Test func theLinesOfANewErrorAreNoWork() throws {
    let site = try Site([Site.remedy("right\n")])
    (site.log, site.failsOnceMore) = ((20, 21), true)
    #expect(try site.repair().outcome == .notShown)
  }
}
