import JSON
import Synchronization
import Weaviate

/// Tells which services of a compose project use the nodes.
enum ProjectClients {
  /// The services that depend on a node or name one, except those that a node needs.
  ///
  /// Others are left running: a stop would empty a cache or a queue that has nothing to do with it.
  static func services(in config: JSONValue, nodes: [String]) -> [String] {
    let all: [String: JSONValue] = config["services"]?.members ?? [:]
    let nodeNames = Set(nodes.flatMap { names(of: $0, all[$0]) })
    let needed = Set(nodes.flatMap { mentions(all[$0], inAddresses: true) })
    return all.filter { name, service in
      let variables = (service["environment"]?.members ?? [:]).keys
      return !nodes.contains(name) && !RepairNode.isServer(service)
        && needed.isDisjoint(with: names(of: name, service))
        && (!nodeNames.isDisjoint(with: mentions(service))
          || variables.contains { $0.uppercased().contains("WEAVIATE") })
    }.keys.sorted()
  }

  /// The host names under which other containers reach a service.
  static func names(of name: String, _ service: JSONValue?) -> [String] {
    let networks: [JSONValue] = Array((service?["networks"]?.members ?? [:]).values)
    let aliases: [JSONValue] = networks.flatMap { $0["aliases"]?.elements ?? [] }
    let others: [JSONValue?] =
      [service?["container_name"], service?["hostname"]] + networks.map { $0["ipv4_address"] }
    return [name] + (aliases + others.compactMap { $0 }).compactMap(\.string)
  }

  /// The services that one depends on, and the words of its settings that may be host names.
  ///
  /// With `inAddresses` only values with a scheme or a port count: a node's user may be called `app`.
  static func mentions(_ service: JSONValue?, inAddresses: Bool = false) -> [String] {
    var values: [JSONValue] = Array((service?["environment"]?.members ?? [:]).values)
    for name in ["command", "entrypoint", "links"] { values += service?[name]?.elements ?? [] }
    let texts: [String] = values.compactMap(\.string).filter { !inAddresses || $0.contains(":") }
    let words: [Substring] = texts.flatMap { text in
      text.split { !$0.isLetter && !$0.isNumber && !"-_.".contains($0) }
    }
    return words.map(String.init) + (service?["depends_on"]?.members ?? [:]).keys
  }
}

/// Stopping the project's clients while data moves, or their reads could decide a conflict.
extension ClusterRepair {
  /// The running containers of clients, each with its service.
  func runningClients() throws -> [String: String] {
    var running: [String: String] = [:]
    for service in ProjectClients.services(in: config, nodes: nodes.services) {
      for id in try compose(["ps", "--quiet", service]).lines {
        running[String(id.prefix(12))] = service
      }
    }
    return running
  }

  /// The services that a node names in an address.
  var servicesNamedByNodes: [String] {
    let all: [String: JSONValue] = config["services"]?.members ?? [:]
    let named = Set(nodes.flatMap { ProjectClients.mentions(all[$0.service], inAddresses: true) })
    return all.keys.filter { !named.isDisjoint(with: ProjectClients.names(of: $0, all[$0])) }
  }

  /// The clients that no command may start now.
  func heldClients() throws -> [String] {
    try canReadsDecide() ? ProjectClients.services(in: config, nodes: nodes.services) : []
  }

  /// The other services that are down, and that a start of the nodes leaves so.
  ///
  /// A stop can give any exit status, so only what a node names in an address is started.
  func servicesLeftDown() throws -> [String] {
    let all = Set((config["services"]?.members ?? [:]).keys)
    let isProjectDown: Bool = try nodes.allSatisfy { try inspection(of: $0) == nil }
    return try all.subtracting(nodes.services + servicesNamedByNodes).sorted().filter { service in
      guard let container = try inspection(ofService: service) else { return !isProjectDown }
      return container["State"]?["Status"]?.string == "exited"
    }
  }

  /// The start of a plan that stops these clients; empty without any.
  static func pausePlan(_ clients: [String: String], until end: String = "the repair is verified")
    -> String
  {
    clients.isEmpty ? "" : "stop the clients (\(names(clients))) until \(end), "
  }

  private static func names(_ clients: [String: String]) -> String {
    Set(clients.values).sorted().joined(separator: ", ")
  }

  /// Stops clients; the journal has them first, so that no kill makes the repair forget one.
  func pause(_ clients: [String: String], until end: String = "the repair is verified") throws {
    host.logProgress("any other program that uses Weaviate must pause until \(end)")
    guard !clients.isEmpty else { return }
    try record { journal in
      // Whoever has started a waiting client has accepted its access.
      if journal.clients.values.allSatisfy(clients.values.contains) { journal.awaitsAccess = false }
      journal.clients.merge(clients) { $1 }
    }
    try docker(["stop"] + clients.keys.sorted())
  }

  /// Starts the clients after a step that may be part of a larger repair, which starts them itself.
  func resumeClientsUnlessRepairing() throws {
    let journal: RepairJournal = try journal()
    if !journal.isOpen, journal.rebuilding.isEmpty, !host.isInterrupted { try resumeClients() }
  }

  /// Starts the clients that the repair stopped, unless their reads could decide a conflict.
  func resumeClients() throws {
    let clients = try journal().clients
    guard !clients.isEmpty, try !journal().awaitsAccess else { return }
    guard try !canReadsDecide() else { return logHeldClients() }
    let renews: Bool = try journal().hasNewKeys
    if renews { try renew(clients) }
    for (id, service) in clients.sorted(by: { $0.key < $1.key })
    where !renews && (try? docker(["start", id])) == nil {
      // `docker compose down` has removed that container.
      try compose(["up", "-d", "--no-deps", "--no-recreate", service])
    }
    try record { journal in
      journal.clients = [:]
      journal.hasNewKeys = false
    }
    host.logProgress("started the clients again: \(Self.names(clients))")
  }

  /// Starts clients with the settings of the compose file; `docker start` would keep a dead key.
  private func renew(_ clients: [String: String]) throws {
    for service in Set(clients.values).sorted() {
      let scale = "\(service)=\(clients.values.count { $0 == service })"
      try compose(["up", "-d", "--no-deps", "--no-build", "--scale", scale, service])
    }
    host.log(
      "note: the old keys of users who were created again get 401; a client that still "
        + "has one needs "
        + "the new key and a new container")
  }

  /// The shell command that starts the stopped clients; nil without any.
  func clientStart() throws -> String? {
    let services: [String] = Set(try journal().clients.values).sorted()
    return services.isEmpty ? nil : startCommand(services)
  }

  /// The shell command that starts services as they are, also where `down` has removed them.
  func startCommand(_ services: [String]) -> String {
    let exist: Bool = services.allSatisfy { (try? inspection(ofService: $0)) != nil }
    let verb: [String] = exist ? ["start"] : ["up", "-d", "--no-deps", "--no-recreate"]
    return dockerLine(verb + services)
  }

  /// Says, once in a command, what the clients wait for whose reads could decide a conflict.
  func logHeldClients() {
    guard let journal = try? journal(), !journal.clients.isEmpty,
      let end = journal.awaitedByClients, !memory.hasNamedHold.exchange(true, ordering: .relaxed)
    else { return }
    host.log(
      "the clients (\(Self.names(journal.clients))) stay stopped until \(end); do not start them, "
        + "since their reads can undo deletes or destroy objects")
  }

  /// Says after a failure that clients are stopped.
  package func logStoppedClients() {
    guard (try? journal())?.awaitedByClients == nil else { return logHeldClients() }
    guard let clients = try? journal().clients, let start = try? clientStart() else { return }
    host.log(
      "the clients (\(Self.names(clients))) stay stopped until `cluster verify` succeeds; "
        + "`\(start)` starts them now")
  }
}
