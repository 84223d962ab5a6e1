import Basics
/// All causes that are known, by id.
package struct CauseLibrary: Sendable {
  package let causes: [Cause]
  private let byID: [String: Cause]

  package init(_ causes: [Cause]) {
    self.causes = causes.sorted { $0.id < $1.id }
    byID = Dictionary(causes.map { ($0.id, $0) }) { _, later in later }
  }

  package func cause(_ id: String) -> Cause? { byID[id] }

  /// Whether one cause follows from another, and not the other way round too.
  func isConsequence(_ id: String, of other: String) -> Bool {
    downstream(of: other).contains { $0.id == id }
      && !downstream(of: id).contains { $0.id == other }
  }

  /// The causes that a cause brings about, in one or two steps.
  func downstream(of id: String) -> [Cause] {
    let next = byID[id]?.leadsTo ?? []
    let all = next + next.flatMap { byID[$0]?.leadsTo ?? [] }
    return all.distinct().filter { $0 != id }.compactMap { byID[$0] }
  }
}
