import JSON
import YAML

/// Finds the networks of containers, whose addresses identify nobody even in a public range.
enum ContainerNetworks {
  private static let composeKeys: Set<String> = ["subnet", "ipv4_address", "ipv6_address"]

  /// The networks that a compose file or the output of `docker inspect` names, as `ADDRESS[/BITS]`.
  static func all(inFile path: String, _ bytes: [UInt8]) -> [String] {
    guard path.hasSuffix(".yaml") || path.hasSuffix(".yml") else { return inspected(bytes) }
    let documents = (try? YAMLStream(bytes, dialect: .lenient))?.documents ?? []
    return documents.flatMap { file -> [String] in
      let attachments = (file["services"]?.entries ?? []).flatMap { service in
        service.value["networks"]?.entries.map(\.value) ?? []
      }
      let pools = (file["networks"]?.entries ?? []).flatMap { network in
        network.value["ipam"]?["config"]?.items ?? []
      }
      return (pools + attachments).flatMap { node in
        composeKeys.sorted().compactMap { key in node[key]?.text }
      }
    }
  }

  private static func inspected(_ bytes: [UInt8]) -> [String] {
    guard bytes.first == UInt8(ascii: "[") else { return [] }
    let networks = (JSONValue(bytes)?.elements ?? []).flatMap { container -> [JSONValue] in
      let named = container.members["NetworkSettings"]?.members["Networks"]?.members ?? [:]
      return named.keys.sorted().compactMap { name in named[name] }
    }
    let fields = [("IPAddress", "IPPrefixLen"), ("GlobalIPv6Address", "GlobalIPv6PrefixLen")]
    return networks.map(\.members).flatMap { network -> [String] in
      fields.compactMap { addressKey, lengthKey -> String? in
        guard let address = network[addressKey]?.string else { return nil }
        return network[lengthKey]?.integer.map { length in "\(address)/\(length)" } ?? address
      }
    }
  }
}
