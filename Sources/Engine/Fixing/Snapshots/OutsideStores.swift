import Basics
import Collecting
import ComposeFile
import Docker
import StackModel

/// Finds the stores outside the project that changed code can reach, and that no snapshot holds.
struct OutsideStores {
  let project: String
  /// The containers that get the new code.
  let changed: [ContainerInspection]
  /// Returns the output of a call of the engine.
  let ask: (_ call: [String]) -> String?

  /// Those on the networks of the changed containers, and those that `services` are set up to use.
  func all(usedBy services: Set<String>, in stack: Stack?) -> [UncopiedData] {
    let neighbours = neighbours
    let names = Set(neighbours.flatMap { [$0.name] + $0.networks.flatMap(\.aliases) })
    let hosts = stack.map { stack in Self.hosts(usedBy: services, in: stack) } ?? []
    return neighbours.map { store in
      let reason = store.project.map { name in "it belongs to the project \(name)" }
      return UncopiedData(
        owner: store.name, reasons: [reason ?? "it is not a part of this project"])
    }
      + hosts.filter { host in !names.contains(host) }.map { host in
        UncopiedData(owner: host, reasons: ["it is a server outside this project"])
      }
  }

  /// Code may name any host, so a database on a shared network counts without a known connection.
  private var neighbours: [ContainerInspection] {
    let networks = changed.flatMap(\.networks).map(\.name).distinct()
      .filter { name in !["bridge", "host", "none", "podman"].contains(name) }
    guard !networks.isEmpty,
      let ids = ask(["ps", "--quiet"] + networks.map { "--filter=network=\($0)" }), !ids.isEmpty,
      let text = ask(["container", "inspect"] + ids.split(separator: "\n").map(String.init)),
      let containers = try? ContainerInspection.list(json: Array(text.utf8))
    else { return [] }
    return containers.filter { $0.project != project && DataStore($0)?.isDatabase == true }
  }

  /// The hosts of stores in the settings of some services that are no service of their stack.
  static func hosts(usedBy services: Set<String>, in stack: Stack) -> [String] {
    stack.services.filter { client in services.contains(client.name) }.flatMap { client in
      stack.connections(of: client).filter { connection in
        let host = connection.endpoint.host
        let isStore = connection.product.map(DataStore.holdsData) ?? connection.isToDatabase
        let isInside =
          connection.endpoint.isLoopback
          ? client.networkMode?.value != .host || stack.hasServerOnHost(connection.product)
          : client.linkTarget(of: host) != nil
            || stack.project.services.contains { $0.answers(to: host) }
        return isStore && !isInside && !host.isEmpty && !host.hasPrefix("/")
      }
    }
    .map(\.endpoint.host).distinct()
  }
}

extension Stack {
  /// Whether one of its services is that product, and can be reached at the host's own address.
  fileprivate func hasServerOnHost(_ product: Product?) -> Bool {
    services.contains { service in
      service.product != nil && service.product?.kind == product?.kind
        && (service.networkMode?.value == .host || !service.ports.isEmpty)
    }
  }
}

extension ComposeService {
  /// Its containers also answer to their own names, such as `shop-db-1`.
  fileprivate func answers(to host: String) -> Bool {
    hasHostName(host) || ["-\(name)-1", "_\(name)_1"].contains(where: host.hasSuffix)
  }
}
