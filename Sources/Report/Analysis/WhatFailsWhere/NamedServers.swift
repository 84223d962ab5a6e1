import Failures
import Findings
import Health
import StackModel

/// Finds the services that an error is about: by host, by address, or by the product whose answer it is.
final class NamedServers {
  private let services: [ServiceTimeline]
  private let logs: [String: LogAnalysis]
  private let model: Stack
  private let addresses: ServiceDirectory
  /// The databases, caches and brokers, by service.
  private let stores: [String: Product]

  init(
    _ all: [ServiceTimeline], logs: [String: LogAnalysis], model: Stack, addresses: ServiceDirectory
  ) {
    services = Array(all.prefix(OutagePolicy.maxServices))
    (self.logs, self.model, self.addresses) = (logs, model, addresses)
    stores = services.reduce(into: [:]) { stores, service in
      // The many lines of an application are not searched, since it may quote those of its store.
      let lines = service.activity.requests > 0 ? [] : service.activity.kinds
      stores[service.name] = Product.store(
        among: logs[service.name]?.products ?? [], writing: lines.map(\.first.excerpt.words.written)
      )
    }
  }

  func isStore(_ service: String) -> Bool { stores[service] != nil }

  /// Reads lines by the rules of their service, and adds the services that they are about.
  var lineReader: ServiceTimeline.LineReader {
    { [self] kind, burst, service in
      guard var symptom = logs[service]?.symptom(of: kind, in: burst) else { return nil }
      let isConnectionError = symptom.isAboutPeer || symptom.failureClass == .tls
      let hosts = addresses.services(in: symptom.text, acceptsBareNames: isConnectionError)
      let others = hosts.filter { host in
        host != service && !mayHaveTakenAddress(host, from: service, after: burst.first.time)
      }
      symptom.peers = others.isEmpty ? store(answering: symptom, of: service) : others
      symptom.mentions = addresses.services(in: kind.text, acceptsBareNames: true)
      return symptom
    }
  }

  /// Whether a service that the client does not need has started since, and so may have another's old address.
  private func mayHaveTakenAddress(_ name: String, from client: String, after time: Timestamp?)
    -> Bool
  {
    let needed = model.dependencies(of: client)
    guard let time, !needed.isEmpty, !needed.contains(name) else { return false }
    return services.contains { $0.name == name && $0.container?.started ?? time > time }
  }

  /// The only store of a client whose product the error shows; none if there are several.
  private func store(answering error: Symptom, of client: String) -> [String] {
    // A pool that has run out is the client's own.
    guard stores[client] == nil, !stores.isEmpty, !error.text.lowercased().contains("pool") else {
      return []
    }
    let needed = model.reach(of: client).dropFirst()
    let raising = logs[client]?.products(raising: error.text) ?? []
    let found = stores.filter { name, product in
      (needed.isEmpty || needed.contains(name)) && product.hasAnswered(error.text, knownOf: raising)
    }
    return found.count == 1 ? Array(found.keys) : []
  }
}
