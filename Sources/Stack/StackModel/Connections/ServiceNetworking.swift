import ComposeFile

extension ComposeService {
  /// The names that the engine's DNS gives to this service.
  package var hostNames: [String] {
    [name, containerName?.value, hostname?.value].compactMap { $0 } + networks.flatMap(\.aliases)
  }

  /// Whether the engine's DNS gives this service for a host name.
  package func hasHostName(_ host: String) -> Bool { hostNames.contains(host) }

  /// The service that a link calls `host`, from `links: ["db:database"]`.
  package func linkTarget(of host: String) -> String? {
    for link in links {
      let sides = link.value.split(separator: ":", maxSplits: 1)
      if sides.count == 2, sides[1] == host { return String(sides[0]) }
    }
    return nil
  }

  /// The names by which containers of other projects are linked.
  package var externalLinks: [String] {
    (node["external_links"]?.texts ?? []).compactMap {
      $0.value.split(separator: ":").last.map(String.init)
    }
  }

  /// The ports inside the container that the file names, published or exposed.
  package var declaredPorts: Set<Int> {
    var found: Set<Int> = []
    for port in ports where port.target.count <= 64 { found.formUnion(port.target) }
    for item in exposed {
      let range = item.value.prefix { $0 != "/" }
      if let port = Int(range) { found.insert(port) }
    }
    return found
  }

  /// How many containers of it run at once.
  package var replicaCount: Int { max(1, replicas?.value ?? 1) }
}
