import ComposeFile
package import Diagnosis
import Docker
import Findings
import Intake
import Remedies
import StackModel

/// Names the container or program that holds the host port of a service.
package struct TakenPort: CauseSource {
  package let stack: ObservedStack

  private static let causeID = "docker/host-port-taken"

  /// The running containers of services that the compose files no longer have.
  var orphans: [ContainerInspection] { stack.model.orphans.filter(stack.wasCreatedFromTheseFiles) }

  /// The holder of each port at which a start failed.
  package func candidates(for error: IncidentError) -> [Candidate] {
    guard error.failureClass == .portTaken else { return [] }
    return failedStarts.filter { name, _, _ in error.concerns(name) }.map { name, port, holder in
      var candidate = observed(port, of: name, holder)
      guard !isOrphan(holder) else { return candidate }
      let then = needsNewContainer(name) ? ", and start \(name) with --force-recreate" : ""
      // Another port harms no other project, so the remedy of the cause file stays.
      candidate.repair = nil
      if !isOwnService(holder) {
        candidate.cause.facts = ["To keep \(port), stop \(holder.name) instead\(then)."]
      }
      return candidate
    }
  }

  /// The other orphans, as risks.
  package func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    let holders = failedStarts.map(\.holder.name)
    return orphans.filter { stack.workspace != nil && !holders.contains($0.name) }.map { orphan in
      Candidate(
        risk: .orphan, of: orphan.service,
        "\(orphan.name) still runs, although the compose file no longer has \(orphan.service).",
        command: ShellWord.quoted(orphan.name).map { "docker stop \($0)" })
    }
  }

  private var failedStarts: [(service: String, port: String, holder: Workspace.Holder)] {
    stack.findings.all(StartFailure.portTaken.id).compactMap { failure in
      guard let name = failure.service, let port = failure.values["port"]?.first,
        let holder = holder(of: port), serviceName(holder) != name
      else { return nil }
      return (name, port, holder)
    }
  }

  /// The cause for a service without a container, whose start would fail at a port.
  func expected(for service: ComposeService) -> Candidate? {
    service.ports.compactMap { $0.published.map { "\($0.lowerBound)" } }.lazy.compactMap { port in
      stack.workspace?.portHolders[port].map { observed(port, of: service.name, $0) }
    }.first
  }

  private func holder(of port: String) -> Workspace.Holder? {
    let container = stack.evidence.engine.inspections.values.first { container in
      container.state.isRunning && container.reachablePorts.contains { $0.hostPort == port }
    }
    return stack.workspace?.portHolders[port]
      ?? container.map { Workspace.Holder(name: $0.name, isContainer: true, project: $0.project) }
  }

  /// Whether a failed start has taken a container's networks, as Engine 29 does, or may have.
  ///
  /// Compose would start it again without them. One that never ran has no files to lose.
  private func needsNewContainer(_ service: String) -> Bool {
    stack.container(of: service).map { $0.networks.isEmpty || $0.state.started == nil } ?? false
  }

  private func serviceName(_ holder: Workspace.Holder) -> String {
    stack.evidence.engine.inspections.values.first { $0.name == holder.name }?.service ?? ""
  }

  private func isOrphan(_ holder: Workspace.Holder) -> Bool {
    orphans.contains { $0.name == holder.name }
  }

  private func isOwnService(_ holder: Workspace.Holder) -> Bool {
    stack.project?[service: serviceName(holder)] != nil
  }

  private func description(of holder: Workspace.Holder) -> String {
    if isOwnService(holder) { return serviceName(holder) }
    if isOrphan(holder) { return "the orphan \(holder.name)" }
    guard holder.isContainer else { return holder.name }
    return "the container \(holder.name)" + (holder.project.map { " (project \($0))" } ?? "")
  }

  private func observed(_ port: String, of service: String, _ holder: Workspace.Holder)
    -> Candidate
  {
    let who = description(of: holder)
    var candidate = Candidate(
      .portHolder, link: .named, Self.causeID, "\(service) cannot start: \(who) holds port \(port)",
      service: service,
      failureClass: .portTaken)
    let mapping = stack.project?[service: service]?.ports.first {
      $0.published.map { "\($0.lowerBound)" } == port
    }
    if let origin = mapping?.origin {
      candidate.mark(port, in: stack.line(at: origin), "in use")
    }
    guard isOrphan(holder) else {
      let words = stack.starting(service)
      candidate.advise(stack.advice.freePort(of: service, heldBy: holder.name, start: words))
      return candidate
    }
    candidate.cause.facts = [
      "Its service, \(serviceName(holder)), is no longer in the compose file."
    ]
    let isNew = needsNewContainer(service)
    candidate.advise(
      stack.advice.removeOrphans(
        orphans.map(\.name), of: serviceName(holder), thenStart: service, isRecreated: isNew))
    if isNew, let project = stack.project, let container = stack.container(of: service) {
      candidate.remedy?.obstacles += stack.advice.renew(container, in: project).obstacles
    }
    return candidate
  }
}
