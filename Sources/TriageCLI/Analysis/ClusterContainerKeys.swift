import Docker
import JSON
import Live
import Weaviate

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// The API keys that Weaviate containers were started with, each for that container's address only.
enum ClusterContainerKeys {
  /// The key for each endpoint that leads to a running container with keys.
  ///
  /// Empty for a remote engine: its ports and addresses belong to other programs on this machine.
  static func keys(
    for endpoints: [NodeEndpoint], _ containers: [ContainerInspection],
    _ environment: [String: String]
  ) -> [NodeEndpoint: String] {
    var keys: [NodeEndpoint: String] = [:]
    for endpoint in endpoints {
      let owners = containers.filter { $0.state.isRunning && serves($0, endpoint.base) }
      if owners.count == 1 { keys[endpoint] = ClusterKey.value(owners[0].variable) }
    }
    return keys.isEmpty || isEngineLocal(environment) ? keys : [:]
  }

  /// Asks the engine for the containers behind the endpoints first; empty if it does not respond.
  static func keys(
    for endpoints: [NodeEndpoint], _ environment: [String: String]
  ) -> [NodeEndpoint: String] {
    let program = DockerProgram(environment: environment)
    let local = ["http://localhost:", "http://127.0.0.1:"]
    guard endpoints.contains(where: { local.contains(where: $0.base.hasPrefix) }),
      let list = try? program.ask(.list(ContainerChoice()))
    else { return [:] }
    let ids = ListedContainer.list(list).filter { $0.status == "running" }.map(\.id)
    guard !ids.isEmpty, let bytes = try? program.ask(.inspect(ids)) else { return [:] }
    return keys(for: endpoints, (try? ContainerInspection.list(json: bytes)) ?? [], environment)
  }

  private static func serves(_ container: ContainerInspection, _ base: String) -> Bool {
    let loopback = container.publishedPorts
      .filter { ["", "0.0.0.0", "127.0.0.1"].contains($0.hostAddress) }
      .filter { $0.containerPort.hasSuffix("/tcp") }
      .flatMap { ["127.0.0.1:\($0.hostPort)", "localhost:\($0.hostPort)"] }
    let direct = container.networks.flatMap(\.addresses).map { "\($0):8080" }
    return (loopback + direct).contains { base == "http://\($0)" }
  }

  /// Whether DOCKER_HOST, or else the current Docker context, names a socket of this machine.
  private static func isEngineLocal(_ environment: [String: String]) -> Bool {
    func setting(_ name: String) -> String? { environment[name].flatMap { $0.isEmpty ? nil : $0 } }
    func json(_ path: String) -> JSONValue? {
      FileManager.default.contents(atPath: path).flatMap { JSONValue(Array($0)) }
    }
    let hosts = ["DOCKER_HOST", "CONTAINER_HOST", "CONTAINER_CONNECTION"].compactMap(setting)
    guard hosts.allSatisfy({ $0.hasPrefix("unix://") }) else { return false }
    let folder = setting("DOCKER_CONFIG") ?? "\(setting("HOME") ?? "")/.docker"
    let stored =
      setting("DOCKER_HOST") == nil ? json("\(folder)/config.json")?["currentContext"]?.string : nil
    guard let context = setting("DOCKER_CONTEXT") ?? stored, !["", "default"].contains(context)
    else { return true }
    let contexts = "\(folder)/contexts/meta"
    return ((try? FileManager.default.contentsOfDirectory(atPath: contexts)) ?? []).contains {
      let meta = json("\(contexts)/\($0)/meta.json")
      return meta?["Name"]?.string == context
        && meta?["Endpoints"]?["docker"]?["Host"]?.string?.hasPrefix("unix://") == true
    }
  }
}
