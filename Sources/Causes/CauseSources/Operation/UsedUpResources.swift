import Basics
package import Diagnosis
import Docker
import Failures
package import Findings
import StackModel

/// Names who uses up what an incident lacks.
///
/// It proposes nothing where the use is level and spread; a cause file then raises the limit.
package struct UsedUpResources {
  let incident: ReadIncident

  private var stack: ObservedStack { incident.stack }

  /// The share of a limit from which it counts as used up.
  private static let full = 0.9
  /// An ordinary pool or program holds up to so many of one thing.
  private static let ordinary = 10

  private static let outOfFiles = "app/too-many-open-files"

  /// The first that applies: requests wait whenever one of the others holds.
  package var candidate: Candidate? {
    for rule in [connections, files, tasks, stoppedProcess, processor, waitingRequests] {
      for service in incident.services {
        if let cause = rule(service) { return cause }
      }
    }
    return nil
  }

  private func connections(of server: ReadService) -> Candidate? {
    let (answer, product) = (server.reading.answer, stack.known[server.name]?.product)
    let isRefusing =
      switch product {
      case "postgres": incident.says("too many clients", "connection slots", "connections for")
      case "mariadb": incident.says("too many connections", "max_user_connections")
      case "redis": incident.says("max number of clients")
      default:
        server.name == incident.root && incident.says("too many connections", "too many open")
      }
    // A proxy holds all connections of the server behind it, on behalf of others.
    guard isRefusing, let sockets = server.reading.connections, let top = sockets.clients.first,
      stack.known[top.name]?.product == nil, top.count > Self.ordinary,
      top.count > max(sockets.accepted, answer?.sessions.count ?? 0) / 3 * 2,
      !stack.findings.contains("compose/connection-pool-above-max")
    else { return nil }
    let states = (answer?.sessions ?? []).filter { $0.client == top.name }.map(\.state.rawValue)
    let state = NameCount.ranking(states).first.map { ", \($0.count) of them \($0.name)" } ?? ""
    let total = answer?.maxSessions ?? sockets.accepted
    var cause = Candidate(
      .connectionsHeld,
      "\(top.name) holds \(top.count) of \(server.name)'s \(total) connections\(state)",
      of: top.name, observed: "Connections to \(server.name) by client: \(sockets.clients.phrase)")
    if let product, ["postgres", "mariadb"].contains(product) {
      cause.cause.id = product + "/connections-exhausted"
    }
    return freed(cause, by: "Make \(top.name) close its connections, or give it a smaller pool")
  }

  private func files(of service: ReadService) -> Candidate? {
    // A supervisor replaces the process that ran out, and the new one is on its way to the limit.
    let ranOut = stack.findings.finding(Self.outOfFiles, about: .service(service.name))?
      .last
      .flatMap { incident.since?.seconds(since: $0) }.map { $0 < 10 }
    let isNamed = incident.members.contains(service.name) && incident.says("too many open files")
    guard let files = service.reading.files,
      ranOut == true || isNamed || files.use.share >= Self.full
    else {
      return nil
    }
    guard let what = Self.leak(in: service.reading) else { return nil }
    let cause = Candidate(
      .filesLeak, "\(service.name) leaks file descriptors: \(what)", of: service.name,
      observed:
        "A process has \(files.use.used) of the \(files.use.limit) open files that it may have")
    return freed(cause, by: "Make \(service.name) close what it opens")
  }

  /// What takes a third of a process's descriptors without being needed that often.
  private static func leak(in reading: ContainerReading) -> String? {
    guard let files = reading.files else { return nil }
    let many = max(ordinary, min(1000, files.use.used / 3))
    if let file = files.commonest, file.count > many {
      return "\(file.name) is open \(file.count) times"
    }
    guard let count = reading.connections?.abandoned, count > many else { return nil }
    return "\(count) connections have ended and are not closed"
  }

  /// The error of a run that ran out of descriptors, works again, and is halfway back to its limit.
  package static func returningLeak(of service: ReadService, _ findings: FindingSet) -> Finding? {
    guard let finding = findings.finding(outOfFiles, about: .service(service.name)),
      let last = finding.last, last > service.container.state.started ?? last,
      service.reading.files?.use.share ?? 0 >= 0.5, leak(in: service.reading) != nil
    else { return nil }
    return finding
  }

  private func tasks(of service: ReadService) -> Candidate? {
    guard let use = service.reading.tasks, use.share >= Self.full,
      let all = service.reading.processes, let top = all.commonest
    else { return nil }
    let areZombies = all.zombies > all.count / 2
    guard areZombies || incident.hadWorked(service) else { return nil }
    let kind = areZombies ? "zombie processes" : top.count > Self.ordinary ? "processes" : "threads"
    let cause = Candidate(
      .tasksPileUp, "A leak of \(kind) uses up the process limit", of: service.name,
      observed:
        "\(use.used) of the \(use.limit) that pids_limit allows exist, most named \(top.name)",
      confidence: areZombies ? .confirmed : .likely)
    return freed(
      cause,
      by: areZombies
        ? "Make \(service.name) wait for its children; \"init: true\" reaps those without a parent"
        : "Make \(service.name) end the \(kind) that it starts, or bound their number")
  }

  private func freed(_ candidate: Candidate, by repair: String) -> Candidate {
    var cause = candidate
    let name = cause.cause.service ?? incident.root
    cause.advise([
      Remedy.Step(repair, why: "With a leak, a higher limit only delays the failure."),
      stack.known.restarting(name, "Restart \(name), which frees them for now"),
    ])
    return cause
  }

  private func stoppedProcess(of service: ReadService) -> Candidate? {
    incident.waits ? Standstill.partial(service)?.advised(in: stack.known) : nil
  }

  private func isThrottled(_ service: ReadService) -> Bool {
    service.reading.throttledPercent ?? 0 >= 60
  }

  private func processor(of service: ReadService) -> Candidate? {
    guard incident.waits, isThrottled(service), let cores = service.container.limits.processors,
      incident.hadWorked(service)
    else { return nil }
    let first = stack.lastLines(of: incident.root).first { line in
      [499, 504].contains(line.status) && incident.since?.seconds(since: line.time) ?? 0 < 60
    }?.path
    var cause = Candidate(
      .throttled, "\(service.name) is throttled at its CPU limit of \(cores)", of: service.name,
      observed: "\(service.name) used to keep up within this limit"
        + (first.map { "; the first request that timed out was \($0)" } ?? ""))
    cause.advise([
      Remedy.Step(
        "Find out why \(first ?? service.name) needs more CPU than before. Raise the limit only if that work is wanted"
      )
    ])
    return cause
  }

  private func waitingRequests(at service: ReadService) -> Candidate? {
    guard incident.waits, let count = service.reading.connections?.waiting, count >= 3,
      !isThrottled(service), incident.hadWorked(service)
    else { return nil }
    let (name, processes) = (service.name, service.reading.processes)
    let servers = incident.services.compactMap { server in
      server.reading.connections?.clients.first { $0.name == name }
        .map { "\($0.count.counting("connection")) to \(server.name)" }
    }
    let facts = [
      "\(count) connections wait for \(name) to accept or read them",
      processes?.uninterruptible.map { "Its process \($0) waits for a disk or a share (state D)" },
      processes?.waitsForLock == true ? "One of its processes waits for a lock" : nil,
      servers.isEmpty ? nil : "It has \(servers.listed(max: 3))",
    ]
    var cause = Candidate(
      .requestsWait, "All workers are stuck or busy", of: name,
      observed: facts.compactMap { $0 }.joined(separator: ". "), confidence: .likely)
    cause.advise([
      Remedy.Step(
        "Find out what the requests in \(name) wait for; a longer timeout only lengthens the queue")
    ])
    return cause
  }
}

extension [NameCount] {
  /// `reports 16, api 2`.
  package var phrase: String { map { "\($0.name) \($0.count)" }.listed(max: 4) }
}
