import BuiltInPatterns
package import Docker
import Findings

/// The container of `docker run` that a host name probably means, although it does not lead there.
package struct MeantContainer {
  package let container: ContainerInspection
  /// Whether the host is the container's own name, so that only the network can be wrong.
  package let isNamed: Bool
  /// The container's networks on which names resolve.
  package let networks: [String]
  /// Whether the client is on one of those.
  package let sharesNetwork: Bool

  /// The words by which people call any database.
  private static let databaseWords: Set<String> = ["DB", "DATABASE"]

  /// Nil unless exactly one running container outside of Compose fits.
  ///
  /// - Parameters:
  ///   - host: The name that does not resolve.
  ///   - product: The kind of server that the client wants, if that is known.
  ///   - client: The container that uses the name.
  ///   - containers: The containers to choose from.
  package init?(
    host: String, product: Product?, of client: ContainerInspection,
    among containers: [ContainerInspection]
  ) {
    let others = containers.filter { other in
      other.id != client.id && other.project == nil && other.state.isRunning
    }
    let own = Set(Self.networks(of: client))
    let words = KeyWords.of(host)
    let wanted = product ?? Product.implied(words: words[...])
    let near = Spelling.nearest(host, in: others.map(\.name))
    func isOfKind(_ other: ContainerInspection) -> Bool {
      guard let own = Product(image: other.image, atLeast: .similar) else { return false }
      return wanted.map { wanted in wanted.kind == own.kind }
        ?? (own.isDatabase && !Self.databaseWords.isDisjoint(with: words))
    }
    func hasSimilarName(_ other: ContainerInspection) -> Bool {
      other.name == near || Self.name(other.name, endsWith: words)
    }
    func isOnNetwork(_ other: ContainerInspection) -> Bool {
      !own.isDisjoint(with: Self.networks(of: other))
    }

    let named = others.filter { other in other.name.lowercased() == host.lowercased() }
    var fitting = named.isEmpty ? others.filter { isOfKind($0) || hasSimilarName($0) } : named
    for isPreferred in [isOnNetwork, isOfKind, hasSimilarName]
    where fitting.contains(where: isPreferred) {
      fitting = fitting.filter(isPreferred)
    }
    guard fitting.count == 1, let meant = fitting.first else { return nil }
    container = meant
    isNamed = !named.isEmpty
    networks = Self.networks(of: meant)
    sharesNetwork = isOnNetwork(meant)
  }

  /// `shop-postgres-1` and `postgres-db` end with `postgres`, but `postgres-exporter` does not.
  private static func name(_ name: String, endsWith words: [String]) -> Bool {
    let own = KeyWords.of(name)
    guard !words.isEmpty, let range = own.ranges(of: words).last else { return false }
    return own[range.upperBound...].allSatisfy { word in
      word.allSatisfy(\.isNumber) || word == "SERVER" || databaseWords.contains(word)
    }
  }

  private static func networks(of container: ContainerInspection) -> [String] {
    container.networks.map(\.name).filter { !DescribedProject.builtInNetworks.contains($0) }
  }
}
