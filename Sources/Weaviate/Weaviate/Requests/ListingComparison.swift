import JSON

/// Compares the ids and versions that the replicas of one collection list, as `cluster verify` does.
struct ListingComparison {
  let collection: String
  /// Each node's address with its key.
  let nodes: [(base: String, bearer: String?)]
  let transport: any NodeTransport
  let deadline: ContinuousClock.Instant

  private static let pageSize = 200

  /// The number of objects if all nodes list the same; nil if they differ, or the time is up.
  var equalObjects: Int? {
    var (after, count) = ("", 0)
    while let first = pages(after: after) {
      let (differences, end) = ReplicaDifference.all(in: first)
      guard let end else { return count > 0 ? count : nil }
      if !differences.isEmpty {
        // An object that a client is writing differs only for a moment.
        guard let second = pages(after: after),
          Set(ReplicaDifference.all(in: second).differences).isDisjoint(with: differences)
        else { return nil }
      }
      count += first[0].keys.count { $0 <= end }
      after = end
    }
    return nil
  }

  private func pages(after: String) -> [[String: Int]]? {
    let seconds = (deadline - .now) / .seconds(1)
    guard seconds > 0 else { return nil }
    let path =
      SavedResponse.APIRequest.equalObjects(collection).path
      + "&limit=\(Self.pageSize)&after=\(after)"
    let requests = nodes.map {
      HTTPRequest(
        .get, $0.base + path, bearer: $0.bearer, timeout: seconds, maxResponseBytes: 16 << 20)
    }
    let pages = transport.send(requests).filter { $0.status == 200 }
      .compactMap { JSONValue($0.body, leavingOut: ["properties"]) }
      .compactMap { ReplicaDifference.versions(in: $0, after: after) }
    return pages.count == nodes.count ? pages : nil
  }
}
