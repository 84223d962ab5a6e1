import Findings
import Intake
import Testing

@testable import Collecting
@testable import Diagnosis
@testable import Monitoring

/// What the history keeps of a cause, for a fault that began at second 100.
struct KeptCausesTests {
  private func time(_ second: Int64) -> Timestamp { Timestamp(nanoseconds: second * 1_000_000_000) }

  @Test(arguments: [(Int64(90), true), (130, false)])
  func anEditAfterTheOnsetIsNoCause(saved: Int64, isKept: Bool) {
    var service = Workspace.Service()
    service.files = [Workspace.File(path: "api/main.py", role: .built, saved: time(saved))]
    var workspace = Workspace(folder: "/srv/shop")
    workspace.services = ["api": service]
    var cause = FoundCause(
      id: "compose/image-outdated", confidence: .likely,
      title: "api still runs the old api/main.py", explanation: "")
    cause.service = "api"
    var sighting = Sighting(of: "api", first: time(140), last: time(140))
    KeptCauses(findings: [], workspace: workspace).keep(
      cause, headline: cause.title, of: Incident(root: "api", since: time(100)), in: &sighting)
    #expect((sighting.fact ?? sighting.loggedCause != nil) == isKept)
  }

  @Test(arguments: [(Int64(112), true), (103, false)])
  func aStopIsKeptIfItOutlastsARestart(look: Int64, isKept: Bool) {
    var cause = FoundCause(
      id: "docker/dependency-down", confidence: .likely, title: "", explanation: "")
    cause.failureClass = .connectionRefused
    var sighting = Sighting(of: "db", first: time(look), last: time(look))
    let incident = Incident(root: "db", since: time(100))
    KeptCauses(findings: [], workspace: nil).keep(cause, headline: "", of: incident, in: &sighting)
    #expect(sighting.loggedCause?.text == (isKept ? "db was not running" : nil))
  }

  @Test(arguments: [(Assessment.Verdict.recovered, false), (.faulty, true)])
  func theLinesOfAProjectCountNoOutages(verdict: Assessment.Verdict, isKept: Bool) {
    var assessment = Assessment(judgement: Judgement(verdict, "There were 7 outages."))
    assessment.leaveOutagesUncounted()
    #expect(assessment.summary.contains("7") == isKept)
  }
}
