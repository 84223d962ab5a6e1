import ComposeFile
package import Diagnosis
package import StackModel

/// The placeholder values for the steps of one remedy.
package struct StepScope {
  package var stack: Deployment
  package var values: StepValues
  /// The affected services; `{service}` is the first.
  package var services: [String]
  /// The server, if the affected services are clients.
  var peer: String?
  /// Captured values by their name (`path`, `port`), the best first.
  package var found: [String: [String]]
  /// Looks up any other placeholder.
  package var other: (String) -> [String]?
  /// The values of the current `for-each` repetition.
  var row: StepValues.Row = [:]

  package init(
    stack: Deployment, values: StepValues = StepValues(), services: [String], peer: String? = nil,
    found: [String: [String]] = [:],
    other: @escaping (String) -> [String]? = { _ in nil }
  ) {
    (self.stack, self.values) = (stack, values)
    self.services = services
    self.peer = peer
    self.found = found
    self.other = other
  }

  /// The value of a placeholder; nil if unknown.
  subscript(name: String) -> ShellPiece? {
    if let words = row[name] { return piece(words) }
    if name.hasPrefix("found.") {
      return piece((found[String(name.dropFirst("found.".count))] ?? []).prefix(1))
    }
    if let dot = name.firstIndex(of: ".") {
      let role = String(name[..<dot])
      if role == "peer" || role == "client" || Self.products.contains(role) {
        return service(as: role).flatMap { self[String(name[name.index(after: dot)...]), of: $0] }
      }
    }
    if name == "up-all" || name == "start-all" {
      return ServiceCommands(stack: stack, service: DeployedService(""))[name]
    }
    if name == "services" { return piece(stack.services.map(\.service)) }
    if name == "compose" {
      guard stack.isComposed, !stack.compose.isEmpty else { return nil }
      return ShellWord.line(stack.compose).map(ShellPiece.command)
    }
    if let service = service(as: nil), let value = self[name, of: service] { return value }
    let file = name == "compose-file" ? stack.composeFile.map { [$0] } : nil
    return piece(values.names[name] ?? file ?? other(name) ?? [])
  }

  private func piece(_ words: some Collection<String>) -> ShellPiece? {
    words.isEmpty ? nil : .words(Array(words))
  }

  private subscript(name: String, of service: DeployedService) -> ShellPiece? {
    if name == "service" { return service.isNamed ? .words([service.service]) : nil }
    if let words = values.services[service.service]?[name] { return piece(words) }
    if name == "closed-mounts" { return piece(ClosedMounts(of: service, self).paths) }
    if name.hasPrefix("mount-") || name == "file-source" {
      return mount(name, of: service).map { .words([$0]) }
    }
    if name.hasPrefix("env.") {
      return service.environment?[String(name.dropFirst("env.".count))].map { .words([$0]) }
    }
    if let text = derived(name, of: service) { return .words([text]) }
    return ServiceCommands(stack: stack, service: service)[name]
  }

  /// Placeholders that combine the service's settings with captured values.
  private func derived(_ name: String, of service: DeployedService) -> String? {
    switch name {
    case "taken-inner-port": service.port(published: found["port"]?.first)?.inner
    case "taken-port-moved":
      service.port(published: found["port"]?.first)?.moved(
        in: stack, replicas: service.written?.replicaCount ?? 1)
    case "read-only-root":
      service.hasReadOnlyRoot && service.mount(holding: found["path"]?.first)?.isReadOnly != false
        ? "/" : nil
    case "writer": ClosedMounts(of: service, self).writer
    case "changeable-path": changeablePath(of: service)
    case "old-image": found["old"]?.first.flatMap(service.postgresImage)
    default: service[placeholder: name]
    }
  }

  /// The value of `file-source` or of a `mount-` placeholder.
  ///
  /// The latter describe the mount that holds the path at fault. `file-source` is the source of the
  /// bind mount at that path, or else of the first whose target looks like a file, such as
  /// `/etc/nginx/conf.d/default.conf`.
  private func mount(_ name: String, of service: DeployedService) -> String? {
    if name == "file-source" {
      let binds = service.mounts.filter(\.isBindMount)
      let named = binds.first { found["path"]?.contains($0.target) == true }
      let likeFile = binds.first { ($0.target.split(separator: "/").last ?? "").contains(".") }
      return (named ?? likeFile)?.source
    }
    guard let mount = service.mount(holding: found["path"]?.first) else { return nil }
    switch name {
    case "mount-target": return mount.target
    case "mount-read-only": return mount.isReadOnly && found["path"] != nil ? mount.target : nil
    case "mount-source": return mount.source
    case "mount-folder": return mount.isBindMount ? mount.source : nil
    case "mount-data": return isData(mount, of: service) ? mount.target : nil
    default: return nil
    }
  }

  /// A command with its names filled in; nil where one is not known.
  package func command(_ template: String) -> String? {
    try? StepText(template).command(self)
  }

  // MARK: Roles

  /// The products that placeholders and lists may name, as in `{postgres.exec}`.
  package static let products: Set<String> = [
    "postgres", "redis", "nginx", "mariadb", "rabbitmq", "etcd", "mongodb", "kafka",
    "elasticsearch", "haproxy", "prometheus", "mosquitto",
  ]

  /// The service with a role in the fault: nil (the affected one), `peer`, `client` or a product.
  func service(as role: String?) -> DeployedService? {
    if let name = row["service"]?.first, role == nil { return stack[name] ?? DeployedService(name) }
    let concerned = services.compactMap { stack[$0] }
    switch role {
    case nil: return concerned.first ?? services.first.map(DeployedService.init)
    case "peer": return peer.flatMap { stack[$0] }
    case "client": return concerned.first { $0.service != peer && !Self.isServer($0) }
    default:
      let running = stack.services.filter { $0.product == role }
      return concerned.first { $0.product == role } ?? running.first { $0.service == peer }
        ?? running.first
    }
  }

  /// Whether it runs a known product other than a proxy.
  private static func isServer(_ service: DeployedService) -> Bool {
    service.product.map { $0 != "nginx" && $0 != "haproxy" } ?? false
  }

  // MARK: Repetition

  /// The rows of a `for-each` list.
  func rows(_ list: String) -> [StepValues.Row] {
    if let rows = values.lists[list] { return rows }
    if Self.products.contains(list) {
      return stack.services.filter { $0.product == list }.map { ["service": [$0.service]] }
    }
    if list == "services" { return services.map { ["service": [$0]] } }
    if list.hasPrefix("found.") {
      return (found[String(list.dropFirst("found.".count))] ?? []).map { [list: [$0]] }
    }
    return (other(list) ?? []).map { word in
      stack[word].map { [list: [word], "service": [$0.service]] } ?? [list: [word]]
    }
  }

  func with(row: StepValues.Row) -> StepScope {
    var scope = self
    scope.row = row
    return scope
  }
}
