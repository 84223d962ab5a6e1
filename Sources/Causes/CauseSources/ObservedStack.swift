import Basics
package import ComposeFile
import Diagnosis
package import Docker
package import Findings
import Health
package import Intake
package import Interpretation
package import Remedies
package import Rules
package import StackModel

/// A diagnosed stack beside its project folder: what is written, what runs, and what failed.
package final class ObservedStack {
  package let evidence: StackEvidence
  package let model: Stack
  package let known: Deployment
  /// The stack traces of each service, each with the line of its error.
  package let traces: [String: [(error: Evidence, trace: StackTrace)]]
  package let decisive: [String: DecisiveLine]
  package let findings: FindingSet
  package let incidents: [Incident]
  package let clusterNodes: Set<String>
  package let logs: [ServiceLog]
  /// The errors of each service that are not about a peer, each with the time of its last occurrence.
  package var errors: [String: [Evidence]] = [:]
  /// The current errors of each service beside its decisive line.
  package var otherErrors: [String: [DecisiveLine]] = [:]
  /// The services that have crashed or whose work fails; the other roots only log errors.
  package var failing: Set<String> = []
  /// The rules and formats by which the logs were read.
  package var rules: RuleIndex?
  /// What the log of each service holds.
  package var activities: [String: Activity] = [:]
  /// When each service last logged its decisive line or ended.
  private let lastErrors: [String: Timestamp]
  private let containers: [String: ContainerInspection]

  package init(
    _ evidence: StackEvidence, model: Stack, known: Deployment = Deployment(),
    findings: FindingSet = FindingSet(), incidents: [Incident] = [],
    decisive: [String: DecisiveLine] = [:],
    traces: [String: [(error: Evidence, trace: StackTrace)]] = [:], logs: [ServiceLog] = [],
    clusterNodes: Set<String> = []
  ) {
    self.evidence = evidence
    self.model = model
    self.known = known
    self.findings = findings
    self.incidents = incidents
    self.decisive = decisive
    self.traces = traces
    self.logs = logs
    self.clusterNodes = clusterNodes
    let own = evidence.engine.inspections.values.filter { !$0.isOneOff }
    containers = Dictionary(own.map { ($0.service, $0) }) { first, _ in first }
    let logged = findings.all.filter { FailureID.all.contains($0.id) }
      .map { ($0.service, $0.last) }
    let times =
      logged + decisive.map { ($0.key, $0.value.evidence.time) }
      + own.map { ($0.service, $0.state.finished) }
    lastErrors = times.reduce(into: [:]) { latest, entry in
      guard let service = entry.0, let time = entry.1 else { return }
      latest[service] = max(time, latest[service] ?? time)
    }
  }

  package var project: ComposeProject? { evidence.project }
  package var workspace: Workspace? { evidence.workspace }

  package func container(of service: String) -> ContainerInspection? { containers[service] }

  func currentErrors(of service: String) -> [DecisiveLine] {
    [decisive[service]].compactMap(\.self) + (otherErrors[service] ?? [])
  }

  package func lastError(of service: String) -> Timestamp? { lastErrors[service] }

  package func trace(of line: DecisiveLine) -> StackTrace? {
    traces[line.service]?.first { $0.error.location == line.evidence.location }?.trace
  }

  /// Whether a container was made from the compose files that were read.
  func wasCreatedFromTheseFiles(_ container: ContainerInspection) -> Bool {
    guard let own = container.invocation, let read = known.invocation else { return false }
    return own.project == read.project && own.hasSameFiles(as: read)
  }

  /// A line of a project file as evidence; its text is empty if the file cannot be read.
  package func line(_ number: Int, of file: String) -> Evidence {
    let lines = (evidence.readFile(file) ?? []).splitAtLineFeeds()
    let bytes = lines.dropFirst(max(0, number - 1)).first ?? []
    return Evidence(
      source: file, line: number, text: String(decoding: bytes.filter { $0 != 0x0D }, as: UTF8.self)
    )
  }

  func line(at origin: SettingOrigin) -> Evidence { line(origin.line, of: origin.file) }

  /// The words that start a service without a container; they replace none of its dependencies.
  package func starting(_ service: String) -> [String] {
    let isAlone = containers.isEmpty || project?[service: service]?.dependencies.isEmpty == true
    return ["up", "-d"] + (isAlone ? [] : ["--no-recreate"]) + [service]
  }

  package var advice: ProjectAdvice {
    let planned = workspace?.plan.map { ["docker", "compose"] + $0.options }
    return ProjectAdvice(known, compose: planned ?? known.compose, isFresh: planned != nil)
  }

  func advice(for service: String) -> OperatingAdvice { OperatingAdvice(for: service, in: known) }
}
