import Findings
import YAML

/// Analyses the logs of a stack with one body of knowledge.
package struct LogAnalyzer: Sendable {
  private let knowledge: FailureKnowledge
  private let likeness: Lazy<SimilarityClassifier>

  package init(_ knowledge: FailureKnowledge) {
    self.knowledge = knowledge
    likeness = Lazy { knowledge.likeness }
  }

  package func analysis(of service: LogAnalysis.Service, _ tally: FailureTally) -> LogAnalysis {
    let products = service.images.reduce(knowledge.products(image: nil, service: service.name)) {
      $0.union(knowledge.products(image: $1, service: service.name))
    }
    let judge = LineClassifier(
      knowledge: knowledge, likeness: likeness, products: products, images: service.images)
    return LogAnalysis(service, tally, judge)
  }
}

extension FailureKnowledge {
  /// All known messages, for lines that are none of them.
  fileprivate var likeness: SimilarityClassifier {
    var texts: [(String, FailureClass)] = []
    for (number, meaning) in meanings.enumerated() {
      switch meaning {
      case .failure(let failureClass, isHint: false): texts.append((wordings[number], failureClass))
      case .refusal(let product, let place):
        texts.append((wordings[number], products[product].refusals[place].failureClass))
      default: break
      }
    }
    return SimilarityClassifier(texts)
  }
}
