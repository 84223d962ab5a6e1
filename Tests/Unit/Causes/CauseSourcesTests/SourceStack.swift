import ComposeFile
import Findings
import Health
import Intake
import Interpretation
import StackModel

@testable import CauseSources
@testable import Diagnosis
@testable import Docker
@testable import Failures

/// A compose project with some containers, as a source of causes sees it.
struct SourceStack {
  var files: [String: String]
  var containers: [ContainerInspection] = []
  var workspace: Workspace? = Workspace(folder: "/srv/shop")
  var findings: [Finding] = []
  /// The decisive line of the one incident; its service is the root.
  var error: DecisiveLine?
  var trace: StackTrace?
  /// The incident's known classes; nil for that of its line.
  var classes: [FailureClass]?

  /// A project with one service for each line.
  init(_ services: String..., top: String = "") {
    files = ["compose.yaml": "services:\n" + services.map { "  \($0)\n" }.joined() + top]
  }

  static func time(_ second: Int) -> Timestamp { OperatedStack.time(second) }

  /// Adds a container that was made at second 100; without an exit code it runs.
  mutating func add(
    _ service: String, exit: Int? = nil, _ change: (inout ContainerInspection) -> Void = { _ in }
  ) {
    var container = ContainerInspection()
    (container.id, container.name) = (service, "shop-\(service)-1")
    (container.service, container.project) = (service, "shop")
    let prefix = "com.docker.compose.project"
    container.labels = [
      prefix: "shop", prefix + ".working_dir": "/srv/shop",
      prefix + ".config_files": "/srv/shop/compose.yaml",
    ]
    (container.created, container.state.started) = (Self.time(100), Self.time(100))
    container.state.status = exit == nil ? "running" : "exited"
    (container.state.isRunning, container.state.exitCode) = (exit == nil, exit ?? 0)
    change(&container)
    containers.append(container)
  }

  /// Lets a service fail at second 110.
  mutating func fail(
    _ service: String, _ text: String, _ failureClass: FailureClass? = nil, about: [String] = []
  ) {
    let line = Evidence(source: service + ".log", line: 9, time: Self.time(110), text: text)
    error = DecisiveLine(
      service: service, evidence: line, failureClass: failureClass, objects: about)
  }

  var project: ComposeProject { ComposeProject { files[$0].map { Array($0.utf8) } } }

  var evidence: StackEvidence {
    var evidence = StackEvidence()
    evidence.engine.inspections = .init(containers)
    (evidence.project, evidence.workspace) = (project, workspace)
    evidence.readFile = { [files] in files[$0].map { Array($0.utf8) } }
    evidence.paths = files.keys.sorted()
    return evidence
  }

  var observed: ObservedStack {
    let (evidence, found) = (evidence, FindingSet(findings))
    var known = Deployment(services: project.services.map { DeployedService($0.name) })
    known.invocation = containers.first?.invocation
    let lines = [error].compactMap { $0 }
    let traces = lines.map { line in
      (line.service, [trace].compactMap { $0 }.map { (error: line.evidence, trace: $0) })
    }
    let stack = ObservedStack(
      evidence, model: evidence.model(logged: found, logs: []), known: known, findings: found,
      incidents: lines.map { Incident(root: $0.service, since: $0.evidence.time) },
      decisive: Dictionary(uniqueKeysWithValues: lines.map { ($0.service, $0) }),
      traces: Dictionary(uniqueKeysWithValues: traces))
    stack.failing = Set(lines.map(\.service))
    return stack
  }

  /// What one source proposes.
  func candidates(of source: (ObservedStack) -> (any CauseSource)?) -> [Candidate] {
    guard let source = source(observed) else { return [] }
    let ofError = error.map { line in
      source.candidates(
        for: IncidentError(
          root: line.service, line: line, failureClass: classes.map(\.first) ?? line.failureClass,
          objects: line.objects))
    }
    let ofStack = source.candidates(besideIncidentsOf: [error?.service].compactMap(\.self))
    // As in a report, a cause is not listed as a risk too.
    return (ofError ?? [])
      + ofStack.filter { other in ofError?.contains { $0.cause.id == other.cause.id } != true }
  }

  /// The titles of the proposals that something links to a failure.
  func causes(of source: (ObservedStack) -> (any CauseSource)?) -> [String] {
    candidates(of: source).filter { $0.link != nil }.map(\.cause.title)
  }
}
