import Basics
import ComposeChecks
import ComposeFile
import Diagnosis
import Docker
import Findings
import Remedies
import StackModel

/// Proposes causes that a service's own start shows, and not the error by which it is noticed.
struct StartupCauses: CauseSource {
  let stack: ObservedStack

  func candidates(for error: IncidentError) -> [Candidate] {
    guard error.failureClass == nil, let line = error.line else { return [] }
    return [wrongProbe(line) ?? earlyStart(line)].compactMap(\.self)
  }

  /// A line calls a service unhealthy whose check asks another port than its log announces.
  private func wrongProbe(_ line: DecisiveLine) -> Candidate? {
    guard line.evidence.text.contains("unhealthy") else { return nil }
    let words = { (text: String) in text.split { !$0.isLetter && !$0.isNumber } }
    for service in stack.model.services where stack.container(of: service.name) == nil {
      let ports = stack.model.directory.observedPorts(of: service.name)
      guard words(line.evidence.text).contains(words(service.name)),
        let probed = service.healthcheck?.probedPort, ports.count == 1, let port = ports.first,
        port != probed, let test = service.node["healthcheck"]?["test"]?.origin
      else { continue }
      var candidate = Candidate(
        .causeFile, link: .named, "docker/healthcheck-broken",
        "The health check uses the wrong port", service: service.name, confidence: .likely,
        failureClass: .settingInvalid)
      candidate.mark(
        "\(probed)", in: stack.line(at: test), "\(service.name) listens on \(port)")
      candidate.advise(stack.advice.probe(port: port, of: service.name))
      return candidate
    }
    return nil
  }

  /// A running program lacks something that it could not set up before its peer was ready.
  private func earlyStart(_ line: DecisiveLine) -> Candidate? {
    let name = line.service
    guard let early = stack.findings.finding("container/peer-came-up", about: .service(name)),
      let peer = early.values["service"]?.first, let attempt = early.samples.last,
      let state = stack.container(of: name)?.state, state.isRunning, !state.isRestarting,
      let started = state.started, early.last ?? started > started,
      attempt.location != line.evidence.location, line.failureClass?.isAboutPeer != true,
      line.objects.contains(where: { attempt.text.lowercased().contains($0.lowercased()) })
    else { return nil }
    var candidate = Candidate(
      .causeFile, link: .named, "docker/start-order", "It gave up before \(peer) was ready",
      service: name, confidence: .likely, failureClass: .notReadyYet)
    candidate.quote(attempt)
    let dependency = stack.project?[service: name]?.dependencies.first { $0.service == peer }
    let waits = dependency?.condition == .healthy
    candidate.advise(stack.advice.restart(name, after: peer, waitsAlready: waits))
    return candidate
  }
}
