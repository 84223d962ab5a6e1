import Basics
import Findings

/// The rows of `RootTable` that ask what began with a period.
extension OutageOnset {
  /// The front and all that it needs, the nearest first; nil where its connections are unknown.
  private var reach: [String]? {
    var found = [outage.front]
    var next = 0
    while next < found.count, found.count < OutagePolicy.maxServices {
      let servers = service(found[next])?.dependencies ?? []
      found += servers.subtracting(found).sorted()
      next += 1
    }
    return found.count > 1 ? found : nil
  }

  /// Whether a connection leads from the front to a service: by its settings, requests or errors.
  func mayCause(_ name: String, isMeant: Bool = false) -> Bool {
    if let reach { return reach.contains(name) || failsForClient(name, among: reach) }
    guard name != outage.front, let activity = service(name)?.activity else { return true }
    let urls = ["://\(outage.front)/", "://\(outage.front):"]
    let failing = activity.routes.filter { $0.failures.count > 0 }
    let isClient = failing.contains { route in urls.contains { route.text.contains($0) } }
    guard !isClient else { return false }
    return service(outage.front)?.isProxy == true || outage.services.contains(name)
      || activity.failures.kept.contains(where: isSeriesWithin)
      || lines.contains { line in line.symptom.peers.contains(name) }
      || !worksMeanwhile(activity) && (isMeant || errorPoints(to: name))
  }

  /// Whether a client's errors name a server that no setting does, and that server keeps logging errors too.
  private func failsForClient(_ name: String, among clients: [String]) -> Bool {
    lines.contains { line in clients.contains(line.name) && line.symptom.peers.contains(name) }
      && lines.contains { line in line.name == name && line.symptom.isSeries && !line.isAside }
  }

  /// Whether an error has its name or its words, or is about a server without naming one.
  private func errorPoints(to name: String) -> Bool {
    if outage.keepsClientsWaiting || name == serverAtOnset { return true }
    let phrases = Set(lines.filter { line in line.name == name }.flatMap(\.symptom.phrases))
    if lines.contains(where: { line in line.name == name && isRepeatedByClient(line) }) {
      return true
    }
    let errors = lines.filter { line in line.name != name }.map(\.symptom)
    return service(outage.front)?.activity.hasGatewayErrors(in: outage) == true
      || errors.contains { error in
        error.mentions.contains(name) || !phrases.isDisjoint(with: error.phrases)
          || error.peers.isEmpty && (error.isAboutPeer || error.isAboutClient)
      }
  }

  /// Whether a service without requests logs an error as often as one with requests passes it on.
  private func isRepeatedByClient(_ line: Line) -> Bool {
    guard line.symptom.isSeries, line.service.activity.requests == 0, !line.symptom.isException
    else { return false }
    return lines.contains { other in
      outage.services.contains(other.name) && other.name != line.name
        && abs(other.symptom.count - line.symptom.count) < HealthPolicy.minRepeats
        && other.identity.hasInnermostMessage(of: line.identity)
    }
  }

  private func worksMeanwhile(_ activity: Activity) -> Bool {
    activity.intervals.all.contains { interval in
      interval.counts.requests > 0
        && outage.overlaps(activity.intervals.start(of: interval), nil, within: -OutagePolicy.lag)
    }
  }

  func isBehindFront(_ name: String) -> Bool { name != outage.front && mayCause(name) }

  /// The first of those services behind the front that needs none of the others.
  func innermost(of names: [String]) -> String? {
    let behind = names.filter(isBehindFront)
    return behind.first { service($0)?.dependencies.isDisjoint(with: behind) == true }
  }

  private func isSeriesWithin(_ burst: Burst) -> Bool {
    burst.count >= HealthPolicy.minRepeats && belongsToThisFault(burst)
      && outage.overlaps(burst.first.time, burst.last.time, within: 0)
  }

  /// A program that ends because its own server is gone is no root.
  var endedServer: String? {
    // One that has logged the refusals itself was running.
    let refusing: Set<String> = outage.consistsOfRefusals ? outage.services : []
    return ended.first { service in
      mayCause(service.name) && !refusing.contains(service.name)
        && !lines.contains { $0.name == service.name && !$0.symptom.peers.isEmpty }
    }?.name
  }

  /// The node of a cluster that its peers missed: the only one to restart, or the silent one that they name.
  var absentNode: String? {
    guard !outage.countsRequests, let cluster = service(outage.front)?.cluster else { return nil }
    let hasOwnFault = lines.contains { line in
      guard line.name == outage.front, line.symptom.isSeries, let known = line.symptom.failureClass
      else { return false }
      return known.persistence != .attempt && known != .clusterMembership
    }
    guard !hasOwnFault else { return nil }
    let nodes = Set(services.filter { service in service.cluster == cluster }.map(\.name))
    let restarted = nodes.intersection(outage.restarted + ended.map(\.name))
    let named = nodes.intersection(lines.flatMap(\.symptom.mentions))
    let candidates = restarted.isEmpty ? named.subtracting(lines.map(\.name)) : restarted
    let peers = candidates.subtracting([outage.front])
    return peers.count == 1 ? peers.first : nil
  }

  /// The new line of the only server that spoke up at the very moment of its client's first error.
  ///
  /// Such a line needs no level. It counts if it repeats while the client reports server errors, or if
  /// it warns of the subject of the client's error.
  func serverLine(among all: [Outage]) -> Line? {
    guard outage.countsRequests, let error = deepestOwnError, !error.isFromServer,
      error.symptom.peers.isEmpty, !deployed.contains(error.name)
    else { return nil }
    let needed = error.service.dependencies
    let new = newKinds(among: all) { server, _ in
      ![error.name, outage.front].contains(server.name) && mayCause(server.name, isMeant: true)
        && !server.isProxy && (needed.isEmpty || needed.contains(server.name))
    }
    let isRelayed = WorkSign.upstreamError.isIn(error.symptom.text)
    let subject = TaskLines.subject(of: error.symptom.text)
    let found = new.filter { _, kind, burst in
      let lead = outage.failures.first.seconds(since: burst.first) ?? .infinity
      guard abs(lead) <= HealthPolicy.sameEvent, followsSuccess else { return false }
      if isRelayed { return burst.count >= HealthPolicy.minRepeats }
      return kind.role == .warning
        && subject.intersection(TaskLines.subject(of: kind.text)).count > 1
    }
    guard Set(found.map(\.service.name)).count == 1, let (server, kind, burst) = found.first else {
      return nil
    }
    let evidence = server.line(kind, at: burst.first).evidence
    return Line(
      service: server, symptom: Symptom(.line, evidence.text, in: burst), evidence: evidence)
  }

  /// The server whose own log has the failed requests that its client reports.
  var failingUpstream: String? {
    guard let error = deepestOwnError, WorkSign.upstreamError.isIn(error.symptom.text) else {
      return nil
    }
    let failing = services.filter { server in
      server.name != error.name && !server.isProxy && !server.dependencies.contains(error.name)
        && server.activity.failures.kept.contains(where: isSeriesWithin)
    }
    // Where connections are unknown, a caller is known by having the same routes.
    let servers = failing.filter { server in
      error.service.dependencies.contains(server.name) || !server.passesRequests(to: error.service)
    }
    return innermost(of: servers.map(\.name))
  }

  func raisingExceptions(_ name: String) -> String? {
    lines.first { $0.name == name && $0.symptom.isException && $0.symptom.isSeries }?.name
  }

  func namedPeer(by isWitness: (Line) -> Bool) -> String? {
    let naming = lines.filter { isWitness($0) && $0.symptom.failureClass?.isAboutClient != true }
    // A client that fails since its own start may have a wrong address, so the peer must show a fault.
    let troubled = Set(lines.map(\.name) + ended.map(\.name) + outage.restarted)
    let named = naming.flatMap { line in
      let hasWorked = !deployed.contains(line.name)
      return line.symptom.peers.filter { hasWorked || troubled.contains($0) }
    }.filter(isBehindFront)
    // A service that names another in turn passes the failure on, and one that refuses a login works.
    return named.first { name in
      let own = lines.first { $0.name == name }
      return !(own?.blamesClient == true && own?.symptom.failureClass == .wrongCredentials)
        && !naming.contains { $0.name == name && !$0.symptom.peers.isEmpty }
    }
  }

  /// The server that a proxy cannot reach, while another service fails on a server that it does not name.
  var serverMissedByProxyAndClient: String? {
    guard let server = namedPeer(by: \.service.isProxy), !outage.services.contains(server) else {
      return nil
    }
    let isMissed = lines.contains { line in
      let needed = line.service.dependencies
      return !line.service.isProxy && line.name != server && line.symptom.isAboutPeer
        && line.symptom.isSeries && (needed.isEmpty || needed.contains(server))
    }
    return isMissed ? server : nil
  }

  /// The service behind the front that fails the same requests, with errors about a server of its own.
  var serverWithUnnamedPeer: String? {
    let failing = lines.filter { line in
      !line.service.isProxy && line.symptom.isSeries && line.symptom.isAboutPeer
        && outage.services.contains(line.name)
    }
    return innermost(of: failing.map(\.name))
  }

  var innermostWaiting: String? {
    guard outage.keepsClientsWaiting else { return nil }
    // Where connections are unknown, a server's work is a part of its caller's, and so is shorter.
    let slowed = outage.slowWork.map(\.service).distinct().reversed()
    let logging = waits.map(\.service).filter { !slowed.contains($0) }
    return innermost(of: logging + slowed + outage.services.sorted())
  }

  /// The replica that fails, waits or is silent, if all others work.
  func onlyReplica(of root: String) -> String? {
    let replicas = service(root)?.replicas ?? [:]
    let faulty = replicas.filter { _, activity in
      let slow = activity.routes.filter { outage.slowWork.map(\.route).contains($0.text) }
        .compactMap(\.timing?.longWork.first?.bursts)
      let errors = activity.kinds.filter { $0.role == .error }.map(\.bursts)
      return ([activity.failures] + slow + errors).flatMap(\.kept).contains(where: isSeriesWithin)
        || activity.requests > 0 && !worksMeanwhile(activity)
    }
    return faulty.count == 1 ? faulty.first?.key : nil
  }

  var deepestOwnError: Line? {
    // A proxy's own errors do not explain the requests that a service behind it has failed.
    let isPassedOn = failingBehindFront != nil
    let own = lines.filter { line in
      if isPassedOn, line.service.isProxy, line.name == outage.front { return false }
      return !line.passesOn && !line.blamesClient && !line.isAside && mayCause(line.name)
    }
    let needed = Set(own.flatMap(\.service.dependencies))
    func depth(_ line: Line) -> (Int, Int) {
      (needed.contains(line.name) ? 1 : 0, line.isFromServer || isRepeatedByClient(line) ? 1 : 0)
    }
    return own.max { depth($0) < depth($1) }
  }

  /// The line of another service that best explains why the front's work fails, while both go on.
  var leadingLine: Line? {
    guard outage.status == .ongoing, !outage.keepsClientsWaiting,
      let line = deepestOwnError ?? lines.first(where: { isBehindFront($0.name) })
    else { return nil }
    let silence = Moment(outage.failures.last).seconds(since: line.symptom.last) ?? 0
    return line.name != outage.front && line.symptom.isSeries && silence <= OutagePolicy.lead
      ? line : nil
  }

  var failingBehindFront: String? {
    guard let front = service(outage.front) else { return nil }
    let failing = services.filter { server in
      guard server.activity.failures.kept.contains(where: isSeriesWithin) else { return false }
      // A client that logs its requests is in front of the proxy, not behind it.
      return front.isProxy || reach != nil || explainsFailures(of: front, server)
    }
    return innermost(of: failing.map(\.name))
  }

  /// Whether two services fail the same routes, and only the second one logs why.
  private func explainsFailures(of front: ServiceTimeline, _ server: ServiceTimeline) -> Bool {
    func failedRoutes(_ service: ServiceTimeline) -> Set<String> {
      Set(service.activity.routes.filter { route in route.failures.count > 0 }.map(\.text))
    }
    return logsItsFailures(server.name) && !logsItsFailures(front.name)
      && failedRoutes(server).isSubset(of: failedRoutes(front))
  }

  /// Whether a service failed requests itself, and logged an error with them.
  func logsItsFailures(_ name: String) -> Bool {
    outage.services.contains(name)
      && lines.contains { line in
        line.name == name && line.symptom.isSeries && !line.service.isProxy
      }
  }

  /// The root's own line, else one that names it, else the refusal that one of its servers logged.
  func line(about root: String) -> DecisiveLine? {
    // That a program was stopped says less than the exception which kept it from starting again.
    let raised = lines.first { line in
      line.name == root && line.symptom.isException && line.symptom.isSeries
    }
    if outage.kind == .down, let raised { return raised.decisive }
    if let line = outage.line ?? waits.first(where: { $0.service == root }) { return line }
    // The error of a client says more than one remark of its server.
    if root == serverAtOnset, lines.first?.symptom.isSeries == false, lines.count > 1 {
      return lines[1].decisive
    }
    let useful = lines.filter { line in !isSummaryOfProxy(line) }
    let candidates =
      useful.filter { $0.name == root && !$0.passesOn }
      + useful.filter { $0.symptom.peers.contains(root) && !$0.service.isProxy }
      + useful.filter(\.blamesClient)
      + useful.filter { line in line.name == root }
      + useful.filter { line in line.name == outage.front && !isAccessLine(line) }
    return candidates.first?.decisive
  }

  /// Whether a proxy only says that no server is left, just after its line that says why.
  private func isSummaryOfProxy(_ line: Line) -> Bool {
    line.service.isProxy && line.symptom.failureClass == .peerUnreachable
      && lines.contains { reason in
        reason.name == line.name && reason.symptom.failureClass == .connectionRefused
          && reason.symptom.first.record + 1 == line.symptom.first.record
      }
  }

  /// Some proxies log each failed request as an error, which gives no reason.
  private func isAccessLine(_ line: Line) -> Bool {
    line.service.isProxy && line.symptom.failureClass == nil
      && line.service.activity.failures.kept.contains { burst in
        // The request may be counted at the error just before its access line.
        (0...1).contains(line.symptom.first.record - burst.first.record)
      }
  }

  var unlogged: [String] {
    services.filter { service in
      service.name != outage.front && service.log.ready != nil
        && service.lacksLog(of: outage.failures) && mayCause(service.name)
    }.map(\.name)
  }
}
