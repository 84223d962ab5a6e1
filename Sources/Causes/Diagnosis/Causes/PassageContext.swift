import Basics
package import Findings

/// Chooses the passages that apply to a run and fills in what they refer to.
///
/// `{weaviate.endpoints}` is a fact of the run; `{finding-id:value}` lists the values that a
/// finding captured; `{finding-id}` lists its subjects. What is not known reads as `…`.
package struct PassageContext {
  package let base: EvidenceBase
  let observations: Observations

  /// The current findings with some ids, each of which may be `prefix/*`.
  package func findings(_ patterns: [String]) -> [Finding] {
    observations.findings(patterns.flatMap(observations.ids))
  }

  package func joined(_ passages: [Cause.Passage]) -> String {
    passages.filter { holds($0.condition) }.map { filled($0.text) }.joined(separator: " ")
  }

  package func holds(_ condition: Cause.Condition) -> Bool {
    guard observations.containsAny(condition.when),
      !condition.unless.contains(where: observations.contains)
    else { return false }
    guard let range = condition.versions else { return true }
    // Without `applies-to`, the versions are those of the product of the first `when` finding.
    let ofFinding = condition.when.first.flatMap { base.products[String($0.prefix { $0 != "/" })] }
    let versions =
      condition.product.map { base.products[$0] ?? [] } ?? ofFinding
      ?? Array(base.products.values.joined())
    return versions.contains(where: range.contains)
  }

  /// Replaces the placeholders of a text; line breaks of prose become blanks.
  package func filled(_ text: String) -> String {
    let result = StepText(text).parts.map { part in
      switch part {
      case .text(let text): text
      case .name(let name): values(name)?.joined(separator: ", ") ?? "…"
      }
    }.joined()
    return result.split(whereSeparator: \.isNewline).map(\.trimmingBlanks).joined(separator: " ")
  }

  /// The values of a placeholder: a fact of the run, or captured values; nil if unknown.
  package func values(_ name: String) -> [String]? {
    if let fact = base.facts[name] { return [fact] }
    let parts = name.split(separator: ":", maxSplits: 1).map(String.init)
    let findings = (observations.current[parts[0]] ?? []) + (observations.ended[parts[0]] ?? [])
    let texts =
      parts.count == 2
      ? findings.flatMap { $0.values[parts[1]] ?? [] } : findings.compactMap(\.subject?.name)
    return texts.isEmpty ? nil : Set(texts).sorted()
  }
}
