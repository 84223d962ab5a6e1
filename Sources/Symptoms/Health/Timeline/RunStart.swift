import Findings

/// The reason why a service has not finished starting, so that nothing shows yet whether it works.
enum RunStart: Equatable {
  /// It was started, or got ready, less than five seconds ago.
  case young
  /// It does not accept connections yet; the port is one that it publishes.
  case opening(port: Int?)

  /// Nil for a service that has settled or crashed, or whose age is unknown.
  init?(of service: ServiceTimeline, in stack: StackActivity) {
    guard !stack.crashed.contains(service.name) else { return nil }
    guard !service.isLogOnly else {
      guard Self.logEndsDuringStart(service, stack) else { return nil }
      self = .opening(port: nil)
      return
    }
    guard let signs = service.startSigns, let now = stack.now, service.container?.phase == .running,
      let age = service.container?.age(at: now), age < OutagePolicy.maxFirstStart
    else { return nil }
    let sinceReady = service.readyTimeOfPresentRun.map(now.seconds(since:)) ?? .infinity
    // The sockets are read before the logs, and prove nothing about a program that was younger.
    let checkedAge = age < HealthPolicy.startPeriod ? signs.checkedAge ?? age : age

    if signs.closedPort != nil && service.isListening == true
      || Self.isSilentServer(service, signs, age: age, stack)
    {
      self = .opening(port: signs.closedPort)
    } else if min(age, checkedAge, sinceReady) < HealthPolicy.settleTime {
      self = .young
    } else {
      return nil
    }
  }

  /// Whether somebody expects it to listen, and neither its sockets nor its log show that it does.
  private static func isSilentServer(
    _ service: ServiceTimeline, _ signs: ServiceTimeline.StartSigns, age: Double,
    _ stack: StackActivity
  ) -> Bool {
    guard service.isListening != true, !service.isProbed, !service.hasSignOfLifeInPresentRun else {
      return false
    }
    let isMissed = !stack.clients(missing: service.name).isEmpty
    guard age < HealthPolicy.maxStartWait else {
      let silence = service.log.end.time.flatMap { end in stack.now?.seconds(since: end) }
      return (isMissed || signs.isAddressed) && service.isListening == false
        && silence ?? .infinity < HealthPolicy.maxStartWait
    }
    return isMissed
      || service.isListening == false && (signs.closedPort != nil || signs.isAddressed)
  }

  /// Whether a log without the engine's data ends while its program still logs its start.
  ///
  /// Any excerpt may lack a ready line, so a client that has just started must miss the server too.
  private static func logEndsDuringStart(_ service: ServiceTimeline, _ stack: StackActivity) -> Bool
  {
    let log = service.log
    guard log.signsOfLife.isEmpty, !log.endsWithStop, let end = stack.end, let start = log.start,
      let last = log.end.time, end.seconds(since: start) < HealthPolicy.maxStartWait,
      end.seconds(since: last) < HealthPolicy.settleTime,
      !service.symptoms.contains(where: { symptom in symptom.level >= .error })
    else { return false }
    return stack.clients(missing: service.name).contains { client in
      let isBrief = client.log.end.record < HealthPolicy.longSeries
      let began = client.log.firstReady?.time ?? (isBrief ? client.log.start : nil)
      let delay = began?.seconds(since: start) ?? .infinity
      return abs(delay) < HealthPolicy.startPeriod && client.log.successes.isEmpty
    }
  }
}

extension ServiceTimeline {
  /// What the engine shows about the start of a running container.
  package struct StartSigns: Equatable, Sendable {
    /// The age of the run when its sockets were read.
    package var checkedAge: Double?
    /// A published port, if none of them is open and the program may still open it.
    package var closedPort: Int?
    /// Whether the settings of another service have its address.
    package var isAddressed: Bool
    /// Whether each server in its own settings listens on the port that they have for it.
    package var asksOnlyOpenPorts: Bool = false
    /// Whether it may serve without a listening socket.
    package var publishesUDP: Bool = false

    package init(checkedAge: Double? = nil, closedPort: Int? = nil, isAddressed: Bool = false) {
      self.checkedAge = checkedAge
      self.closedPort = closedPort
      self.isAddressed = isAddressed
    }
  }

  /// A published port, if its start is over and neither a socket, a check nor its log shows a server.
  package var unopenedPort: Int? {
    guard container?.phase == .running, isListening == false, !isProbed, !hasSignOfLifeInPresentRun
    else { return nil }
    return startSigns?.publishesUDP == true ? nil : startSigns?.closedPort
  }

  /// When the run that goes on began, by the engine or else by the log.
  var startOfRun: Timestamp? { container?.started ?? log.start }

  /// When the present run logged that it is ready; a reload may log that again.
  var readyTimeOfPresentRun: Timestamp? {
    guard let start = container?.startOfPresentRun ?? log.start else { return nil }
    let times = [log.firstReady?.time, log.ready?.time].compactMap(\.self)
    return times.first { time in time >= start }
  }

  /// The services that a failed connection may have been meant for; empty for any other symptom.
  func servers(missedBy symptom: Symptom) -> Set<String> {
    guard cluster == nil, symptom.mayMatter, !symptom.isIgnored, symptom.isAboutPeer else {
      return []
    }
    guard symptom.peers.isEmpty else { return Set(symptom.peers) }
    // No server's start helps a client that asks itself, or for a name that no service has.
    let asksItself =
      symptom.kind == .line && !isProxy
      && (symptom.namesLoopback
        || ["localhost", "127.0.0.1"].contains { symptom.text.contains($0) })
    guard !asksItself, symptom.failureClass != .nameNotResolved else { return [] }
    // A proxy names the server in only one of its lines.
    let named = isProxy ? symptoms.filter(\.isAboutPeer).flatMap(\.mentions) : symptom.mentions
    return dependencies.union(named).subtracting([name])
  }
}

extension StackActivity {
  /// The services that have failed to connect to a server since its start.
  fileprivate func clients(missing server: String) -> [ServiceTimeline] {
    clientsOfStarts[server, default: []].map { index in services[index] }
  }
}
