import ComposeFile
import Diagnosis
import Findings
import StackModel

/// Gives a host port to the proxy that cannot start, since the service behind it publishes it too.
///
/// With another port for the proxy, visitors would bypass it.
enum HostPortEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard fault.isOf(.portTaken), let port = fault.values("port").first else { return nil }
    let (stack, model) = (fault.evidence.stack, fault.evidence.model)
    let publishers = stack.services.filter { $0.hostPorts.contains(port) }
    guard let holder = publishers.first(where: { fault.evidence.isUp($0.service) }),
      let proxy = publishers.first(where: { !fault.evidence.isUp($0.service) })?.written,
      let mapping = holder.port(published: port), let moved = mapping.moved(in: stack)
    else { return nil }
    let backend = holder.service
    let upstreams = model.connections(of: proxy).filter(\.isUpstream).compactMap(model.server(of:))
    guard upstreams.map(\.name).contains(backend) else { return nil }
    // A failed start may have taken the networks of the proxy's container.
    let operations = [
      stack.operation(.recreate(.named), on: backend),
      stack.operation(.recreate(.named, isForced: true), on: proxy.name),
    ]
    return Proposal(
      kind: .harmless(
        "Clients of port \(port) then reach \(proxy.name) instead of \(backend)."),
      action: "Leave port \(port) to \(proxy.name), and publish \(backend) as \(moved)",
      note: "\(proxy.name) is in front of \(backend)",
      changes: [SettingChange(service: backend, path: "ports.\(mapping.inner)", value: moved)],
      activation: Remedy.Step("Recreate \(backend), and then \(proxy.name)", operations: operations)
    )
  }
}
