import Findings

/// Groups the troubled services into incidents by linking each to at most one other.
///
/// Every lookup goes through an index: a bundle may hold thousands of broken containers.
struct IncidentGrouping {
  /// Why a service belongs to the incident of another.
  struct Link {
    enum Role {
      /// It fails because the other service does.
      case blocked
      /// It is a working server that logs the errors of the other service, its client.
      case witness
      /// It has the same fault: it is a node of the same cluster, or was stopped with the other.
      case member
    }

    let target: String
    let role: Role
  }

  private(set) var links: [String: Link] = [:]
  /// The root of each troubled service.
  private(set) var roots: [String: String] = [:]
  private(set) var incidents: [Incident] = []

  /// The working server on which the members of an incident fail, by the incident's root.
  private var sharedServers: [String: String] = [:]
  private let services: [String: TroubledService]
  /// The services, the most likely root first.
  private let ordered: [TroubledService]

  init(_ troubled: [TroubledService]) {
    ordered = troubled.sorted { $0.name < $1.name }.sorted { $0.precedes($1) }
    services = Dictionary(troubled.map { ($0.name, $0) }) { first, _ in first }
    linkMembers()
    linkSameReasons(\.refusal)
    linkSameMessages()
    linkOutages()
    linkDependencies()
    linkServersOfFailingClients()
    linkRefusedLogins()
    linkUnmappedAddresses()
    linkRefusalsOfUnknownClients()
    linkSameReasons(\.sharedReason)
    linkClientsOfOneServer()
    for service in ordered { roots[service.name] = root(of: service.name) }
    incidents = ranked()
  }

  /// Whether a dependency, an address or a name in a message backs the link of a service.
  func isKnown(_ link: Link, of name: String) -> Bool {
    services[name].map { $0.dependencies.union($0.mentioned).contains(link.target) } ?? false
  }

  private func root(of name: String) -> String {
    var name = name
    while let link = links[name] { name = link.target }
    return name
  }

  /// Adds a link unless the service has one already or it would close a cycle.
  private mutating func link(
    _ service: TroubledService, to other: TroubledService, _ role: Link.Role
  ) {
    guard links[service.name] == nil, root(of: other.name) != service.name else { return }
    links[service.name] = Link(target: other.name, role: role)
  }

  /// The nodes of a cluster, and all stopped services, each follow the first of their group.
  private mutating func linkMembers() {
    var first: [String: TroubledService] = [:]
    for service in ordered {
      let isStopped = service.severity == .stopped && !service.isWaiting
      guard let group = service.cluster ?? (isStopped ? "" : nil) else { continue }
      if let leader = first[group] {
        link(service, to: leader, .member)
      } else {
        first[group] = service
      }
    }
  }

  /// Links the roots that began to fail for the same reason at the same time.
  private mutating func linkSameReasons(_ reason: (TroubledService) -> String?) {
    var first: [String: TroubledService] = [:]
    for service in ordered where links[service.name] == nil {
      guard let reason = reason(service) else { continue }
      let leader = first[reason, default: service]
      first[reason] = leader
      let apart = service.since.flatMap { leader.since?.seconds(since: $0) } ?? 0
      if abs(apart) <= HealthPolicy.minQuiet { link(service, to: leader, .member) }
    }
  }

  /// Links services whose messages share a phrase, as those of a client and its server do.
  ///
  /// PostgreSQL logs `relation "items" does not exist`, and its client
  /// `request failed: pq: relation "items" does not exist`.
  private mutating func linkSameMessages() {
    var first: [String: TroubledService] = [:]
    for service in ordered {
      let phrases = service.phrases.sorted()
      if let other = phrases.lazy.compactMap({ first[$0] }).first { pair(service, other) }
      for phrase in phrases where first[phrase] == nil { first[phrase] = service }
    }
  }

  /// Links two services that log the same failure; `other` is the likelier root.
  private mutating func pair(_ service: TroubledService, _ other: TroubledService) {
    let (needs, isNeeded) = (
      service.dependencies.contains(other.name), other.dependencies.contains(service.name)
    )
    let (text, otherText) = (service.symptom?.text ?? "", other.symptom?.text ?? "")
    // Two programs may each crash on a missing file for unrelated reasons.
    guard service.isUp || other.isUp || text == otherText else { return }
    // Servers behind one proxy refuse the same requests, each in a line of its own.
    let isSame = text == otherText || service.symptom?.kind == .refusedRequests
    if needs && isNeeded || isSame && needs == isNeeded {
      return link(service, to: other, .member)
    }
    // Without a known dependency, the client is the one that wraps the other's message.
    let isClient = needs || !isNeeded && other.isUp && text.count > otherText.count
    let (client, server) = isClient ? (service, other) : (other, service)
    // A refused login is repaired where the password is given, and anything else at the server.
    let isLogin = [client, server].contains { $0.symptom?.failureClass == .wrongCredentials }
    if isLogin, server.isUp {
      link(server, to: client, .witness)
    } else {
      link(client, to: server, .blocked)
    }
  }

  /// Links the services of an open outage to its root, unless they or their servers are down.
  private mutating func linkOutages() {
    for service in ordered where service.isUp {
      guard let root = service.outageRoot.flatMap({ services[$0] }),
        service.dependencies.allSatisfy({ $0 == root.name || services[$0]?.isUp != false }),
        // A server that turns a client away is only a witness, as the later links find.
        root.symptom?.isAboutClient != true
      else { continue }
      link(service, to: root, .blocked)
    }
  }

  /// Links each service to a troubled one that it depends on or names in its errors.
  ///
  /// `Could not connect to Redis at queue:6379` follows the crash of `queue`.
  private mutating func linkDependencies() {
    for service in ordered.reversed() where service.severity != .stopped || service.isWaiting {
      let others = service.dependencies.union(service.mentioned).sorted().compactMap {
        services[$0]
      }
      .sorted { $0.precedes($1) }
      // The service that the messages name goes before those that only the settings name.
      for other in others.filter({ service.named.contains($0.name) }) + others {
        let failureClass = service.symptom?.failureClass
        if other.dependencies.contains(service.name), other.precedes(service) {
          link(service, to: other, service.mayBeBlocked ? .blocked : .member)
        } else if failureClass?.isAboutPeer == false, failureClass == other.symptom?.failureClass {
          pair(service, other)
        } else if explains(other, service) {
          link(service, to: other, .blocked)
        }
      }
    }
  }

  /// Whether the trouble of a dependency accounts for that of a service.
  private func explains(_ dependency: TroubledService, _ service: TroubledService) -> Bool {
    guard links[dependency.name]?.role != .witness else { return false }
    if service.mayBeBlocked, dependency.symptom?.beganWithOutage == true { return true }
    let isAsSevere = dependency.severity >= min(service.severity, .failing)
    let lead = service.since.flatMap { dependency.since?.seconds(since: $0) } ?? 0
    // An exception that names no peer follows only from one that was down before it.
    let mayFollow =
      !service.hasOwnError(besides: dependency.name)
      || !dependency.isUp && lead <= HealthPolicy.repairDelay
    if service.mayBeBlocked, mayFollow { return isAsSevere || !dependency.mayBeBlocked }
    // A running client rephrases its server's errors, so only the common onset links them.
    guard service.isUp, dependency.isUp, isAsSevere, let onset = service.since,
      let otherOnset = dependency.since
    else { return false }
    return abs(onset.seconds(since: otherOnset)) <= HealthPolicy.minQuiet
  }

  /// Links a server to its failing client when it logs `Aborted connection` or `Access denied`.
  private mutating func linkServersOfFailingClients() {
    for client in ordered {
      for server in client.dependencies.sorted().compactMap({ services[$0] }) where server.isUp {
        guard let symptom = server.symptom, symptom.isAboutClient || symptom.isRoutine else {
          continue
        }
        link(server, to: client, .witness)
      }
    }
  }

  /// Links a server that refuses logins to its client, where no dependency is known.
  ///
  /// The client logs a refused login too, or fails requests and started just before the refusals.
  private mutating func linkRefusedLogins() {
    let open = ordered.filter { links[$0.name] == nil && !$0.isInspected }
    let logins = open.filter { $0.symptom?.failureClass == .wrongCredentials }
    let servers = logins.filter {
      $0.isUp && $0.ready != nil && $0.dependencies.isEmpty && $0.symptom?.isException == false
    }
    guard servers.count == 1, let server = servers.first else { return }
    let justStarted = open.filter { client in
      guard client.symptom?.kind == .failedRequests,
        let delay = client.ready.flatMap({ server.symptom?.first.seconds(since: $0) })
      else { return false }
      return (0...HealthPolicy.minQuiet).contains(delay)
    }
    let client =
      logins.first { $0.name != server.name } ?? (justStarted.count == 1 ? justStarted.first : nil)
    if let client { link(server, to: client, .witness) }
  }

  /// Links connection errors to the most likely root if their address maps to no service.
  ///
  /// In logs alone, `dial tcp 172.25.0.3:8000: connect: connection refused` is such an error.
  private mutating func linkUnmappedAddresses() {
    let open = ordered.filter { links[$0.name] == nil }
    let witnessed = links.values.filter { $0.role == .witness }.map(\.target).min()
    let likeliest: TroubledService? =
      open.first { !$0.mayBeBlocked } ?? open.first { !$0.lacksPeer }
      ?? witnessed.flatMap { services[$0] }
    // The engine forgets the address of a container that has ended.
    let ended = open.first { $0.isInspected && $0.severity == .crashed }
    let needed = Set(ordered.flatMap(\.dependencies))
    for service in ordered where service.lacksPeer {
      let isRefused = service.isUp && service.symptom?.failureClass == .connectionRefused
      guard let root = likeliest ?? (isRefused ? ended : nil) else { continue }
      // A server without dependencies logs such errors about its clients.
      let isServer = service.isInspected && service.isUp && needed.contains(service.name)
      // The loopback of a known container leads to no other service. A Host header is no target.
      let text = service.symptom?.text.split(separator: #", host: ""#).first ?? ""
      let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "." }
      if service.isInspected, words.contains("localhost") || words.contains("127.0.0.1") {
        continue
      }
      if service.dependencies.isEmpty || service.isStartRefusedByPeer, !isServer {
        link(service, to: root, .blocked)
      }
    }
  }

  /// Joins the clients whose errors are all about one server that shows no trouble itself.
  private mutating func linkClientsOfOneServer() {
    var clients: [String: [TroubledService]] = [:]
    for client in ordered where links[client.name].map({ $0.role == .member }) ?? true {
      let servers = client.blamedServers.filter { services[$0] == nil }
      if servers.count == 1, let server = servers.first {
        clients[server, default: []].append(client)
      }
    }
    for (server, group) in clients.sorted(by: { $0.key < $1.key }) where group.count > 1 {
      for client in group.dropFirst() { link(client, to: group[0], .member) }
      sharedServers[root(of: group[0].name)] = server
    }
  }

  /// Links a server to the client that began to fail when the server's 4xx responses began.
  private mutating func linkRefusalsOfUnknownClients() {
    let needed = Set(links.values.map(\.target))
    let roots = ordered.filter { links[$0.name] == nil && $0.isUp }
    guard let client = roots.first(where: { $0.symptom?.kind == .line }), let onset = client.since
    else { return }
    for server in roots where server.symptom?.kind == .refusedRequests {
      let apart = server.since.map { abs($0.seconds(since: onset)) } ?? .infinity
      if apart <= HealthPolicy.sameEvent, !needed.contains(server.name) {
        link(server, to: client, .witness)
      }
    }
  }

  /// The incidents in order: by harm, then by reach, severity and recency.
  private func ranked() -> [Incident] {
    let groups = Dictionary(grouping: ordered) { roots[$0.name] ?? $0.name }
    return ordered.filter { links[$0.name] == nil }.map { root in
      let group = groups[root.name] ?? []
      let affected = group.filter { $0.name != root.name && links[$0.name]?.role != .witness }
      var incident = Incident(
        root: root.name, affected: affected.map(\.name).sorted(), since: root.since)
      incident.server = sharedServers[root.name]
      // A service that was stopped and blocks nothing may have been stopped on purpose.
      let severity: TroubledService.Severity =
        root.severity == .stopped && affected.isEmpty ? .suspect : root.severity
      let harms = [root.harm] + affected.map { min($0.harm, .failsRequests) }
      // A service that others cannot use is as good as dead.
      let isOutage = severity == .stopped || root.harm == .failsRequests && !affected.isEmpty
      let harm = isOutage ? .dead : harms.max() ?? root.harm
      let onset = root.since?.nanoseconds ?? .min
      // Of two doubtful errors, an exception more likely ended a program than a server's remark did.
      let isDoubtfulButRaised = harm == .doubtful && root.symptom?.isException == true
      return (
        incident: incident,
        rank: (harm, affected.isEmpty ? 0 : 1, severity, isDoubtfulButRaised ? 1 : 0, onset)
      )
    }.sorted { $0.rank > $1.rank }.map(\.incident)
  }
}
