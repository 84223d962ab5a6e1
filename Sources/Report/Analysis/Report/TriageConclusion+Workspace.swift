import Basics
import CauseSources
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import ReportModel
import StackModel

extension TriageConclusion {
  /// Adds to a report the project folder and its recent changes.
  static func addFolder(of stack: ObservedStack, to report: inout TriageReport) {
    report.changes = RecentChanges(stack: stack).all(in: report)
    report.isLive = stack.workspace?.isLive ?? false
    let site = stack.evidence.site
    report.folder = site.hasFiles ? stack.workspace?.folder : nil
    if let workspace = stack.workspace, workspace.isOfSavedLog == true {
      let name = workspace.folder.lastPathPart ?? ""
      report.notes.append("Used the files in the folder \(name)/ too (disable with --no-project).")
    }
    guard report.assessment.isBroken || !site.deniedFiles.isEmpty else { return }
    var sentences: [String] = []
    if site.isRemote {
      sentences.append("Mounted files, ports and disks refer to the remote Docker host.")
    }
    if !site.hasFiles {
      sentences.append(
        site.reasonWithoutFiles.map { "The settings were read from the containers, because \($0)." }
          ?? "Settings are changed in \(site.settingsPlace).")
    }
    if let folder = site.settingsFolder { sentences.append("Mounted files are in \(folder).") }
    if !sentences.isEmpty { report.notes.append(sentences.joined(separator: " ")) }
  }

  /// The parser's warnings that a diagnosis already reports, as compose's refusal of the files.
  static func reportedWarnings(in diagnosis: StackDiagnosis, _ evidence: StackEvidence)
    -> Set<String>
  {
    let ids = diagnosis.causes.map(\.id) + diagnosis.risks.map(\.id)
    guard ids.contains(ComposeState.fileRefused.rawValue) else { return [] }
    return Set((evidence.writtenProject?.warnings ?? []).map(\.description))
  }

  /// Whether a finding calls variables unset that the shell gave to the service's container.
  static func isSetByShell(_ finding: Finding, _ evidence: StackEvidence) -> Bool {
    guard ["compose/variable-unset", "compose/variable-not-passed"].contains(finding.id),
      let container = evidence.engine.inspections.values.first(where: {
        $0.service == finding.service
      }), let written = evidence.project?[service: container.service]
    else { return false }
    return (finding.values["setting"] ?? finding.values["variable"] ?? []).allSatisfy { name in
      if let value = container.variable(name) { return value != written[environment: name]?.value }
      if name.hasPrefix("command") { return container.command != written.command?.value }
      // Of ports, mounts and the image, only what the container has counts.
      return written.settings.contains { $0.path == name }
    }
  }
}
