import Failures
import Findings
import Health
import Intake
import StackModel

@testable import CauseSources
@testable import Diagnosis
@testable import Docker

/// One running container `box` in an incident, as the sources of faults in operation see it.
struct OperatedStack {
  var container = ContainerInspection()
  var reading = ContainerReading()
  var check = ContainerCheck(container: "box")
  var product: String?
  /// The decisive line, and the ids of the findings about the service.
  var error = ""
  var findings: [String] = []
  var classes: [FailureClass] = []
  /// One line for each second since the container's start; the incident begins after them.
  var log: [String] = []

  init(image: String = "acme/app") {
    (container.id, container.name, container.image) = ("1", "box", image)
    container.service = "box"
    container.state.isRunning = true
    container.state.started = Self.time(0)
  }

  static func time(_ second: Int) -> Timestamp {
    Timestamp(nanoseconds: Int64(1_800_000_000 + second) * 1_000_000_000)
  }

  var observed: ObservedStack {
    var (evidence, check) = (StackEvidence(), check)
    check.reading = reading
    evidence.engine.inspections = .init([container])
    evidence.engine.checks = .init([check])
    let text = log.enumerated().map { "\(Self.time($0)) \($1)\n" }.joined()
    evidence.readLog = { _, _ in Array(text.utf8) }
    var serviceLog = ServiceLog(service: "box")
    serviceLog.sources = ["box.log"]
    var service = DeployedService("box")
    service.product = product
    let end = Self.time(log.count + 1)
    let found = findings.map {
      Finding(id: $0, kind: .log, severity: .error, title: $0, subject: .service("box"), last: end)
    }
    return ObservedStack(
      evidence, model: Stack(nil, engine: evidence.engine), known: Deployment(services: [service]),
      findings: FindingSet(found), incidents: [Incident(root: "box", since: end)],
      decisive: ["box": DecisiveLine(service: "box", evidence: Evidence(source: "", text: error))],
      logs: [serviceLog])
  }

  var failure: IncidentError {
    IncidentError(root: "box", line: observed.decisive["box"], failureClass: classes.first)
  }

  /// What `OperatingCauses` proposes.
  var candidate: Candidate? { OperatingCauses(stack: observed).candidates(for: failure).first }

  var fault: OperatingFault? { candidate?.finding.flatMap { OperatingFault(rawValue: $0.id) } }
}
