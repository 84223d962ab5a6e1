import Findings
import Health

/// The links by what the troubled services say and need.
extension TroubleLinks {
  /// Links the roots that have something in common, and began to fail within some seconds.
  mutating func linkMembers(by key: (TroubledService) -> String?, within seconds: Double) {
    var first: [String: TroubledService] = [:]
    for service in roots {
      guard let key = key(service) else { continue }
      let leader = first[key, default: service]
      first[key] = leader
      let apart = service.since.flatMap { leader.since?.seconds(since: $0) } ?? 0
      if abs(apart) <= seconds { link(service, to: leader, .member) }
    }
  }

  /// A database lacks a table since its client has not created it; of several, none is singled out.
  mutating func linkMissingTables() {
    for server in ordered where server.isUp {
      guard let symptom = server.symptom, symptom.isMissingTable,
        MissingRelation(symptom.text) != nil
      else { continue }
      let clients = ordered.filter { client in client.dependencies.contains(server.name) }
      guard clients.count == 1, let client = clients.first else { continue }
      let onlyFailsWork = client.isUp && client.symptom?.kind != .line
      if onlyFailsWork || client.symptom?.isMissingTable == true {
        link(server, to: client, .witness)
      }
    }
  }

  mutating func linkSameMessages() {
    var first: [UInt64: Int] = [:]
    for (index, service) in ordered.enumerated() {
      let phrases = service.symptom?.phrases ?? []
      if let other = phrases.compactMap({ first[$0] }).min() { pair(service, ordered[other]) }
      for phrase in phrases where first[phrase] == nil { first[phrase] = index }
    }
  }

  /// Links two services that log the same failure; `other` is the likelier root.
  private mutating func pair(_ service: TroubledService, _ other: TroubledService) {
    let needs = service.dependencies.contains(other.name)
    let isNeeded = other.dependencies.contains(service.name)
    let error = ErrorIdentity(message: service.symptom?.text ?? "")
    let otherError = ErrorIdentity(message: other.symptom?.text ?? "")
    // Two programs may each crash on a missing file for unrelated reasons.
    guard service.isUp || other.isUp || error == otherError else { return }
    // Servers behind one proxy refuse the same requests, each in a line of its own.
    let isSame = error == otherError || service.symptom?.kind == .refusedRequests
    if needs && isNeeded || isSame && needs == isNeeded {
      return link(service, to: other, .member)
    }
    // Without a known dependency, the client is the one that wraps the other's message.
    let isClient = needs || !isNeeded && other.isUp && error.isLonger(than: otherError)
    let (client, server) = isClient ? (service, other) : (other, service)
    // A refused login is repaired where the password is given, and anything else at the server.
    let isLogin = [client, server].contains { $0.symptom?.failureClass == .wrongCredentials }
    // An application that raises over a missing table or column lacks its own migration.
    let lacksTable =
      client.symptom?.isException == true
      && [client, server].allSatisfy { side in side.symptom?.isMissingTable == true }
    if server.isUp, isLogin || lacksTable {
      link(server, to: client, .witness)
    } else {
      link(client, to: server, .blocked, isKnown: client.dependencies.contains(server.name))
    }
  }

  /// Links each service to a troubled one that it depends on or names in its errors.
  mutating func linkDependencies() {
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
    // A server that refuses requests works, and the error of its client says why.
    if dependency.isUp, dependency.symptom?.kind == .refusedRequests, service.logsOwnError {
      return false
    }
    if service.mayBeBlocked, dependency.leadsOutage || dependency.blocksClients { return true }
    let isAsSevere = dependency.severity >= min(service.severity, .failing)
    let lead = service.since.flatMap { dependency.since?.seconds(since: $0) } ?? 0
    // A crash may be preceded by a time of trouble, but a stop is not.
    let maxLead = dependency.severity == .stopped ? OutagePolicy.lead : HealthPolicy.repairDelay
    // An exception that names no peer follows only from one that was down before it.
    let mayFollow =
      !service.hasOwnError(besides: dependency.name)
      || !dependency.isUp && lead <= maxLead
    if service.mayBeBlocked, mayFollow { return isAsSevere || !dependency.mayBeBlocked }
    // A running client rephrases its server's errors, so only the common onset links them.
    guard service.isUp, dependency.isUp, isAsSevere, let onset = service.since,
      let otherOnset = dependency.since
    else { return false }
    return abs(onset.seconds(since: otherOnset)) <= OutagePolicy.lag
  }

  mutating func linkServersOfFailingClients() {
    for client in ordered {
      for server in client.dependencies.sorted().compactMap({ services[$0] }) where server.isUp {
        guard let symptom = server.symptom else { continue }
        let refusesClient = symptom.kind == .refusedRequests && client.logsOwnError
        let isEveryday = symptom.isRoutine || server.hasOnlyLostConnection
        guard symptom.isAboutClient || isEveryday || refusesClient else { continue }
        link(server, to: client, .witness)
      }
    }
  }

  /// The client logs a refused login too, or fails requests and started just before the refusals.
  mutating func linkRefusedLogins() {
    let open = roots.filter { !$0.isInspected }
    let logins = open.filter { $0.symptom?.failureClass == .wrongCredentials }
    let servers = logins.filter {
      $0.isUp && $0.ready != nil && $0.dependencies.isEmpty && $0.symptom?.isException == false
    }
    guard servers.count == 1, let server = servers.first else { return }
    let justStarted = open.filter { client in
      guard client.symptom?.kind == .failedRequests,
        let delay = client.ready.flatMap({ server.symptom?.first.seconds(since: $0) })
      else { return false }
      return (0...OutagePolicy.lag).contains(delay)
    }
    let client =
      logins.first { $0.name != server.name } ?? (justStarted.count == 1 ? justStarted.first : nil)
    if let client { link(server, to: client, .witness) }
  }

  /// An unknown address is that of the only service that has ended, or logs an error for each attempt.
  mutating func linkUnmappedAddresses() {
    let (open, needed) = (roots, Set(ordered.flatMap(\.dependencies)))
    for service in ordered where service.lacksPeer && service.dependencies.isEmpty {
      let peers = open.filter { other in other.hasEnded || other.answersEachError(of: service) }
      // The loopback of a known container leads to no other service. A Host header is no target.
      let text = service.symptom?.text.split(separator: #", host: ""#).first ?? ""
      let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "." }
      let isLocal = words.contains("localhost") || words.contains("127.0.0.1")
      // A server without dependencies logs such errors about its clients.
      if service.isInspected, isLocal || needed.contains(service.name) { continue }
      if peers.count == 1 { link(service, to: peers[0], .blocked) }
    }
  }

  mutating func linkClientsOfOneServer() {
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
}

extension Symptom {
  var isMissingTable: Bool {
    guard failureClass == .databaseNotPrepared, !text.contains("/docker-entrypoint-initdb.d/")
    else { return false }
    return (text.contains("relation \"") || text.contains("column "))
      && text.contains("does not exist")
  }
}
