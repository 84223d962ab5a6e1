import Findings

/// Detects the product of a service from its log lines, when its image does not identify it.
enum LoggedProducts {
  /// The product of each service that writes the lines of exactly one.
  static func of(_ findings: FindingSet) -> [String: String] {
    var result: [String: Set<String>] = [:]
    for finding in findings.all where finding.kind == .log {
      guard let service = finding.subject?.name else { continue }
      let product = finding.family
      guard Product.all.contains(where: { $0.family == product }), isOwn(finding, of: product)
      else {
        continue
      }
      result[service, default: []].insert(product)
    }
    return result.compactMapValues { $0.count == 1 ? $0.first : nil }
  }

  /// Whether the product wrote the line itself, as `] FATAL:` shows; clients quote its errors.
  private static func isOwn(_ finding: Finding, of product: String) -> Bool {
    let marks = Product.logMarks(ofFamily: product)
    guard !marks.isEmpty else { return true }
    return finding.samples.contains { sample in marks.contains { sample.text.contains($0) } }
  }
}
