package import Builds
package import ComposeFile
package import Docker
package import Findings

/// What a stack is set up to do, and what runs: services, settings, connections and accounts.
///
/// It is filled once, and checks, diagnosis and remedies all ask it.
package final class Stack {
  /// At a site without files, that of `DescribedProject`; else empty without a compose file.
  package let project: ComposeProject
  /// The services that compose would start, in the order of the files.
  package let services: [ComposeService]
  package let files: InputFiles
  package let site: Site
  /// The services that others wait to complete.
  package let awaitedToEnd: Set<String>
  /// The written values that must agree with others and do not.
  package private(set) var mismatches: [SettingMismatch] = []
  package let directory: ServiceDirectory
  /// The time of the last line in the log of each service.
  package var logEnds: [String: Timestamp] = [:]
  let engine: EngineRecords
  private let observations: [String: ServiceObservation]
  /// The active services by their DNS names.
  private let byHost: [String: ComposeService]
  /// All services, the inactive too.
  let byName: [String: ComposeService]
  /// Services with the same options share one build.
  private var builds: [Build.Options: Build?] = [:]
  private var mounted: [String: [MountedFile]] = [:]
  private var settings: [String: [Setting]] = [:]
  private var connections: [String: [Connection]] = [:]
  private var accounts: [String: ServerAccounts] = [:]
  /// The env files that several services read.
  private let sharedFiles: Set<String>

  /// Fills the model.
  ///
  /// - Parameters:
  ///   - written: The compose files; nil where there are none.
  ///   - files: The files beside them.
  ///   - engine: The containers and their checks.
  ///   - logged: The findings of the logs, which have the "listening on" lines.
  ///   - loggedServices: The services that have a log.
  ///   - site: Where the stack runs.
  package init(
    _ written: ComposeProject?, files: InputFiles = InputFiles(),
    engine: EngineRecords = EngineRecords(), logged: [Finding] = [], loggedServices: [String] = [],
    site: Site = Site()
  ) {
    self.site = site
    let project = written ?? ComposeProject { _ in nil }
    (self.project, self.files, self.engine) = (project, files, engine)
    let directory = ServiceDirectory(project, engine, logged: logged)
    // A log may be named after a container, whose service is known then.
    self.directory = directory.including(
      loggedServices.filter { directory.services[$0.lowercased()] == nil })
    observations = ServiceObservation.all(engine, directory)
    services = project.services.filter(\.isActive)
    awaitedToEnd = Set(
      services.flatMap(\.dependencies).filter { $0.condition == .completed }.map(\.service))
    byName = Dictionary(project.services.map { ($0.name, $0) }) { first, _ in first }
    byHost = Dictionary(
      services.map { ($0.name, $0) }
        + services.flatMap { service in service.hostNames.map { ($0, service) } }
    ) { first, _ in first }
    let readers = Dictionary(grouping: services.flatMap { Set($0.environmentFiles.map(\.path)) }) {
      $0
    }
    sharedFiles = Set(readers.filter { $0.value.count > 1 }.keys)
    let hosts = Set(byHost.keys)
    for service in services { fill(service, hosts: hosts) }
    mismatches = SettingMismatch.all(in: self)
  }

  private func fill(_ service: ComposeService, hosts: Set<String>) {
    let copied = copiedFiles(of: service).compactMap { path, target in
      files.readFile?(path).map { bytes in
        MountedFile(path: path, target: target, bytes: bytes, isSurelyRead: true)
      }
    }
    let own = files.contents(mountedBy: service, in: project) + copied
    let all = service.programSettings(
      files: own, running: observations[service.name]?.environment ?? [:], readFile: files.readFile)
    (mounted[service.name], settings[service.name]) = (own, all)
    accounts[service.name] = ServerAccounts(service, all)
    let finder = ConnectionFinder(settings: all, peers: hosts.subtracting(service.hostNames))
    // A shared env file also gives a server addresses that only its clients use.
    connections[service.name] = finder.connections.filter {
      service.product == nil || !isShared($0.host.setting)
    }
  }

  /// The service of a name, active or not.
  package func service(named name: String) -> ComposeService? { byName[name] }

  /// Nil for a service without a Dockerfile that can be read.
  package func build(of name: String) -> Build? {
    guard let options = files.standaloneBuilds[name] ?? byName[name].flatMap(project.buildOptions),
      let readFile = files.readFile
    else { return nil }
    if let known = builds[options] { return known }
    let build = Build(options, listing: files.listing, readFile: readFile)
    builds[options] = .some(build)
    return build
  }

  /// The configuration files that a service gets through its image.
  package func copiedFiles(of service: ComposeService) -> [(path: String, target: String)] {
    build(of: service.name)?.image?.copiedConfiguration(for: service) ?? []
  }

  package func mountedFiles(of service: ComposeService) -> [MountedFile] {
    mounted[service.name] ?? []
  }

  /// All that a service's program is told: variables, options, mounts and keys of mounted files.
  package func settings(of service: String) -> [Setting] { settings[service] ?? [] }

  package func connections(of service: ComposeService) -> [Connection] {
    connections[service.name] ?? []
  }

  package func accounts(of service: ComposeService) -> ServerAccounts? { accounts[service.name] }

  func observation(of service: String) -> ServiceObservation {
    observations[service] ?? ServiceObservation()
  }

  /// Whether a setting is in an env file of several services, not all of which need it.
  func isShared(_ setting: Setting) -> Bool { sharedFiles.contains(setting.origin.file) }

  // MARK: Who reaches whom

  /// The services that are configured to connect to a service.
  package func clients(of service: ComposeService) -> [ComposeService] {
    services.filter { client in
      client.name != service.name
        && connections(of: client).contains { service.hasHostName($0.endpoint.host) }
    }
  }

  /// The services that a service needs: by `depends_on`, or as a host in its settings.
  package func dependencies(of name: String) -> Set<String> {
    let written = byName[name]
    let container = engine.inspections.values.first { $0.service == name && !$0.isOneOff }
    // Compose notes `db:service_healthy:false,cache:service_started:false` on each container.
    let labelled = container?.labels["com.docker.compose.depends_on"]?.split(separator: ",")
      .map { String($0.prefix { $0 != ":" }) }
    let declared = written?.dependencies.map(\.service) ?? labelled ?? []
    return servers(of: name).union(declared).subtracting([name])
  }

  /// A service and all that it needs, directly or through others, the nearest first.
  package func reach(of service: String) -> [String] {
    reach(of: service, limit: 64, by: dependencies)
  }

  func reach(of service: String, limit: Int = .max, by needs: (String) -> Set<String>) -> [String] {
    var found = [service]
    var index = 0
    while index < min(found.count, limit) {
      found += needs(found[index]).subtracting(found).sorted()
      index += 1
    }
    return found
  }

  /// The services that the connections, variables and command of a client name as hosts.
  ///
  /// The values of its container count where it has one.
  package func servers(of client: String) -> Set<String> {
    let written = byName[client]
    let container = engine.inspections.values.first { $0.service == client && !$0.isOneOff }
    let variables =
      container?.assignments ?? written?.environment.map { (name: $0.name, value: $0.value) } ?? []
    let named =
      variables.flatMap { directory.services(inVariable: $0.name, value: $0.value) }
      + (container?.command ?? written?.command?.value ?? []).flatMap {
        directory.services(in: $0, acceptsBareNames: false)
      }
    return Set(named + (connections[client] ?? []).compactMap { server(of: $0)?.name })
  }

  /// The other service that a connection leads to.
  package func server(of connection: Connection) -> ComposeService? {
    let server = byName[connection.client].flatMap {
      service(called: connection.endpoint.host, by: $0)
    }
    return server?.name == connection.client ? nil : server
  }

  /// The service that a host name leads to: by service, container or host name, alias or link.
  package func service(called host: String, by client: ComposeService) -> ComposeService? {
    if let link = client.linkTarget(of: host) { return byName[link] }
    return byHost[host] ?? byHost[host.lowercased()]
  }

  /// Whether a host name may resolve outside the project: by `extra_hosts` or an external network.
  package func mayResolve(_ host: String, _ client: ComposeService) -> Bool {
    if host == "host.docker.internal", site.virtualMachine != nil { return true }
    let external = project.networks.filter(\.isExternal).map(\.name)
    return client.extraHosts.contains { $0.name == host } || client.externalLinks.contains(host)
      || client.networks.contains { external.contains($0.name) }
      || client.networkMode.map { $0.value != .bridge } ?? false
  }

  /// Whether two services can reach each other: a network in common, or one network namespace.
  package func canReach(_ one: ComposeService, _ other: ComposeService) -> Bool {
    guard one.networkMode == nil, other.networkMode == nil else { return true }
    return !Set(one.networks.map(\.name)).isDisjoint(with: other.networks.map(\.name))
  }

  /// Whether a service listens on the port that a connection asks for, or publishes it.
  func hasPort(of connection: Connection?, _ service: ComposeService) -> Bool {
    guard let port = connection?.requestedPort else { return false }
    return ports(of: service).contains(port)
      || service.ports.contains { $0.published?.contains(port) == true }
  }

  /// The ports on which a service is seen to listen, or else those that its files suggest.
  package func ports(of service: ComposeService) -> Set<Int> {
    let seen = observation(of: service.name)
    return seen.listeners.map { Set($0.map(\.port)) }
      ?? (listeningPorts(of: service)?.ports ?? []).union(seen.loggedListeners.map(\.port))
  }
}
