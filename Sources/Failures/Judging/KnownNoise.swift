package import Findings

extension LogAnalysis {
  /// Whether a finding rests only on lines that the service's own product writes while it is well.
  package func isNoise(_ finding: Finding) -> Bool {
    // Where a log says nothing else, its noise may be the very reason why somebody asks.
    saysMoreThanNoise && finding.kind == .log && finding.severity >= .warning
      && !finding.samples.isEmpty
      && finding.samples.allSatisfy { judge.knowledge.isNoise($0.text, of: judge.products) }
  }
}

extension FailureKnowledge {
  /// Whether one of the products is known to write a line while nothing is wrong.
  func isNoise(_ text: String, of own: Set<Int>) -> Bool {
    !own.isEmpty
      && meanings(in: text).contains { meaning in
        guard case .harmless(let product?) = meaning else { return false }
        return own.contains(product)
      }
  }
}
