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
    for finding in findings { add(finding) }
    order = sortedIndices
  }

  /// Adds a finding, merging it with one of the same id and subject.
  package mutating func insert(_ finding: Finding) {
    add(finding)
    // Sorting whenever an eighth is new keeps the total cost of all insertions at n log n.
    if findings.count > order.count + order.count / 8 { order = sortedIndices }
  }

  private mutating func add(_ finding: Finding) {
    let key = Key(id: finding.id, subject: finding.subject)
    if let index = indexByKey[key] { return findings[index].merge(finding) }
    indexByKey[key] = findings.count
    findings.append(finding)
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
    findings.filter { $0.id == id }.sorted(by: precedes)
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
      precedes(findings[$0], findings[$1])
    }
  }
}

/// Orders by id, then by subject; a finding about the whole stack comes first.
private func precedes(_ left: Finding, _ right: Finding) -> Bool {
  if left.id != right.id { return left.id < right.id }
  guard let other = right.subject else { return false }
  return left.subject.map { $0 < other } ?? true
}
