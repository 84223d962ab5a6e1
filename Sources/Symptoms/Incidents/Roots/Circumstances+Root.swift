import Findings
import Health

/// The service in which a period begins, and what shows that.
struct Root {
  let service: Service
  let basis: Incident.Basis
  var sign: Outage.RootSign?
}

extension Circumstances {
  /// The first of these that holds.
  var root: Root {
    node ?? down ?? cutOff ?? waitedFor ?? pointedTo(by: reasons.first(where: isFrequent))
      ?? changed ?? named ?? pointedTo(by: reasons.first) ?? lastReached
  }

  /// The new lines that are about more than a connection.
  var reasons: [NewLine] {
    // A proxy's own errors do not explain the requests that a service behind it has failed.
    let isPassedOn = front.isProxy && period.services.count > 1
    return lines.filter { line in
      !line.isAboutConnection && !line.isAside && !(isPassedOn && line.service === front)
    }
  }

  /// The services that an error is about, the innermost first.
  private func servers(of line: NewLine) -> [Service] {
    let isMissed = line.symptom.isAboutPeer || line.symptom.failureClass == .tls
    let isNewClient = line.service.runs.starts.contains { start in
      Span(period.span.first - OutagePolicy.lead, period.span.first).contains(start)
    }
    // A client that fails since its own start may have a wrong address, so the server must show a fault.
    let needsFault = isMissed && isNewClient && !line.service.isProxy
    return suspects.filter { service in
      // A name may be an ordinary word, so it counts only if that service was repaired.
      let isNamed =
        line.symptom.peers.contains(service.name)
        || line.symptom.mentions.contains(service.name) && hasStartedAtEnd(service)
      return isNamed && service !== front && service !== line.service
        && (!needsFault || !lines(of: service).isEmpty || hasStartedAtEnd(service))
    }
  }

  /// The nodes of a cluster log errors about each other, so their lines show little but damage.
  ///
  /// The root is a damaged node, or the one that the others missed.
  private var node: Root? {
    guard !period.countsRequests, let cluster = front.timeline.cluster else { return nil }
    func isDamaged(_ node: Service) -> Bool {
      lines(of: node).contains { line in
        guard line.symptom.isSeries, let known = line.symptom.failureClass else { return false }
        return known.persistence != .attempt && known != .clusterMembership
      }
    }
    if isDamaged(front) { return Root(service: front, basis: .logged) }
    let peers = suspects.filter { service in
      service !== front && service.timeline.cluster == cluster
    }
    let started = restarted.filter { service in peers.contains { peer in peer === service } }
    let isolated = (peers + [front]).filter { node in
      lines(of: node).contains { line in
        WorkSign.noNetwork.isIn(line.symptom.text)
      }
    }
    if isolated.count == 1, started.isEmpty { return Root(service: isolated[0], basis: .named) }
    let named = peers.filter { peer in lines.contains { $0.symptom.mentions.contains(peer.name) } }
    let missed = [started.filter { peer in named.contains { $0 === peer } }, started, named]
    if let one = missed.first(where: { !$0.isEmpty }), one.count == 1 {
      return Root(service: one[0], basis: .named)
    }
    if let damaged = peers.first(where: isDamaged) { return Root(service: damaged, basis: .logged) }
    return down ?? started.first.map { peer in Root(service: peer, basis: .named) }
      ?? Root(service: front, basis: .unknown)
  }

  /// A service that ended as the period began, and not because of an error about another.
  private var down: Root? {
    for service in suspects {
      guard let stop = stop(of: service) else { continue }
      let own = lines(of: service)
      if stop.kind == .crash, own.contains(where: { line in !servers(of: line).isEmpty }) {
        continue
      }
      // One that has logged the refusals itself was running.
      if period.consistsOfRefusals, suffers(service) { continue }
      // That a program crashed says less than the exception of each start.
      if own.contains(where: { line in
        line.symptom.isException && line.symptom.isSeries && line.lasts
      }) {
        return Root(service: service, basis: .logged)
      }
      let sign: Outage.RootSign? = stop.kind == .pause ? .paused : stop.status.map { .exited($0) }
      return Root(service: service, basis: .ended, sign: sign)
    }
    return nil
  }

  /// A service that neither got requests nor reached its own servers.
  private var cutOff: Root? {
    suspects.first { service in
      lines(of: service).contains { line in WorkSign.unreachable.isIn(line.symptom.text) }
        && hasFallenSilent(service) && !wasChanged(service)
    }.map { service in Root(service: service, basis: .waited, sign: .cutOff) }
  }

  /// The innermost service that logs a long wait, or whose own work is slow.
  private var waitedFor: Root? {
    guard period.keepsClientsWaiting, !lines.contains(where: { !servers(of: $0).isEmpty }) else {
      return nil
    }
    let waiting = suspects.filter { service in
      service !== front && (waits.contains { $0.service == service.name } || suffers(service))
    }
    return waiting.first.map { service in Root(service: service, basis: .waited) }
  }

  /// The writer of an error, or the store whose answer it is.
  private func pointedTo(by error: NewLine?) -> Root? {
    guard let error else { return nil }
    if let client = turnedAway(by: error) {
      let basis: Incident.Basis = suffers(client) ? .failedRequests : .restarted
      return Root(service: client, basis: lines(of: client).isEmpty ? basis : .logged)
    }
    guard let server = servers(of: error).first else {
      return Root(service: error.service, basis: .logged)
    }
    return Root(service: server, basis: .named)
  }

  /// A refused login is repaired in the client, and so is a table that only its own migration creates.
  private func turnedAway(by error: NewLine) -> Service? {
    guard let known = error.symptom.failureClass, known.isAboutClient else { return nil }
    let ofClients = lines.filter { line in !line.blamesClient && line.symptom.failureClass == known
    }
    // A client that logs nothing of it, or whose log is gone, shows by its settings or its restart.
    let callers = suspects.filter { service in
      !service.isProxy && !service.timeline.isStore && service !== error.service
        && (service.dependencies.contains(error.name) || restarted.contains { $0 === service })
    }
    let clients = ofClients.isEmpty ? callers : ofClients.map(\.service)
    guard let client = clients.first, clients.allSatisfy({ other in other === client }) else {
      return nil
    }
    let lacksTable = ofClients.contains { line in
      known == .databaseNotPrepared && (line.symptom.isException || line.symptom.isMissingTable)
    }
    let isRedeployed = ofClients.isEmpty && restarted.contains { service in service === client }
    return known == .wrongCredentials || lacksTable || wasChanged(client) || isRedeployed
      ? client : nil
  }

  /// A service that was started or reloaded as the period began.
  private var changed: Root? {
    suspects.first { service in
      wasChanged(service)
        && (service.timeline.isStore || service.timeline.acceptsRequests
          || !lines(of: service).isEmpty)
    }.map { service in
      if lines(of: service).contains(where: isFrequent) {
        return Root(service: service, basis: .logged)
      }
      if period.keepsClientsWaiting { return Root(service: service, basis: .waited) }
      if suffers(service) || period.consistsOfRefusals {
        return Root(service: service, basis: .failedRequests)
      }
      return Root(service: service, basis: .restarted, sign: .changed)
    }
  }

  /// The innermost service that an error about a connection names.
  private var named: Root? {
    // A server that answers with errors has not been missed by its proxy.
    let naming = lines.filter { line in
      let isMissed = isUnanswered || !line.service.isProxy || !period.countsRequests
      return line.isAboutConnection
        && servers(of: line).contains { isMissed || $0.timeline.isStore }
    }
    let frequent = naming.filter(isFrequent)
    // The last attempt of a service that has fallen silent says little about its servers.
    let others = naming.filter { line in !hasFallenSilent(line.service) }
    let names = (frequent.isEmpty ? others : frequent).flatMap(servers(of:)).map(\.name)
    return suspects.first { service in names.contains(service.name) }.map { server in
      // It answered, and its own log has those answers.
      guard suffers(server) else { return Root(service: server, basis: .named) }
      return failing(server)
    }
  }

  private func failing(_ service: Service) -> Root {
    if period.keepsClientsWaiting { return Root(service: service, basis: .waited) }
    let hasError = !service.isProxy && lines(of: service).contains(where: \.symptom.isSeries)
    return Root(service: service, basis: hasError ? .logged : .failedRequests)
  }

  /// The last service that the attempts reached; nothing points further.
  private var lastReached: Root {
    let behind = suspects.filter { service in service !== front }
    for service in behind {
      // The connections that a store loses are those of its clients, and a request that is answered has not failed.
      let mayFail =
        !service.isProxy && !service.timeline.isStore
        && (!service.logsRequests || hasFallenSilent(service))
      let hasError = mayFail && lines(of: service).contains(where: isFrequent)
      if suffers(service) || hasError { return failing(service) }
      if hasStartedAtEnd(service) { return Root(service: service, basis: .restarted) }
    }
    let outermost = behind.filter(hasFallenSilent).filter(takesFailingRequests).min { left, right in
      (depth(of: left), right.activity.requests) < (depth(of: right), left.activity.requests)
    }
    if isUnanswered, let silent = outermost {
      return Root(service: silent, basis: .waited, sign: .silent)
    }
    if period.consistsOfRefusals || period.keepsClientsWaiting && !front.isProxy {
      return failing(front)
    }
    guard front.isProxy else {
      return lines(of: front).contains(where: isFrequent)
        ? failing(front) : Root(service: front, basis: .unknown)
    }
    guard let server = onlyServer, followsSuccess || period.keepsClientsWaiting else {
      return Root(service: front, basis: period.keepsClientsWaiting ? .waited : .unknown)
    }
    let isMissed = isUnanswered && !period.keepsClientsWaiting
    return isMissed ? Root(service: server, basis: .waited, sign: .silent) : failing(server)
  }

  /// The server to which a proxy passes its requests, unless that one's own log lacks the failures.
  private var onlyServer: Service? {
    let servers = suspects.filter { service in
      guard service !== front, !service.timeline.isStore,
        front.dependencies.isEmpty || front.dependencies.contains(service.name)
      else { return false }
      guard !service.logsRequests else {
        return period.keepsClientsWaiting && front.timeline.passesRequests(to: service.timeline)
      }
      return service.runs.starts.contains { start in start < period.span.first }
        && service.timeline.acceptsRequests
    }
    let speakingHTTP = servers.filter { service in
      service.logsRequests
        || service.activity.kinds.contains { kind in
          kind.role == .ready && kind.text.contains("http")
        }
    }
    return [speakingHTTP, servers].first { candidates in candidates.count == 1 }?.first
  }
}
