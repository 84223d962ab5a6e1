/// Compares the listings of several nodes, with one page of each in memory.
package struct ReplicaWalk {
  package private(set) var comparison: ReplicaComparison
  /// Objects written after this time, in milliseconds since 1970, may still be on their way.
  var settledUntil: Int = .max
  /// Gives a write the time to reach all nodes, before the first missing id counts.
  var waitForWrites: () -> Void = {}
  private let listings: [ObjectListing]
  private var cursor: String

  /// Takes one listing for each service, and the id after which to begin.
  package init(services: [String], listings: [ObjectListing], after start: String = "") {
    self.listings = listings
    cursor = start
    comparison = ReplicaComparison(
      replicas: services.map { ReplicaComparison.Replica(service: $0) }, isResumed: !start.isEmpty,
      agreedUntil: start)
  }

  /// Compares the next page, and returns its differences.
  @discardableResult
  package mutating func advance() throws(TestResult.Reason) -> [ReplicaDifference] {
    let pages: [[String: Int]] = try nextPages()
    let first = ReplicaDifference.all(in: pages)
    guard var end = first.end else {
      comparison.hasReachedEnd = true
      return []
    }
    var differences = first.differences.filter { $0.newest <= settledUntil }
    if !differences.isEmpty {
      // An object that a client is writing differs only for a moment.
      let lacksID: Bool = differences.contains { $0.versions.contains(nil) }
      if lacksID, !comparison.idsDiffer { waitForWrites() }
      let second = ReplicaDifference.all(in: try nextPages())
      differences = differences.filter(Set(second.differences).contains)
      end = min(end, second.end ?? end)
    }
    for difference in differences { comparison.add(difference) }
    for (index, page) in pages.enumerated() {
      comparison.replicas[index].listed += page.keys.count { $0 <= end }
    }
    cursor = end
    if !comparison.idsDiffer { comparison.agreedUntil = end }
    return differences
  }

  /// For each node, the update times of its next objects by id.
  private func nextPages() throws(TestResult.Reason) -> [[String: Int]] {
    var pages: [[String: Int]] = []
    for listing in listings {
      let versions: [(String, Int)] = try listing.page(after: cursor).map { ($0.id, $0.written) }
      pages.append(Dictionary(versions, uniquingKeysWith: max))
    }
    return pages
  }
}
