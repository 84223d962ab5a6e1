/// How many objects of one partition the replicas hold alike, and which they do not.
package struct ContentTally {
  /// The objects that all replicas have with the same content.
  package private(set) var same: Int = 0
  /// Those of `same` that have no vector on any replica.
  package private(set) var withoutVector: Int = 0
  /// The ids of which a replica has only a part.
  package private(set) var partial: [String] = []
  package private(set) var different: [String] = []
  /// Whether objects may exist, and none could be compared.
  package private(set) var isUntested: Bool = false

  private static let objectsPerProgress = 20_000

  package var size: Int { same + partial.count + different.count }

  /// The tally of a partition that could not be read.
  package init() {
    isUntested = true
  }

  /// Compares a sample.
  package init(sampling size: Int, of replicas: ReplicaContents) throws(TestResult.Reason) {
    guard let listing = replicas.routes.first?.listing else { return }
    let ids: [String] =
      try replicas.routes.count > 1
      ? ContentSample.ids(size, of: listing) : ContentSample.firstIDs(size, of: listing)
    for id in ids { try add(replicas.compare(id), of: id) }
    isUntested = !ids.isEmpty && self.size == 0
  }

  /// Compares all objects; `progress` gets their number from time to time.
  package init(ofAll replicas: ReplicaContents, progress: (Int) -> Void) throws(TestResult.Reason) {
    var (after, reported) = ("", 0)
    while case let page = try replicas.comparePage(after: after), let last = page.last {
      for (id, outcome) in page { add(outcome, of: id) }
      after = last.id
      guard size >= reported + Self.objectsPerProgress else { continue }
      reported = size
      progress(size)
    }
  }

  private mutating func add(_ outcome: ReplicaContents.Outcome, of id: String) {
    switch outcome {
    case .same(let content):
      same += 1
      if !content.hasVector { withoutVector += 1 }
    case .partial: partial.append(id)
    case .different: different.append(id)
    case .changed: break
    }
  }
}
