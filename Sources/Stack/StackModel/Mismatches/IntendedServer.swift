import ComposeFile
import Findings

/// The one service of a stack that fits a connection whose host leads nowhere.
struct IntendedServer {
  let service: ComposeService
  /// Whether it runs the kind of product that the connection is made for.
  let runsExpectedProduct: Bool
  /// Whether more than its port speaks for it.
  let isSure: Bool

  /// A server of which only the name fits.
  init(byName service: ComposeService) {
    (self.service, runsExpectedProduct, isSure) = (service, false, false)
  }

  init?(for connection: Connection, of client: ComposeService, in stack: Stack) {
    let endpoint = connection.endpoint
    let others = stack.services.filter { $0.name != client.name && $0.networkMode == nil }
    let near = endpoint.isPlainName ? Spelling.nearest(endpoint.host, in: others.map(\.name)) : nil
    // A host called `postgres` implies the product, as a scheme does.
    let product = connection.product ?? Product.implied(words: KeyWords.of(endpoint.host)[...])
    func agreement(_ server: ComposeService) -> Int {
      stack.accounts(of: server)?.agreement(with: endpoint) ?? 0
    }
    func hasPort(_ server: ComposeService) -> Bool { stack.hasPort(of: connection, server) }
    func isNeeded(_ server: ComposeService) -> Bool {
      client.dependencies.contains { $0.service == server.name }
    }
    let ofKind = others.filter { server in
      guard let own = server.product else { return false }
      if let product { return product.kind == own.kind }
      // `CACHE_HOST` means the service `cache`, if that has its port.
      if connection.family == KeyWords.of(server.name), hasPort(server) { return true }
      return connection.isToDatabase && own.isDatabase && endpoint.scheme == nil
        || agreement(server) >= 2
    }
    let unknown = others.filter { product == nil || $0.product == nil }
    var fitting =
      ofKind.isEmpty
      ? unknown.filter {
        $0.name == near
          || hasPort($0) && (endpoint.port != nil || isNeeded($0) || connection.isUpstream)
      } : ofKind
    let best = fitting.map(agreement).max()
    let preferences: [(ComposeService) -> Bool] = [
      { agreement($0) == best }, { $0.name == near }, hasPort, isNeeded,
    ]
    for isPreferred in preferences where fitting.contains(where: isPreferred) {
      fitting = fitting.filter(isPreferred)
    }
    guard fitting.count == 1, let server = fitting.first else { return nil }
    // A second address beside one that works is mostly for something optional.
    let isReached = stack.connections(of: client).contains {
      stack.server(of: $0)?.name == server.name
    }
    service = server
    runsExpectedProduct = !ofKind.isEmpty
    isSure =
      server.name == near || agreement(server) >= 2
      || !isReached && (runsExpectedProduct || isNeeded(server) || connection.isUpstream)
  }
}
