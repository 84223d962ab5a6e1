package import Findings
import Rules

extension LogAnalysis {
  /// Whether a finding rests only on lines that the service's own product writes while it is well.
  package func isNoise(_ finding: Finding) -> Bool {
    // If a log has nothing else, its noise may be what the user is asking about.
    hasMoreThanNoise && finding.kind == .log && finding.severity >= .warning
      && !finding.samples.isEmpty
      && finding.samples.allSatisfy { classifier.isNoise($0.text) }
  }

  /// The same for one line.
  package func isNoise(line: String) -> Bool { hasMoreThanNoise && classifier.isNoise(line) }
}

extension LineClassifier {
  /// Whether one of the service's products is known to write a line while nothing is wrong.
  func isNoise(_ text: String) -> Bool {
    !products.isEmpty
      && library.index.messageRules(matching: text).contains {
        $0.role == .noise && products.contains($0.product)
      }
  }
}
