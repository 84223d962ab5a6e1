import ComposeFile
import Diagnosis
import Findings
import Intake
import Remedies
import StackModel

/// Finds a service without a container that a failing client needs.
struct AbsentPeer: CauseSource {
  let stack: ObservedStack
  let project: ComposeProject

  /// The services that were not started; a bundle may also just leave out an active one.
  private var absent: [ComposeService] {
    project.services.filter { service in
      stack.container(of: service.name) == nil && stack.workspace?.isWhole ?? !service.isActive
    }
  }

  func candidates(for error: IncidentError) -> [Candidate] {
    let client = error.root
    guard error.service == client, let (peer, link) = needed(by: client, error.line) else {
      return []
    }
    let profile = peer.isActive ? nil : peer.profiles.first
    let state = profile.map { "whose profile \($0.value) is not active" }
    var candidate = Candidate(
      profile == nil ? .notStarted : .profileInactive,
      "\(client) needs \(peer.name), \(state ?? "which was not started")", link: link,
      service: client,
      confidence: link == .named ? .confirmed : .likely, failureClass: .nameNotResolved)
    if let profile {
      candidate.mark(
        profile.value, in: stack.line(at: profile.origin),
        "compose starts \(peer.name) only with this profile")
    }
    let words = ["up", "-d", "--no-recreate", peer.name, client]
    candidate.advise(stack.advice.start(peer.name, profile: profile?.value, by: words))
    (candidate.ground, candidate.peer) = (.absentPeer, peer.name)
    return [candidate]
  }

  /// The service that the client's error names, or else its settings unless the error points
  /// elsewhere.
  private func needed(by client: String, _ line: DecisiveLine?) -> (ComposeService, Candidate.Link)?
  {
    let absent = absent
    guard !absent.isEmpty, stack.container(of: client) != nil else { return nil }
    let model = stack.model
    let isAbsence = line?.failureClass?.followsFromAbsentPeer == true
    let logged = model.directory.services(in: line?.evidence.text ?? "", acceptsBareNames: true)
    if isAbsence, let named = absent.first(where: { logged.contains($0.name) }) {
      return (named, .named)
    }
    // An error that names another host or fault speaks against the setting.
    guard line?.objects.isEmpty != false,
      isAbsence || [nil, .programBug].contains(line?.failureClass)
    else { return nil }
    let configured = model.servers(of: client)
    return absent.first { configured.contains($0.name) }.map {
      ($0, isAbsence ? .known : .circumstance)
    }
  }
}
