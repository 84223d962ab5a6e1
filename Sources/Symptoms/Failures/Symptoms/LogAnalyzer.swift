package import Findings
import Matching
package import Rules
import YAML

/// Analyses the logs of a stack with one library of rules.
package struct LogAnalyzer: Sendable {
  private let library: RuleLibrary
  private let similarity: Lazy<SimilarityClassifier>

  package init(_ library: RuleLibrary) {
    self.library = library
    similarity = Lazy {
      var texts: [(String, FailureClass)] = []
      for rule in library.index.messageRules where rule.role == .failure {
        guard let known = rule.failureClass else { continue }
        texts += rule.match.map { ($0.text, known) }
      }
      return SimilarityClassifier(texts)
    }
  }

  package func analysis(of service: LogAnalysis.Service, _ activity: Activity) -> LogAnalysis {
    let named = library.productNames(ofService: service.name, images: service.images)
    let products = named.isEmpty ? ProductBanner.products(in: activity, library) : named
    let classifier = LineClassifier(
      library: library, similarity: similarity, products: products, images: service.images)
    return LogAnalysis(service, activity, classifier)
  }
}
