import ComposeFile
import Findings
import StackModel

/// Checks the ports that clients are configured to connect to.
struct PeerPorts: ComposeCheck {
  static let differs = CheckRule(
    "compose/peer-port-differs",
    "A client asks a service of the stack on a port where that service does not listen.")
  static let rules = [differs]

  func findings(in stack: Stack) -> [Finding] {
    stack.services.flatMap { client in
      stack.connections(of: client).compactMap { connection in
        stack.service(called: connection.endpoint.host, by: client)
          .flatMap { finding(connection, $0) }
      }
    }
  }

  /// The gRPC port of a Weaviate node, for a connection such as
  /// `WEAVIATE_GRPC_URL: 'http://w:50051'`.
  private func grpcPort(_ connection: ClientConnection, _ target: ComposeService) -> Int? {
    let variable = connection.port?.variable ?? connection.host.variable
    guard connection.endpoint.port == 50_051 || variable.uppercased().contains("GRPC") else {
      return nil
    }
    return WeaviateNode(target)?.port("GRPC_PORT", default: 50_051)
  }

  private func finding(_ connection: ClientConnection, _ target: ComposeService) -> Finding? {
    guard let requested = connection.endpoint.port, target.name != connection.client.name,
      target.networkMode == nil, let known = ListeningPorts(target),
      !known.ports.contains(requested)
    else { return nil }
    let mapped = target.ports.first { $0.published?.contains(requested) ?? false }
    guard known.isComplete || mapped != nil else { return nil }
    let wanted =
      mapped.map(\.target.lowerBound) ?? grpcPort(connection, target)
      ?? (known.ports.count == 1 ? known.ports.first : known.main)
    let setting = connection.port?.variable ?? ""
    return Self.differs.finding(
      known.isSure ? .error : .warning, connection.client,
      (setting.isEmpty ? connection.settingName : setting)
        + " asks \(target.name) on port \(requested); it listens on "
        + known.ports.sorted().map(String.init).joined(separator: ", "),
      proves: mapped == nil
        ? "Nothing listens on that port in \(target.name), so connections are refused."
        : "\(requested) is the port on the host; between services the port inside the container counts.",
      at: [connection.port?.evidence ?? connection.host.evidence, known.evidence],
      values: ["port": ["\(requested)"], "wanted": wanted.map { ["\($0)"] } ?? []],
      fixes: wanted.map { connection.change(port: $0) } ?? [])
  }
}
