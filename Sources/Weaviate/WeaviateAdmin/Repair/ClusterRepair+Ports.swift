import JSON
import Weaviate

/// A TCP port of the engine's machine.
package struct PublishedPort: Equatable, Sendable {
  /// The address under which it is reached from that machine.
  package var address = "127.0.0.1"
  package var number: Int
}

extension PublishedPort {
  /// The fixed ports of one service of `docker compose config --format json`.
  static func all(inService config: JSONValue) -> [Self] {
    (config["ports"]?.elements ?? []).filter { $0["protocol"]?.string ?? "tcp" == "tcp" }
      .compactMap { Self($0["host_ip"], $0["published"]) }
  }

  /// The fixed ports of one element of `docker inspect`.
  static func all(inContainer inspection: JSONValue) -> [Self] {
    (inspection["HostConfig"]?["PortBindings"]?.members ?? [:]).filter { $0.key.hasSuffix("/tcp") }
      .values.flatMap(\.elements).compactMap { Self($0["HostIp"], $0["HostPort"]) }
      .sorted { $0.number < $1.number }
  }

  private init?(_ bound: JSONValue?, _ port: JSONValue?) {
    guard let number = port?.integer, number > 0 else { return nil }
    self.init(number: number)
    if let bound = bound?.string, !["", "0.0.0.0", "::"].contains(bound) { address = bound }
  }
}

/// The ports that a repair needs, which it looks at before it changes anything.
extension ClusterRepair {
  /// Fails if anything but the node's running container has a port that the node publishes.
  func requireFreePorts(of node: RepairNode, container: JSONValue?) throws {
    let running: JSONValue? = container?["State"]?["Running"]?.bool == true ? container : nil
    let own: [Int] = PublishedPort.all(inContainer: running ?? .null).map(\.number)
    for port in node.ports where !own.contains(port.number) && host.isTaken(port) {
      throw refusal(
        .portTaken, "\(node.service) cannot start, because its port \(port.number) is taken",
        next: "Stop the program that has it, or publish another port, and run {command} again")
    }
  }

  /// The first ports from `first` on that neither a program nor a service of the project has.
  func freePorts(_ count: Int, from first: Int) throws -> [Int] {
    let services = (config["services"]?.members ?? [:]).values
    let reserved = Set(services.flatMap(PublishedPort.all(inService:)).map(\.number))
    var free: [Int] = []
    for number in first..<first + Self.portsTried where !reserved.contains(number) {
      if free.count == count { return free }
      if !host.isTaken(PublishedPort(number: number)) { free.append(number) }
    }
    throw refusal(
      .noFreePorts, "too few ports from \(first) on are free", next: "Name others with --port")
  }

  private static let portsTried = 500
}
