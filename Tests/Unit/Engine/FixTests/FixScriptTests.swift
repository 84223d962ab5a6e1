import Basics
@testable import Diagnosis
@testable import Fixing
import Redaction
import Testing

struct FixScriptTests {
  private static func remedy(_ cause: String, _ commands: String?...) -> Remedy {
    var edit = Remedy.Step("Edit")
    edit.kind = .edit
    let steps = commands.map { command in
      var step = Remedy.Step("Do it", command: command)
      if command != nil { step.kind = .automatic }
      return step
    }
    return Remedy(
      cause: cause, title: "", steps: steps + [edit],
      patch: UnifiedDiff([("f", [], Array("new\n".utf8))]))
  }

  /// The lines that run, without those that every script has.
  private static func commands(
    _ remedies: Remedy..., accepted: Set<Remedy.Obstacle.Kind> = [], consent: Consent = .given([])
  )
    -> [Substring]
  {
    let causes = remedies.map {
      FoundCause(
        id: $0.cause, confidence: .likely, title: "", explanation: "",
        incident: "db")
    }
    let assessment = Assessment(
      judgement: Judgement(.faulty, ""), causes: causes, remedies: remedies)
    let diagnosis = FixDiagnosis(
      assessment: assessment, shown: assessment, redactor: Redactor(), accepted: accepted,
      consent: consent)
    return FixScript(diagnosis).text.split(separator: "\n").filter { line in
      !["#", "set -e", "{", "}", "echo ", "--- ", "+++ ", "@@ "].contains(where: line.hasPrefix)
    }
  }

  @Test func aWholeScriptEndsWithItsCheck() {
    #expect(
      Self.commands(Self.remedy("a/b", "save")) == [
        "save", "patch -p1 --forward <<'DIFF'", "+new", "DIFF", "logtriage --wait",
      ])
  }

  @Test(arguments: [
    (RemedyEffect.Kind.corrects, false, true), (.reverts, false, false), (.reverts, true, true),
    (.irreversible, true, false), (.needsAnswer, false, true),
  ])
  func theScriptNeedsTheConsentOfItsEffect(kind: RemedyEffect.Kind, mayRevert: Bool, runs: Bool) {
    var remedy = Self.remedy("a/b", "save")
    remedy.effect.kind = kind
    #expect(Self.commands(remedy, consent: .given(mayRevert ? [.reverts] : [])).isEmpty != runs)
  }

  @Test func aCommandThatApplyWouldNotRunIsAComment() {
    var remedy = Self.remedy("a/b", "end the session")
    remedy.steps[0].kind = .manual
    #expect(Self.commands(remedy) == [])
  }

  @Test(arguments: [(RemedyEffect.Kind.needsAnswer, false), (.corrects, true)])
  func theScriptDoesNotChooseBetweenTwoPossibilities(kind: RemedyEffect.Kind, runs: Bool) {
    var remedy = Self.remedy("a/b", "create it")
    remedy.steps[0].kind = .optional
    remedy.effect.kind = kind
    #expect(Self.commands(remedy).isEmpty != runs)
  }

  @Test func noEditRunsBesideAStepWithoutACommand() {
    #expect(Self.commands(Self.remedy("a/b", nil, "save")) == [])
  }

  @Test func aFurtherCauseOfTheIncidentIsNotRepaired() {
    let commands = Self.commands(Self.remedy("a/b", "first"), Self.remedy("c/d", "second"))
    #expect(commands.contains("first") && !commands.contains("second"))
  }

  @Test func aFurtherCauseDoesNotStandInForTheFirst() {
    #expect(Self.commands(Self.remedy("a/b", nil), Self.remedy("c/d", "second")) == [])
  }

  @Test(arguments: [(Remedy.Obstacle.Kind.otherChanges, true), (.unsavedData, false)])
  func anObstacleStopsTheScriptUnlessItsKindIsAccepted(accepted: Remedy.Obstacle.Kind, runs: Bool) {
    var remedy = Self.remedy("a/b", "save")
    remedy.obstacles = [Remedy.Obstacle(.otherChanges, service: "db", "It differs.")]
    #expect(Self.commands(remedy, accepted: [accepted]).isEmpty != runs)
  }
}
