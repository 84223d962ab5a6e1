import Diagnosis
import Docker
import Findings
import Remedies

extension TriageConclusion {
  private static let logTailLines = 50_000

  /// Adds edits and diffs to the remedies, and returns a notice for each diff that cannot be made.
  func completeRemedies(
    of assessment: inout Assessment, _ evidence: StackEvidence, _ base: EvidenceBase,
    _ library: CauseLibrary
  ) -> [String] {
    guard let project = evidence.project, !assessment.remedies.isEmpty else { return [] }
    let known = RemedyEvidence(
      stack: base.stack, findings: base.findings,
      containers: evidence.engine.inspections.values.filter { !$0.isOneOff }.map(Self.container)
    ) { service in
      let source = base.logs.first { $0.service == service }?.sources.last
      return (source.flatMap(evidence.readFile) ?? []).split(separator: 0x0a)
        .suffix(Self.logTailLines).map { String(decoding: $0.prefix(2000), as: UTF8.self) }
    }
    let text = ProjectText(project, paths: evidence.paths, readFile: evidence.readFile)
    return RemedyPlanner(text, evidence: known) { library.cause($0)?.remedy }.complete(&assessment)
  }

  private static func container(_ inspection: ContainerInspection) -> RemedyEvidence.Container {
    var container = RemedyEvidence.Container(service: inspection.service)
    container.image = inspection.image
    container.command = inspection.entrypoint + inspection.command
    for entry in inspection.environment {
      let name = String(entry.prefix { $0 != "=" })
      container.environment[name] = String(entry.dropFirst(name.count + 1))
    }
    let folder = inspection.workingDirectory
    container.workingDirectory = folder.isEmpty ? nil : folder
    for mount in inspection.mounts { container.volumes[mount.destination] = mount.name }
    let state = inspection.state
    container.isDown = state.status == "created" || state.status == "exited" && state.exitCode != 0
    return container
  }
}
