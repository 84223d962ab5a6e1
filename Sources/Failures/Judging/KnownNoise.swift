package import Findings
package import YAML

extension FailureCourse {
  /// The findings without those that rest on nothing but lines that the service's own product writes
  /// while all is well.
  package static func withoutNoise(
    _ findings: FindingSet, _ services: [ServiceSpeech],
    knowledge deferred: Deferred<FailureKnowledge>
  ) -> FindingSet {
    let loud = findings.all.filter { $0.kind == .log && $0.severity >= .warning }
    guard !loud.isEmpty else { return findings }
    let knowledge = deferred.value
    // Where a log says nothing else, its noise may be the very reason why somebody asks.
    let telling = services.filter { speech in
      let own = knowledge.products(of: speech)
      return !speech.tally.readyLines.isEmpty
        || speech.tally.suspects.contains { !knowledge.isNoise($0.said, of: own) }
    }
    let products = Dictionary(
      telling.map { ($0.service, knowledge.products(of: $0)) }, uniquingKeysWith: { $0.union($1) })
    return FindingSet(
      findings.all.filter { finding in
        guard finding.kind == .log, finding.severity >= .warning, !finding.samples.isEmpty,
          let own = finding.subject.flatMap({ products[$0.name] }), !own.isEmpty
        else { return true }
        return !finding.samples.allSatisfy { knowledge.isNoise($0.text, of: own) }
      })
  }

  /// Whether a service logs errors, and its own product is known to write them all while it is well.
  package static func logsOnlyNoise(_ speech: ServiceSpeech, knowledge: FailureKnowledge) -> Bool {
    let own = knowledge.products(of: speech)
    let errors = speech.tally.suspects.filter { $0.loudness >= .error }
    return !errors.isEmpty && errors.allSatisfy { knowledge.isNoise($0.said, of: own) }
  }
}

extension FailureKnowledge {
  /// The products that a service's images and name stand for.
  func products(of speech: ServiceSpeech) -> Set<Int> {
    speech.images.reduce(products(image: nil, service: speech.service)) {
      $0.union(products(image: $1, service: speech.service))
    }
  }

  /// Whether one of the products is known to write a line while nothing is wrong.
  fileprivate func isNoise(_ text: String, of own: Set<Int>) -> Bool {
    meanings(in: text).contains { meaning in
      guard case .harmless(let product?) = meaning else { return false }
      return own.contains(product)
    }
  }
}
