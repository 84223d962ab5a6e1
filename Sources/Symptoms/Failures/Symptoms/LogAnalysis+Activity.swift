package import Findings
package import Health
import Interpretation
import Redaction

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
    let level: LineLevel =
      kind.role == .error ? .error : kind.role == .warning ? .warning : .unknown
    let candidate = CandidateLine(
      source: kind.source, line: 1, recordLevel: level, isHarmless: kind.isHarmless,
      written: String(kind.text.prefix { $0 != "\n" }), messageText: kind.text, first: 1, last: 1,
      namedLevel: kind.first.namedLevel)
    let lines = classifier.lines(of: candidate).filter { !$0.isFrame }
    guard let best = lines.max(by: { $0.score < $1.score }), !best.isPlain else { return nil }
    let isKnown = best.quality >= .knownMessage
    let isException = LineForm(best.messageText[...]).isException || ErrorChain.hasTrace(candidate)
    let text = best.messageText.drop(while: \.isWhitespace).prefix(Evidence.maxTextLength)
    var symptom = Symptom(.line, SecretCut.text(text), in: burst)
    symptom.level =
      best.isError || level == .unknown && (isKnown || isException) ? .error : .warning
    symptom.failureClass = isKnown ? best.failureClass : nil
    symptom.isException = isException
    symptom.isRoutine = kind.isHarmless || best.isHarmless
    return symptom
  }
}
