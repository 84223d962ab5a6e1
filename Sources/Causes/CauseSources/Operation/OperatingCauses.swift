import Basics
import ComposeFile
package import Diagnosis
import Docker
import Failures
import Findings
import Health
import Intake
import Remedies
import StackModel

/// Proposes for each incident the one fault in operation that explains it best.
package struct OperatingCauses: CauseSource {
  let stack: ObservedStack

  package init(stack: ObservedStack) { self.stack = stack }

  package func candidates(for error: IncidentError) -> [Candidate] {
    guard error.isFirst else { return [] }
    let incident = MeasuredIncident(root: error.root, stack)
    let standstill = Standstill.all(in: stack.evidence.engine, stack.model).first {
      $0.service.name == incident.root
        || !$0.mayFollow && incident.members.contains($0.service.name)
    }
    guard var candidate = standstill?.advised(in: stack.known) ?? inferred(in: incident) else {
      return []
    }
    // Clients time out or are refused when their server is stuck, or out of something.
    let following = [nil, candidate.cause.failureClass, .peerUnreachable, .connectionRefused]
    if !following.contains(error.failureClass) { candidate.link = .circumstance }
    if standstill?.mayFollow == false { candidate.link = .observed }
    return [candidate]
  }

  private func inferred(in incident: MeasuredIncident) -> Candidate? {
    // The nodes of a cluster have causes of their own, whose repairs keep an order.
    guard !stack.clusterNodes.contains(incident.root) else { return nil }
    return RepeatedCrashes(incident)?.candidate ?? UsedUpResources(incident: incident).candidate
      ?? endedTimeouts(in: incident)
  }

  /// Replaces the advice to raise a timeout, where each request that met it has succeeded since.
  private func endedTimeouts(in incident: MeasuredIncident) -> Candidate? {
    let root = incident.root
    guard stack.findings.finding("nginx/upstream-timeout", about: .service(root)) != nil else {
      return nil
    }
    let requests = stack.lastLines(of: root).filter { $0.status != nil }
    guard let last = requests.lastIndex(where: \.isTrouble),
      requests[last].response == .gatewayTimeout,
      Set(requests.filter { $0.response == .gatewayTimeout }.map(\.kind))
        .isSubset(of: requests[last...].filter(\.isWork).map(\.kind))
    else { return nil }
    var candidate = Candidate(
      .timeoutsOver, "The upstream did not answer for a while", of: root,
      observed: "Each kind of request that timed out has succeeded since", confidence: .likely)
    candidate.advise(stack.advice(for: root).keepTimeout)
    return candidate
  }

  /// The question to a database that `--exec` would have asked, where clients wait for no known reason.
  package func openQuestion(in diagnosis: StackDiagnosis) -> NextCheck? {
    let cause = diagnosis.causes.first
    guard let root = diagnosis.incidents.first?.root, cause?.confidence != .confirmed,
      [nil, .peerUnreachable, .dataLocked].contains(cause?.failureClass)
    else { return nil }
    let incident = MeasuredIncident(root: root, stack)
    for server in incident.services where incident.waits && server.reading.answer == nil {
      guard let query = ProductQuery(image: server.container.ownImage),
        let command = stack.known.sqlCommand(query.check, in: server.name)
      else { continue }
      let offer =
        server.reading.missingAnswer == nil ? "; logtriage --exec runs this query for you" : ""
      return NextCheck(
        command, separates: [cause?.id, OperatingFault.lockHeld.rawValue].compactMap { $0 },
        why: "this command shows whether a lock in \(server.name) blocks them" + offer)
    }
    return nil
  }

  /// The note on a server's memory limit in its files; a command can change that limit while it runs.
  package func note(onLimitOf server: String) -> String {
    let measured = MeasuredContainer.all(in: stack.evidence.engine).first { $0.name == server }
    return measured?.reading.answer?.memory.map { "\(server) now has \(ByteSize.text($0.limit))" }
      ?? "the limit at its start; a command may have changed it since"
  }

  /// Says of a stopped service that it stayed down while those with a restart policy came back.
  package func facts(on cause: FoundCause) -> [String] {
    let all = stack.evidence.engine.inspections.values
    guard cause.failureClass?.isAboutPeer == true, let own = cause.service.flatMap(stack.container),
      !own.state.isRunning, ["", "no"].contains(own.restartPolicy), let end = own.state.finished,
      all.contains(where: { other in
        ["always", "unless-stopped"].contains(other.restartPolicy) && other.restartCount == 0
          && other.state.started ?? end > end
      })
    else { return [] }
    return [
      "\(own.service) has no restart policy, so it stays down after a reboot; "
        + "\"restart: unless-stopped\" changes that"
    ]
  }
}

/// An incident with the readings of its root and of all that the root needs.
struct MeasuredIncident {
  let stack: ObservedStack
  let root: String
  let members: [String]
  let since: Timestamp?
  /// The farthest from the root first, since a server's trouble passes on to its clients.
  let services: [MeasuredContainer]
  /// The decisive lines of its members, in lower case.
  private let errors: String

  init(root: String, _ stack: ObservedStack) {
    let incident = stack.incidents.first { $0.root == root }
    let read = MeasuredContainer.all(in: stack.evidence.engine)
    (self.stack, self.root, since) = (stack, root, incident?.since)
    members = [root] + (incident?.affected ?? [])
    services = (read.isEmpty ? [] : stack.model.reach(of: root)).reversed()
      .filter { !stack.clusterNodes.contains($0) }.flatMap { name in read.filter { $0.name == name }
      }
    errors = members.flatMap(stack.currentErrors).flatMap { [$0.evidence] + $0.also }
      .map(\.text).joined(separator: "\n").lowercased()
  }

  func says(anyOf phrases: [String]) -> Bool { phrases.contains { errors.contains($0) } }

  /// Whether its errors are those of a client that gets no answer in time.
  var waits: Bool {
    let outage = stack.incidents.first { $0.root == root }?.outage
    return outage?.keepsClientsWaiting == true && outage?.measure != .skipped
      || says(anyOf: ["timed out", "timeout", "timedout", "deadline exceeded", " 504 ", " 499 "])
      || stack.findings.finding("container/healthcheck-timeout", about: .service(root)) != nil
  }

  /// Whether the present run of a container worked before the incident began.
  func hadWorked(_ service: MeasuredContainer) -> Bool {
    guard let since, let started = service.container.state.started else { return false }
    return [service.name, root].distinct().contains { name in
      let lines = stack.lastLines(of: name, until: since).filter { $0.time > started }
      return lines.work.count >= OperationPolicy.minWorkLines
    }
  }
}

extension ObservedStack {
  /// The last lines of a service's log; empty if it has no file of its own with timestamps.
  func lastLines(of service: String, until time: Timestamp? = nil) -> [StampedLog.Line] {
    guard evidence.selection == nil,
      let source = logs.first(where: { $0.service == service })?.sources.last,
      let bytes = evidence.readLog(source, EvidenceReader.maxFileBytes)
    else { return [] }
    return StampedLog(bytes, rules).last(OperationPolicy.comparedLines, until: time)
  }
}
