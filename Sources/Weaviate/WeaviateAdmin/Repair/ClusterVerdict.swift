import Findings

/// The last word on a cluster whose nodes have joined, and whose replicas agree.
package struct ClusterVerdict: Equatable, Sendable {
  var nodeCount: Int
  /// The objects whose properties and vectors were read from each replica.
  var compared: Int = 0
  /// Whether other objects may exist, whose content was not read.
  var isSample: Bool = true
  /// What is lost, or may be.
  var losses: [String] = []
  /// The faults that remain, and the data that was left on purpose.
  var shortfalls: [String] = []
  /// What the user still has to do about users, roles and aliases.
  var remarks: [String] = []
  /// Whether old data or archives with objects are left.
  var hasOldFiles = false
  /// How lost objects may return from the old data; nil without any.
  var wayBack: String?
  /// The way on if the nodes show a fault or a loss; `verify` then fails.
  package var next: String?

  package var isWhole: Bool { losses.isEmpty && shortfalls.isEmpty }

  private var state: String {
    let objects: String = Phrase.count(compared, "object")
    let scope: String =
      isSample ? "a sample of \(objects)" : compared == 1 ? objects : "all \(objects)"
    guard nodeCount > 1 else {
      return "the node is ready, and its objects can be read"
        + (compared > 0 ? " (\(scope) with properties and vectors)" : "")
    }
    return "one cluster of \(nodeCount) nodes, replicas agree, objects can be read"
      + (compared > 0 ? " (properties and vectors compared in \(scope))" : "")
  }

  /// The verdict in words; scripts read the first one.
  package var line: String {
    guard !isWhole else { return (["verified: \(state)"] + remarks).joined(separator: "; ") }
    let warning =
      "warning: \(state), but \((losses + shortfalls + remarks).joined(separator: "; "))"
    guard !losses.isEmpty else { return warning }
    let first: String = wayBack.map { "Look in the old data first: \($0). " } ?? ""
    let keeping: String = hasOldFiles ? "Keep the old data and the archives; only they," : "Only"
    return
      "\(warning). \(first)\(keeping) a backup or an import can bring back what is missing. "
      + "Afterwards, or to accept the loss, run logtriage with --ignore weaviate/objects-lost"
  }

  /// The verdict and the way on, as the last word of a whole repair.
  package var closingWords: String { next.map { "\(line).\n\($0)." } ?? line }
}
