import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Remedies
import StackModel

/// Names the container that a client of `docker run` means by a host name that does not resolve.
struct UnreachedContainer: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard !stack.model.site.usesCompose else { return [] }
    return [candidate(for: error)].compactMap(\.self)
  }

  private func candidate(for error: IncidentError) -> Candidate? {
    let name = error.service
    guard let client = stack.container(of: name), let line = error.line,
      line.failureClass == .nameNotResolved, !client.sharesNamespace
    else { return nil }
    let connections = stack.model.service(named: name).map(stack.model.connections(of:)) ?? []
    // Many errors do not say which name they are about, but the settings may have only one.
    let configured = Set(connections.map(\.endpoint.host))
    let stated = line.objects.filter { object in line.evidence.text.contains(object) }
    let hosts = stated.isEmpty && configured.count == 1 ? Array(configured) : stated
    guard let host = hosts.first(where: { host in Endpoint(host: host).isPlainName }) else {
      return nil
    }
    let connection = connections.first { connection in connection.endpoint.host == host }
    guard
      let meant = MeantContainer(
        host: host, product: connection?.product, of: client,
        among: stack.evidence.engine.inspections.values),
      // The mismatch of a setting has the place and the correction.
      !meant.sharesNetwork || !meant.isNamed && connection == nil
    else { return nil }

    let server = meant.container.name
    var candidate = Candidate(
      .absentPeer, link: .named,
      FoundCause(
        observed: meant.isNamed ? "docker/networks-disjoint" : "docker/service-name-wrong",
        meant.isNamed
          ? "\(name) cannot reach \(server): they share no network on which names resolve"
          : "The host \(host) means the container \(server)",
        service: name, confidence: meant.isNamed ? .confirmed : .likely,
        failureClass: .nameNotResolved))
    candidate.cause.explanation =
      "A container finds another by its name only on a network that you have created for both."
    candidate.advise(stack.advice.reach(meant, from: name, byHost: host))
    return candidate
  }
}

extension ContainerInspection {
  /// Whether it has no networks of its own.
  fileprivate var sharesNamespace: Bool {
    ["host", "none"].contains(networkMode) || networkMode.hasPrefix("container:")
  }
}
