import Basics
import Diagnosis
import Docker
import Findings
import Intake
import Remedies
import StackModel

/// Finds edits that never arrived, because the editor replaced a file that is mounted alone.
///
/// The container keeps the former file until it starts again, and a reload reads that one. This is
/// the cause of a failure that the edit was probably meant to end, and otherwise a risk.
struct ReplacedFiles: CauseSource {
  let stack: ObservedStack

  /// The failures that an edit of a configuration file commonly ends.
  private static let settableClasses: [FailureClass] = [
    .limitReached, .settingInvalid, .settingMissing, .nameNotResolved, .connectionRefused,
  ]

  func candidates(for incidents: [IncidentSymptoms]) -> [Candidate] {
    stack.evidence.engine.checked.flatMap { container, check in
      container.checkedMounts.compactMap { mount -> Candidate? in
        guard let saved = check.paths[mount.destination]?.replaced else { return nil }
        let incident = incidents.first { $0.root == container.service }
        let isCause = incident.map { concerns(mount, saved: saved, $0) } ?? false
        return candidate(mount, of: container, isCause: isCause)
      }
    }
  }

  /// Whether the failure is older than the edit, and names the file or can be ended by a setting.
  private func concerns(_ mount: ContainerMount, saved: Timestamp, _ incident: IncidentSymptoms)
    -> Bool
  {
    let since = stack.incidents.first { $0.root == incident.root }?.since
    guard let since, since < saved else { return false }
    let line = stack.decisive[incident.root]?.evidence.text ?? ""
    let isSettable = incident.classes.first.map(Self.settableClasses.contains) ?? false
    return line.contains(mount.destination)
      || isSettable && ConfigurationFile.matches(mount.destination)
  }

  private func candidate(_ mount: ContainerMount, of container: ContainerInspection, isCause: Bool)
    -> Candidate
  {
    let (name, file) = (container.service, mount.source.lastPathPart ?? mount.destination)
    let title = "\(name) still has the old \(file)"
    let fact = "The file was replaced on the host, and a mount keeps the old file until a restart"
    var candidate = Candidate(
      .notRecreated, title, link: isCause ? .sameClass : nil, service: name, confidence: .likely)
    candidate.cause.facts = [fact]
    let holdsData = mount.isWritable && !ConfigurationFile.matches(mount.destination)
    candidate.advise(stack.advice.restart(name, toRead: file, mayHaveWritten: holdsData))
    let loss = candidate.remedy?.caution
    candidate.risk = Risk(
      pending: candidate.cause.id, "\(title). \(fact)." + (loss.map { " " + $0 } ?? ""),
      command: holdsData ? nil : stack.advice.compose(["restart", "--no-deps", name]))
    return candidate
  }
}
