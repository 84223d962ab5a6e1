/// Compares the listings of several nodes, with one page of each in memory.
package struct ReplicaWalk {
  package private(set) var comparison: ReplicaComparison
  /// Whether a difference may come from a write that has not reached all nodes yet.
  var mayBeInFlight: (ReplicaDifference) -> Bool = { _ in false }
  /// Gives a write the time to reach all nodes, before the first difference counts.
  var waitForWrites: () -> Void = {}
  private let listings: [ObjectListing]
  private let hasRemoteShards: Bool
  private var cursor: String

  /// With two replicas, a correct node is behind in all of these listings once in a million times.
  private static let maxListingsOfPage = 20

  /// Takes one listing for each service, and the id after which to begin.
  ///
  /// `hasRemoteShards` says that the replicas are fewer than the nodes. For a shard that it does not
  /// hold, a node then lists a random replica at each request.
  package init(
    services: [String], listings: [ObjectListing], after start: String = "",
    hasRemoteShards: Bool = false
  ) {
    self.hasRemoteShards = hasRemoteShards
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
    guard let firstEnd = first.end else {
      comparison.hasReachedEnd = true
      return []
    }
    if !comparison.differs, !first.differences.allSatisfy(mayBeInFlight) { waitForWrites() }
    let (lasting, end) = try confirm(first.differences, until: firstEnd)
    let settled: [ReplicaDifference] = lasting.filter { !mayBeInFlight($0) }
    comparison.recentDifferences += lasting.count - settled.count
    let differences: [ReplicaDifference] = try count(settled)
    for (index, page) in pages.enumerated() {
      let listedLater: Int = lasting.count { $0.versions[index] != nil && page[$0.id] == nil }
      comparison.replicas[index].listed += page.keys.count { $0 <= end } + listedLater
    }
    cursor = end
    if !comparison.differs { comparison.agreedUntil = end }
    return differences
  }

  /// Counts and returns the differences in content; what was found stays if the time runs out.
  private mutating func count(_ found: [ReplicaDifference]) throws(TestResult.Reason)
    -> [ReplicaDifference]
  {
    let test = try SameContentTest(found, after: cursor, in: listings)
    var differences: [ReplicaDifference] = found.filter { !test.mayPass($0) }
    for difference in differences { comparison.add(difference) }
    for candidate in found where test.mayPass(candidate) {
      if try !test.passes(candidate) {
        comparison.add(candidate)
        differences.append(candidate)
      }
      if !comparison.differs { comparison.agreedUntil = candidate.id }
    }
    return differences.sorted { $0.id < $1.id }
  }

  /// Lists the page again; returns the differences that last, and the id that all listings reach.
  private func confirm(_ found: [ReplicaDifference], until firstEnd: String)
    throws(TestResult.Reason) -> (differences: [ReplicaDifference], end: String)
  {
    var differences: [ReplicaDifference] = found
    var end: String = firstEnd
    for _ in 1..<Self.maxListingsOfPage where !differences.isEmpty {
      let next = ReplicaDifference.all(in: try nextPages())
      let nextByID = Dictionary(next.differences.map { ($0.id, $0) }) { first, _ in first }
      end = min(end, next.end ?? end)
      differences = differences.compactMap { $0.intersection(nextByID[$0.id]) }
      // A replica that is behind is so in every listing, so a single remaining node is that replica.
      guard hasRemoteShards, differences.contains(where: { $0.nodesBehind > 1 }) else { break }
    }
    return (differences, end)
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
