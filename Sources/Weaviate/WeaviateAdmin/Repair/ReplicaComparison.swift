import WeaviateCopy
import JSON
import Weaviate

/// Comparing replicas by ids and versions, one page at a time.
///
/// A listing shows what the asked node holds itself, and repairs nothing.
extension ClusterRepair {
  /// Visits the objects that differ; one that a client changes meanwhile does not count.
  ///
  /// Returns how many objects the first node lists.
  @discardableResult
  func forEachDifference(
    in partition: CopyPartition, _ visit: (ReplicaDifference) throws -> Void
  ) throws -> Int {
    var limit: Int = min(500, maxResults)
    return try ReplicaDifference.compare(
      pages: { after in
        try nodes.map { try versions(of: partition, after: after, limit: &limit, on: $0) }
      }, visit: visit)
  }

  /// What each node lacks or holds in an older version; nil if the replicas agree.
  func replicaProblem(of partition: CopyPartition) throws -> Pending? {
    var lacking = [Int](repeating: 0, count: nodes.count)
    var (older, surplus) = (lacking, lacking)
    try forEachDifference(in: partition) { difference in
      // One holder among many may have missed a delete, so the others are not blamed.
      let holders = difference.versions.indices.filter { difference.versions[$0] != nil }
      if holders.count == 1, nodes.count > 2 { return surplus[holders[0]] += 1 }
      let newest: Int? = difference.versions.compactMap { $0 }.max()
      for (index, version) in difference.versions.enumerated() where version != newest {
        if version == nil { lacking[index] += 1 } else { older[index] += 1 }
      }
    }
    let parts: [String] = nodes.indices.flatMap { index -> [String] in
      let service = nodes[index].service
      let phrases: [(count: Int, text: String)] = [
        (lacking[index], "lacks \(lacking[index]) objects"),
        (older[index], "has \(older[index]) in an older version"),
        (surplus[index], "alone has \(surplus[index]) objects"),
      ]
      return phrases.filter { $0.count > 0 }.map { "\(service) \($0.text)" }
    }
    guard !parts.isEmpty else { return nil }
    return Pending(
      "the replicas of \(partition.displayName) differ (\(parts.joined(separator: ", ")))",
      count: (lacking + older + surplus).reduce(0, +))
  }

  /// One page as update times by id; `limit` shrinks if the node refuses a page of that size.
  private func versions(
    of partition: CopyPartition, after: String, limit: inout Int, on node: RepairNode
  ) throws -> [String: Int] {
    while true {
      let query = "class=\(partition.collection)&limit=\(limit)&after=\(after)"
      let response = try send(node, "/v1/objects?\(query)\(partition.tenantQuery)")
      guard response.status == 200, let page = JSONValue(response.body, leavingOut: ["properties"])
      else {
        guard limit > 1 else {
          throw RepairError.unexpected(
            "\(node.service) cannot list \(partition.displayName): \(response.message)")
        }
        limit = max(1, limit / 8)
        continue
      }
      guard let versions = ReplicaDifference.versions(in: page, after: after) else {
        throw RepairError.unexpected("\(node.service) lists \(partition.displayName) out of order")
      }
      return versions
    }
  }
}
