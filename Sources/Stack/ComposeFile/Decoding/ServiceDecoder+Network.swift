import Basics

extension ServiceDecoder {
  mutating func decodeNetwork(_ node: ComposeNode, _ service: inout ComposeService) {
    for item in node["ports"]?.items ?? [] {
      if let port = port(item) {
        // The same mapping in two forms is one.
        if !service.ports.contains(where: { $0.identity == port.identity }) {
          service.ports.append(port)
        }
      } else if let text = item.text {
        warn(
          item, "ports: \"\(text.prefix(60))\" is no port mapping", .wrongValue,
          "Write HOST:CONTAINER, each a port from 1 to 65535.")
      }
    }
    service.exposed = list(node, "expose")
    service.links = list(node, "links")
    for entry in node["extra_hosts"]?.entries ?? [] {
      service.extraHosts += entry.value.texts.map { (name: entry.key, address: $0) }
    }
    service.networkMode = text(node, "network_mode").map {
      Sourced(Self.networkMode($0.value), $0.origin)
    }
    for entry in node["networks"]?.entries ?? [] {
      service.networks.append(
        NetworkAttachment(
          name: entry.key, aliases: list(entry.value, "aliases").map(\.value),
          origin: entry.value.origin))
    }
    if service.networks.isEmpty, service.networkMode == nil {
      service.networks = [NetworkAttachment(name: "default", aliases: [], origin: service.origin)]
    }
  }

  private mutating func port(_ item: ComposeNode) -> PortMapping? {
    if let text = item.text, !item.isQuoted, Self.isBase60(text) {
      warn(item, "ports: \(text) without quotes is a base-60 number to YAML 1.1; quote it")
    }
    return PortMapping(item)
  }

  /// Whether YAML 1.1 takes a plain scalar such as `22:22` for a number.
  private static func isBase60(_ text: String) -> Bool {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    return parts.count > 1 && parts[0].utf8.first != UInt8(ascii: "0")
      && parts.allSatisfy { !$0.isEmpty && $0.utf8.allSatisfy { $0.isDigit } }
      && parts.dropFirst().allSatisfy { (Int($0) ?? 99) < 60 && $0.utf8.count <= 2 }
  }

  private static func networkMode(_ text: String) -> NetworkMode {
    if text.hasPrefix("service:") { return .service(String(text.dropFirst(8))) }
    if text.hasPrefix("container:") { return .container(String(text.dropFirst(10))) }
    switch text {
    case "host": return .host
    case "none": return .none
    case "bridge": return .bridge
    default: return .other(text)
    }
  }
}
