import Compose
import Diagnosis
import Docker
import Failures
import Findings
import Weaviate

extension TriageConclusion {
  /// What each service said, with what compose and the engine tell of it.
  func speech(
    _ pass: LogPass, _ stack: StackFacts, _ engine: EngineRecords, _ evidence: StackEvidence,
    _ findings: FindingSet, _ outage: RequestOutage?
  ) -> [ServiceSpeech] {
    let troubled = Set(
      findings.all.filter { $0.kind == .container && $0.severity == .error }
        .compactMap(\.subject?.name))
    let answering = Set(
      evidence.answers.filter { $0.question == .ready && $0.status == 200 }.map(\.service))
    let containers = Dictionary(engine.inspections.values.map { ($0.service, $0) }) { first, _ in
      first
    }
    let composed = Dictionary((evidence.project?.services ?? []).map { ($0.name, $0) }) {
      first, _ in first
    }
    let resolved = resolved(findings.all)
    let services = pass.failures.sorted { $0.key < $1.key }.map { service, tally in
      let container = containers[service]
      let written = composed[service]
      let isHealthy = container?.state.health?.status == "healthy" || answering.contains(service)
      var speech = ServiceSpeech(
        service: service, images: [container?.image, written?.image?.value].compactMap { $0 },
        names: [container?.name, written?.containerName?.value].compactMap { $0 },
        state: troubled.contains(service)
          ? .troubled : container == nil ? .unknown : isHealthy ? .healthy : .running,
        started: container?.state.started, tally: tally)
      speech.resolved = resolved[service] ?? [:]
      speech.outage = outage
      return speech
    }
    // What compose printed is over where the containers are there.
    let state = engine.inspections.isEmpty ? ServiceSpeech.State.unknown : .healthy
    return services + evidence.composeOutput.map { Self.compose($0, state) }
  }

  /// Services that answer a request with server errors only, although they may log no reason.
  static func failingRequests(_ speech: [ServiceSpeech], _ findings: FindingSet) -> [Finding] {
    let newestStart = speech.compactMap(\.started).max()
    return speech.compactMap { service in
      // A proxy answers 502 for some seconds while its upstream starts.
      guard let last = service.tally.requestsStillFailing,
        newestStart.map({ last.seconds(since: $0) > 15 }) ?? true,
        let lines = (500...504).compactMap({
          findings.finding("http/status-\($0)", about: .service(service.service))
        }).first(where: { $0.last == last })
      else { return nil }
      return Finding(
        id: "http/requests-failing", kind: .log, severity: .error,
        title: "A request keeps failing with a server error", subject: lines.subject,
        count: lines.count, first: lines.first, last: last, samples: lines.samples,
        values: ["failing": ["yes"]])
    }
  }

  /// For each service the findings that are over, with the time of their last line.
  private func resolved(_ findings: [Finding]) -> [String: [String: Timestamp]] {
    let endings = Endings(findings, rules: endingRules)
    return findings.filter(endings.isOver).reduce(into: [:]) { result, finding in
      guard let service = finding.subject?.name else { return }
      result[service, default: [:]][finding.id] = finding.last
    }
  }

  /// Compose's own output, of which every line may say why nothing runs.
  private static func compose(
    _ output: (path: String, bytes: [UInt8]), _ state: ServiceSpeech.State
  ) -> ServiceSpeech {
    var tally = FailureTally()
    for (number, line) in output.bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
      .enumerated() where !line.isEmpty
    {
      Array(line).withUnsafeBytes { text in
        tally.take(
          FailureTally.Spoken(
            text: text, message: text, loudness: .unknown, source: output.path, line: number + 1))
      }
    }
    return ServiceSpeech(service: "docker compose", state: state, tally: tally)
  }
}
