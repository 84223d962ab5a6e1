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

  func candidates(for error: IncidentError) -> [Candidate] {
    replaced.filter { container, mount, saved in
      container.service == error.root && concerns(mount, saved: saved, error)
    }.map { container, mount, _ in candidate(mount, of: container, isCause: true) }
  }

  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    replaced.map { container, mount, _ in candidate(mount, of: container, isCause: false) }
  }

  private var replaced: [(ContainerInspection, ContainerMount, saved: Timestamp)] {
    stack.evidence.engine.checked.flatMap { container, check in
      container.checkedMounts.compactMap { mount in
        check.paths[mount.destination]?.replaced.map { saved in (container, mount, saved) }
      }
    }
  }

  /// Whether the error is older than the edit, and names the file or can be ended by a setting.
  private func concerns(_ mount: ContainerMount, saved: Timestamp, _ error: IncidentError) -> Bool {
    let since = stack.incidents.first { $0.root == error.root }?.since
    guard let since, since < saved else { return false }
    let isSettable = error.failureClass.map(Self.settableClasses.contains) ?? false
    return error.line?.evidence.text.contains(mount.destination) == true
      || isSettable && ConfigurationFile.matches(mount.destination)
  }

  private func candidate(_ mount: ContainerMount, of container: ContainerInspection, isCause: Bool)
    -> Candidate
  {
    let (name, file) = (container.service, mount.source.lastPathPart ?? mount.destination)
    let title = "\(name) still has the old \(file)"
    let fact = "The file was replaced on the host, and a mount keeps the old file until a restart"
    var candidate = Candidate(
      .notRecreated, title, link: isCause ? .known : nil, service: name, confidence: .likely)
    candidate.cause.facts = [fact]
    let holdsData = mount.isWritable && !ConfigurationFile.matches(mount.destination)
    candidate.advise(stack.advice.restart(name, toRead: file, mayHaveWritten: holdsData))
    let loss = candidate.remedy?.caution
    guard !isCause else { return candidate }
    candidate.risk = Risk(
      pending: candidate.cause.id, "\(title). \(fact)." + (loss.map { " " + $0 } ?? ""),
      command: holdsData ? nil : stack.advice.compose(["restart", "--no-deps", name]))
    return candidate
  }
}
