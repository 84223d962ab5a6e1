import ComposeFile
import Findings
import StackModel

/// Gives a client and the service that it names a common network.
enum NetworkEditor: Editor {
  static func proposal(for fault: RepairCase) -> Proposal? {
    guard let mismatch = fault.mismatch, mismatch.kind == .noSharedNetwork,
      let client = fault.project[service: mismatch.client],
      let server = mismatch.server.flatMap({ fault.project[service: $0] })
    else { return nil }
    // A proxy stays out of the private networks of its upstreams.
    let (joining, other) =
      mismatch.connection?.isUpstream == true ? (server, client) : (client, server)
    guard let network = other.networks.first?.name else { return nil }
    let possibilities =
      "\(client.name) and \(server.name) may be kept apart on purpose. On \(network), "
      + "\(joining.name) and all services there can reach each other."
    var proposal = Proposal(
      kind: .changesTarget(possibilities),
      action: "Put \(joining.name) on the network \(network)",
      note: "no network in common with \(other.name)")
    if let files = appending(network, to: joining, fault.text) {
      proposal.files = files
    } else {
      // A service that names no network is on `default`, and has to stay there.
      let names = (joining.node["networks"] == nil ? ["default"] : []) + [network]
      proposal.changes = names.map {
        SettingChange(service: joining.name, path: "networks.\($0)", value: "")
      }
    }
    return proposal
  }

  /// The files with one more item in a list of networks, which stays a list.
  private static func appending(_ network: String, to service: ComposeService, _ text: ProjectText)
    -> [String: [UInt8]]?
  {
    guard let last = service.networks.last,
      var line = text.line(at: last.origin),
      let range = line.ranges(of: last.name).last
    else { return nil }
    let indent = line.text.prefix(while: \.isWhitespace)
    if line.text.dropFirst(indent.count).hasPrefix("- ") {
      line.text += "\n\(indent)- \(network)"
    } else {
      line = line.replacing([range], with: "\(last.name), \(network)")
    }
    let files = text.files(with: [line])
    let after = text.project(with: files)[service: service.name]?.networks.map(\.name) ?? []
    let isValid = Set(after) == Set(service.networks.map(\.name) + [network])
    return isValid && text.servicesChanged(by: files) == [service.name] ? files : nil
  }
}
