/// All findings of a run, one per id and subject.
package struct FindingSet: Equatable, Sendable {
  private struct Key: Hashable {
    var id: String
    var subject: Subject?
  }

  private var findings: [Finding] = []
  private var indexByKey: [Key: Int] = [:]
  /// A cache of the sort order of `all`, for the first `order.count` findings.
  private var order: [Int] = []

  package init(_ findings: some Sequence<Finding> = []) {
    for finding in findings { insert(finding) }
  }

  /// Adds a finding, merging it with one of the same id and subject.
  package mutating func insert(_ finding: Finding) {
    let key = Key(id: finding.id, subject: finding.subject)
    if let index = indexByKey[key] { return findings[index].merge(finding) }
    indexByKey[key] = findings.count
    findings.append(finding)
    // Sorting whenever an eighth is new keeps the total cost of all insertions at n log n.
    if findings.count > order.count + order.count / 8 { order = sortedIndices }
  }

  /// Adds all findings of another set; the order of merging does not matter.
  package mutating func merge(_ other: FindingSet) {
    for finding in other.findings { insert(finding) }
  }

  package static func == (left: FindingSet, right: FindingSet) -> Bool { left.all == right.all }

  package var isEmpty: Bool { findings.isEmpty }

  /// All findings, sorted by id, then subject.
  package var all: [Finding] { sortedIndices.map { findings[$0] } }

  /// The findings of one id, sorted by subject.
  package func all(_ id: String) -> [Finding] {
    findings.filter { $0.id == id }.sorted { ($0.id, $0.subject) < ($1.id, $1.subject) }
  }

  /// Whether anything of this id was found.
  package func contains(_ id: String) -> Bool {
    indexByKey.keys.contains { $0.id == id }
  }

  /// The finding of one id about one subject.
  package func finding(_ id: String, about subject: Subject?) -> Finding? {
    indexByKey[Key(id: id, subject: subject)].map { findings[$0] }
  }

  /// All indices in the order of `all`; the sorted prefix costs only linear time.
  private var sortedIndices: [Int] {
    guard order.count < findings.count else { return order }
    return (order + Array(order.count..<findings.count)).sorted {
      (findings[$0].id, findings[$0].subject) < (findings[$1].id, findings[$1].subject)
    }
  }
}

private func < (left: (String, Subject?), right: (String, Subject?)) -> Bool {
  if left.0 != right.0 { return left.0 < right.0 }
  switch (left.1, right.1) {
  case (nil, .some): return true
  case (.some(let one), .some(let other)): return one < other
  default: return false
  }
}
