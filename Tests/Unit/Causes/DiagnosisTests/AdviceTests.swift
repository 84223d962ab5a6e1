import Findings
import Remedies
import Testing

@testable import Diagnosis

/// How a report combines a diagnosis with the advice on it.
struct AdviceTests {
  /// A diagnosis of one cause in `app`, whose remedy may change a setting of another service.
  private static func diagnosis(changing service: String?, isServiceCertain: Bool = false)
    -> StackDiagnosis
  {
    var finding = Finding(id: "f", kind: .compose, severity: .error, title: "t", subject: nil)
    finding.fixes = service.map { [SettingChange(service: $0, path: "user", value: "1")] } ?? []
    let base = EvidenceBase(findings: FindingSet([finding]))
    let score = FoundCause(observed: "a/b", "It is broken", service: "app")
    let plan = Cause.RemedyPlan(title: "Repair it", fixesOf: ["f"])
    let text = PassageContext(base: base, observations: Observations(base))
    var diagnosis = StackDiagnosis(base)
    diagnosis.entries = [
      DiagnosedCause(
        score: score, repair: .planned(plan, score, text), isServiceCertain: isServiceCertain)
    ]
    return diagnosis
  }

  private static func assessment(_ diagnosis: StackDiagnosis) -> Assessment {
    Assessment(diagnosis, RemedyAdvisor().advice(for: diagnosis))
  }

  @Test func aCauseIsShownAtTheServiceThatItsRemedyChanges() {
    #expect(Self.assessment(Self.diagnosis(changing: "db")).causes.map(\.service) == ["db"])
    #expect(Self.assessment(Self.diagnosis(changing: nil)).causes.map(\.service) == ["app"])
  }

  @Test func aServiceThatTheEvidenceNamesStays() {
    let diagnosis = Self.diagnosis(changing: "db", isServiceCertain: true)
    #expect(Self.assessment(diagnosis).causes.map(\.service) == ["app"])
  }

  @Test(arguments: [(Confidence.confirmed, "It is broken."), (.likely, "Probably it is broken.")])
  func theSummarySaysWhetherACauseIsConfirmed(confidence: Confidence, summary: String) {
    var diagnosis = Self.diagnosis(changing: nil)
    diagnosis.entries[0].score.confidence = confidence
    #expect(Assessment(diagnosis).summary == summary)
  }

  @Test func aCaveatEndsTheSummary() {
    var diagnosis = Self.diagnosis(changing: nil)
    #expect(Assessment(diagnosis).summary == "It is broken.")
    diagnosis.caveats = ["The API refused."]
    #expect(Assessment(diagnosis).summary == "It is broken. The API refused.")
  }
}
