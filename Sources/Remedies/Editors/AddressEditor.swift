import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// Corrects the host or the port by which a client addresses another service.
enum AddressEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.connectionRefused, .nameNotResolved, .listensElsewhere) else { return nil }
    // The service at fault may be the server, so its clients are searched as well.
    for client in fault.services where client.networkMode == nil {
      let lines = fault.programLines(of: client)
      let peers = fault.project.services.filter { $0.name != client.name }
      if let proposal = port(lines, peers, fault) ?? loopback(lines, client, peers, fault)
        ?? name(lines, peers, fault)
      {
        return proposal
      }
    }
    return nil
  }

  /// Corrects a port on which the peer does not listen: `web:81` becomes `web:8000`.
  private static func port(_ lines: [SettingLine], _ peers: [ComposeService], _ fault: Fault)
    -> Proposal?
  {
    for peer in peers {
      for name in peer.reachableNames {
        for port in lines.flatMap({ $0.hosts(named: name) }).compactMap(\.port)
        where fault.names(port: port) {
          let listening = fault.ports(of: peer)
          let mapped = target(of: port, in: peer).flatMap {
            listening.isEmpty || listening.contains($0) ? $0 : nil
          }
          guard !listening.contains(port),
            let right = mapped ?? (listening.count == 1 ? listening.first : nil), right != port
          else { continue }
          return Proposal(
            action: "Change \(name):\(port) to \(name):\(right)",
            note: "\(peer.name) listens on \(right)",
            files: fault.text.files(
              with: replacing(
                name, port, "\(name):\(right)",
                in: lines + sharing(peers, fault) { $0.name != peer.name })))
        }
      }
    }
    return nil
  }

  /// Replaces the host in `redis://localhost:6379/0` by the only service with that port.
  private static func loopback(
    _ lines: [SettingLine], _ client: ComposeService, _ peers: [ComposeService], _ fault: Fault
  ) -> Proposal? {
    guard fault.isOf(.connectionRefused) else { return nil }
    let lines = lines.filter { !$0.mentions("listen", "bind", "advertis", " -b ") }
    let own = fault.possiblePorts(of: client)
    for host in ["localhost", "127.0.0.1"] {
      for port in lines.flatMap({ $0.hosts(named: host) }).compactMap(\.port)
      where fault.names(port: port) && !own.contains(port) {
        let targets = peers.compactMap { peer -> String? in
          let listens = fault.possiblePorts(of: peer).contains(port)
          return (listens ? port : target(of: port, in: peer)).map { "\(peer.name):\($0)" }
        }
        guard targets.count == 1 else { continue }
        // For a service that listens on the port, or is the target, localhost is right.
        let shared = sharing(peers, fault) {
          !fault.possiblePorts(of: $0).contains(port) && !targets[0].hasPrefix($0.name + ":")
        }.filter { other in lines.contains { $0.hasSameSetting(as: other) } }
        return Proposal(
          action: "Change \(host):\(port) to \(targets[0])", note: "this is the container itself",
          files: fault.text.files(with: replacing(host, port, targets[0], in: lines + shared)))
      }
    }
    return nil
  }

  /// Replaces an unresolved host by the most similar service, or the only one with its port.
  ///
  /// In `@postgres:5432`, the host becomes `db` if that service runs PostgreSQL.
  private static func name(_ lines: [SettingLine], _ peers: [ComposeService], _ fault: Fault)
    -> Proposal?
  {
    guard fault.isOf(.nameNotResolved) else { return nil }
    let known = Set(fault.project.services.flatMap(\.reachableNames) + ["localhost"])
    let hosts = fault.values("unresolved", "host", "peer").map { String($0.prefix { $0 != ":" }) }
    for host in hosts where !known.contains(host) && !host.contains(".") {
      let ports = Set(lines.flatMap { $0.hosts(named: host) }.compactMap(\.port))
      let listeners = peers.filter { !ports.isDisjoint(with: fault.possiblePorts(of: $0)) }
      let nearest = Spelling.nearest(host, in: peers.map(\.name))
      guard let right = nearest ?? (listeners.count == 1 ? listeners[0].name : nil) else {
        continue
      }
      let shared = sharing(peers, fault) {
        $0.name != right && $0.extraHosts.isEmpty && $0.links.isEmpty
      }
      .filter { other in lines.contains { $0.hasSameSetting(as: other) } }
      let changed = (lines + shared).compactMap { line -> SettingLine? in
        let ranges = line.hosts(named: host).map {
          $0.range.lowerBound..<line.text.index($0.range.lowerBound, offsetBy: host.count)
        }
        return ranges.isEmpty ? nil : line.replacing(ranges, with: right)
      }
      guard !changed.isEmpty else { continue }
      return Proposal(
        action: "Change the host \(host) to \(right)", note: "no service has this name",
        files: fault.text.files(with: changed))
    }
    return nil
  }

  /// The lines of other clients, which may have the same wrong address.
  private static func sharing(
    _ peers: [ComposeService], _ fault: Fault, where isClient: (ComposeService) -> Bool
  ) -> [SettingLine] {
    peers.filter { $0.networkMode == nil && isClient($0) }.flatMap(fault.programLines)
  }

  /// The container port behind a port that a service publishes on the host.
  private static func target(of published: Int, in service: ComposeService) -> Int? {
    service.ports.first { $0.published == published...published }?.target.lowerBound
  }

  private static func replacing(
    _ host: String, _ port: Int, _ address: String, in lines: [SettingLine]
  ) -> [SettingLine] {
    lines.compactMap { line in
      let ranges = line.hosts(named: host).filter { $0.port == port }.map(\.range)
      return ranges.isEmpty ? nil : line.replacing(ranges, with: address)
    }
  }
}

extension SettingLine {
  /// Whether two lines say the same, whatever their indentation.
  fileprivate func hasSameSetting(as other: SettingLine) -> Bool {
    text.drop(while: \.isWhitespace) == other.text.drop(while: \.isWhitespace)
  }
}

/// Gives a client and the service that it names a common network.
enum NetworkEditor: Editor {
  static func proposal(for fault: Fault) -> Proposal? {
    guard fault.isOf(.nameNotResolved, .peerUnreachable) else { return nil }
    let concerned = Set(fault.services.map(\.name))
    let services = fault.project.services.filter { $0.networkMode == nil && !$0.networks.isEmpty }
    for client in services {
      let unreachable = services.filter { peer in
        !concerned.isDisjoint(with: [client.name, peer.name])
          && Set(peer.networks.map(\.name)).isDisjoint(with: client.networks.map(\.name))
      }
      let lines = unreachable.isEmpty ? [] : fault.programLines(of: client)
      for peer in unreachable {
        guard let line = lines.first(where: { !$0.hosts(named: peer.name).isEmpty }) else {
          continue
        }
        // A proxy names its upstreams in a mounted file, and stays out of their private networks.
        let (joining, other) = line.key == nil ? (peer, client) : (client, peer)
        let network = other.networks[0].name
        var proposal = Proposal(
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
    }
    return nil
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
