import Failures
import Findings
import Health

/// The line in which a service behind a proxy says why it has refused a route.
///
/// Frameworks log such a refusal as a warning, which is no symptom by itself.
struct RefusalReason {
  let line: Evidence

  /// Nil unless a server of the proxy names the path at the moment of the last refusal.
  init?(behind proxy: ServiceTimeline, _ logs: [String: LogAnalysis]) {
    guard let refusal = proxy.symptoms.first(where: { $0.route?.path != nil }),
      let path = refusal.route?.path
    else { return nil }
    let lines = proxy.dependencies.sorted().compactMap { logs[$0] }.compactMap { log in
      let statuses = log.symptoms.map { symptom -> SymptomStatus in
        let apart = symptom.last.seconds(since: refusal.last).map(abs) ?? .infinity
        let isReason =
          symptom.kind == .line && apart <= HealthPolicy.sameEvent && symptom.text.contains(path)
        return isReason ? .unconfirmed : .past
      }
      guard statuses.contains(.unconfirmed) else { return Evidence?.none }
      return ServiceFailure(log, statuses: statuses)?.decisive.evidence
    }
    guard let line = lines.first else { return nil }
    self.line = line
  }

  /// Whether it speaks of the request's address, which a forwarded header can falsify.
  var isAboutAddress: Bool {
    ["origin", "host", "referer"].contains { line.text.lowercased().contains($0) }
  }
}
