import Basics
package import ComposeFile
package import Findings

/// The ports on which a service listens inside its container, according to the compose file.
package struct ListeningPorts {
  package let ports: Set<Int>
  /// The default port for clients.
  package let main: Int?
  /// Whether another port can be ruled out.
  package let isComplete: Bool
  /// Whether the ports come from a known image or the server's own settings.
  package let isSure: Bool
  package let evidence: Evidence

  /// The variables in which an application usually gets its own port: `PORT: 5000`.
  private static let ownVariables = [
    "PORT", "HTTP_PORT", "SERVER_PORT", "APP_PORT", "LISTEN_PORT", "FLASK_RUN_PORT",
  ]

  /// The ports of some `listen` directives; nil if there is none, or a template fills one in.
  init?(_ directives: [Setting], of service: ComposeService, areAll: Bool) {
    let written = Set(
      directives.compactMap { directive in Int(directive.text.split(separator: ":").last ?? "") })
    guard let first = directives.first, !written.isEmpty, directives.allSatisfy(\.value.isLiteral)
    else { return nil }
    ports = areAll ? written : written.union(service.likelyPorts)
    main = ports.count == 1 ? ports.first : nil
    isComplete = areAll
    isSure = false
    evidence = first.evidence
  }

  /// Nil when nothing is known.
  package init?(_ service: ComposeService) {
    let declared = service.declaredPorts
    if let weaviate = WeaviateNode(service) {
      ports = declared.union(weaviate.listeners.map(\.port))
      main = weaviate.restPort
      isComplete = true
      isSure = true
      evidence = service.evidence
      return
    }
    if let product = service.product, !product.ports.isEmpty {
      let moved = service.option("--port", "-p").flatMap { Int($0) }
      let isConfigured =
        service.mountsConfiguration || service.imageReference?.isOfficial == false
        || service.commandWords.contains { $0.contains("port") || $0.contains("listen") }
        || service.setsPort
      ports = declared.union(moved.map { [$0] } ?? product.ports)
      main = moved ?? product.ports.first
      isComplete = moved != nil || !isConfigured
      isSure = isComplete
      evidence = service.evidence(of: "image")
      return
    }
    let own = Self.ownVariables.compactMap { service[environment: $0] }
      .first { Int($0.value) != nil }
    let bind = service.option("--bind", "-b", "--listen")
      .flatMap { $0.split(separator: ":").last }.flatMap { Int($0) }
    let moved =
      own.flatMap { Int($0.value) } ?? service.option("--port").flatMap { Int($0) } ?? bind
    guard moved != nil || !declared.isEmpty else { return nil }
    ports = declared.union(moved.map { [$0] } ?? [])
    main = moved ?? (declared.count == 1 ? declared.first : nil)
    isComplete = moved != nil
    isSure = false
    evidence = own?.evidence ?? service.evidence(of: bind == nil ? "ports" : "command")
  }
}

extension ComposeService {
  /// Whether a variable may move its port, such as `GRPC_PORT`.
  package var setsPort: Bool {
    environment.contains { $0.name.contains("PORT") || $0.name.contains("LISTEN") }
  }

  /// Whether a configuration file is mounted, which can change ports:
  /// `./n.conf:/etc/nginx/nginx.conf`.
  package var mountsConfiguration: Bool {
    !configs.isEmpty
      || volumes.contains { mount in
        let last = mount.target.lastPathPart ?? ""
        return mount.kind == .bind && mount.target != officialProduct?.dataPath
          && (last.contains(".") || mount.target.hasPrefix("/etc") || last.contains("conf"))
          && !mount.target.contains("initdb")
      }
  }
}
