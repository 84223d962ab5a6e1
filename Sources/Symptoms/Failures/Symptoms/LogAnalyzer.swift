package import Findings
package import Rules

/// Analyses the logs of a stack with one library of rules.
package struct LogAnalyzer: Sendable {
  private let library: RuleLibrary

  package init(_ library: RuleLibrary) { self.library = library }

  package func analysis(of service: LogAnalysis.Service, _ activity: Activity) -> LogAnalysis {
    let named = library.productNames(ofService: service.name, images: service.images)
    let products = named.isEmpty ? ProductBanner.products(in: activity, library) : named
    let classifier = LineClassifier(library: library, products: products, images: service.images)
    return LogAnalysis(service, activity, classifier)
  }
}
