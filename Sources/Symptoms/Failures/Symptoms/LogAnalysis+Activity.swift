package import Findings
package import Health
import Rules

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

  /// The products of which a rule knows a line as an error.
  package func products(raising line: String) -> Set<String> {
    let rules = classifier.library.index.messageRules(matching: line)
    return Set(rules.filter { rule in rule.role == .failure }.map(\.product))
  }

  package func isReady(_ kind: Activity.Kind) -> Bool { classifier.isReady(kind.text) }

  /// The line of a record that says most, with its class; nil if none reports a failure.
  package func symptom(of kind: Activity.Kind, in burst: Burst) -> Symptom? {
    let lines = classifier.lines(of: CandidateLine(kind.first)).filter { !$0.isFrame }
    guard let best = lines.max(by: { $0.score < $1.score }), !best.isPlain else { return nil }
    let text = ownText(of: burst, of: kind) ?? best.text
    var symptom = Symptom(.line, text, in: burst, level: .init(kind.first.level))
    (symptom.failureClass, symptom.isException) = (best.knownClass, best.isException)
    symptom.isRoutine = kind.isHarmless || best.isHarmless
    return symptom
  }

  /// The error with which a burst began, if its values are not those of the first of its kind.
  private func ownText(of burst: Burst, of kind: Activity.Kind) -> String? {
    guard let group = errors.all.first(where: { group in group.key.matches(kind.first.errorKey) }),
      let own = group.instance(at: burst.first),
      own.message != group.instance(at: kind.first.place)?.message
    else { return nil }
    return LoggedError(type: group.error.type, message: own.message).text
  }
}
