package import Findings
package import Health

/// The rules' reading of the kinds of lines that an activity holds.
extension LogAnalysis {
  /// Words for a proxy, as products and as the names that people give to such a service.
  private static let proxyWords: Set<String> = [
    "nginx", "haproxy", "traefik", "caddy", "envoy", "varnish", "proxy", "lb", "balancer",
    "gateway", "ingress",
  ]

  /// Whether the service mostly passes requests on, so that its failures may be those of another.
  package var isProxy: Bool {
    let words = service.name.lowercased().split { !$0.isLetter }.map(String.init)
    return !Self.proxyWords.isDisjoint(with: classifier.products.union(words))
  }

  package func isReady(_ kind: Activity.Kind) -> Bool { classifier.isReady(kind.text) }

  /// The line of a record that says most, with its class; nil if none reports a failure.
  package func symptom(of kind: Activity.Kind, in burst: Burst) -> Symptom? {
    let lines = classifier.lines(of: CandidateLine(kind.first)).filter { !$0.isFrame }
    guard let best = lines.max(by: { $0.score < $1.score }), !best.isPlain else { return nil }
    var symptom = Symptom(.line, best.text, in: burst, level: .init(kind.first.level))
    (symptom.failureClass, symptom.isException) = (best.knownClass, best.isException)
    symptom.isRoutine = kind.isHarmless || best.isHarmless
    return symptom
  }
}
