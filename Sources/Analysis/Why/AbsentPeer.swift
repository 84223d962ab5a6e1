import ComposeFile
import Diagnosis
import Docker
import Findings
import StackModel

/// Finds a service without a container that a failing client needs.
struct AbsentPeer {
  let stack: ObservedStack
  let project: ComposeProject

  /// The classes of failure that follow from a host without a container.
  private static let ofAbsence: Set<FailureClass?> = [.nameNotResolved, .peerUnreachable]

  /// The services that were not started; a bundle may also just leave out an active one.
  private var absent: [ComposeService] {
    project.services.filter { service in
      stack.container(of: service.name) == nil && stack.workspace?.isWhole ?? !service.isActive
    }
  }

  func explain(_ explained: inout ExplainedStack) {
    let absent = absent
    guard !absent.isEmpty else { return }
    for client in explained.diagnosis.incidents.prefix(16).map(\.root) {
      // A product's own cause about that service knows more.
      guard let (peer, confidence) = needed(by: client, among: absent, explained),
        explained.diagnosis.acceptedCauses(of: client).allSatisfy({ $0.service != peer.name })
      else { continue }
      let profile = peer.isActive ? nil : peer.profiles.first
      let state = profile.map { "whose profile \($0.value) is not active" }
      var cause = ObservedCause(
        profile == nil ? .notStarted : .profileInactive,
        "\(client) needs \(peer.name), \(state ?? "which was not started")", service: client,
        confidence: confidence, failureClass: .nameNotResolved)
      if let profile {
        cause.mark(
          profile.value, in: stack.line(profile.origin.line, of: profile.origin.file),
          "compose starts \(peer.name) only with this profile")
      }
      let options = profile.map { ["--profile", $0.value] } ?? []
      let start = Remedy.Step(
        "Start \(peer.name)" + (profile.map { " with the profile \($0.value)" } ?? ""),
        command: stack.compose(options + ["up", "-d", "--no-recreate", peer.name, client]))
      cause.advise([start])
      explained.lead(with: cause, stack.ignored)
    }
  }

  /// The service that the client's error names, or else its settings unless the error points
  /// elsewhere.
  private func needed(
    by client: String, among absent: [ComposeService], _ explained: ExplainedStack
  )
    -> (ComposeService, Confidence)?
  {
    guard stack.container(of: client) != nil else { return nil }
    let model = stack.model
    let line = stack.decisive[client]
    let isAbsence = Self.ofAbsence.contains(line?.failureClass)
    let logged = model.directory.services(in: line?.evidence.text ?? "", acceptsBareNames: true)
    if isAbsence, let named = absent.first(where: { logged.contains($0.name) }) {
      return (named, .confirmed)
    }
    // An error that names another host, or a known cause, speaks against the setting.
    let causes = explained.diagnosis.acceptedCauses(of: client)
    guard line?.objects.isEmpty != false,
      causes.allSatisfy({ $0.id == OwnCode.causeID || Self.ofAbsence.contains($0.failureClass) })
    else { return nil }
    let configured = model.servers(of: client)
    return absent.first { configured.contains($0.name) }.map { ($0, .likely) }
  }
}
