import JSON
import Weaviate
import WeaviateCopy

/// The only sender of reads above consistency ONE, which write to the replicas that are behind.
///
/// It takes the `Consent` of a confirmed plan, so no plan or check can make one. `ClusterRepair.send`
/// rejects such a read without a `Permit`, which only this file can make.
struct RepairingReader {
  struct Permit {
    fileprivate init() {}
  }

  private let repair: ClusterRepair

  init(_ repair: ClusterRepair, _ consent: ClusterRepair.Consent) {
    self.repair = repair
  }

  /// Whether a request reads objects from several replicas; that is the default for a single one.
  static func isRepairing(_ method: HTTPRequest.Method, _ path: String, body: String?) -> Bool {
    if path == "/v1/graphql", let body {
      return body.contains("consistencyLevel:") || body.contains("nearObject:")
    }
    return method == .get && path.hasPrefix("/v1/objects/")
      && !path.contains("consistency_level=ONE") && !path.contains("node_name=")
  }

  /// Copies the newest version of each lagging object to all replicas, and reads no conflict.
  ///
  /// Only a partition without conflicts may be read in pages. Returns whether it has met one that
  /// the last comparison of a fill would miss; that finds content which differs at equal times.
  @discardableResult
  func repairLag(of partition: CopyPartition, _ inquiry: ReplicaInquiry, readsPages: Bool) throws
    -> Bool
  {
    // A node without the shard would pass objects on without their vectors.
    if readsPages, try inquiry.isOnEveryNode(partition) { try copyPages(of: partition) }
    var hasConflict = false
    try inquiry.forEachDifference(in: partition) { states in
      guard states.kind == .lag, let holder = states.leadingHolder else {
        hasConflict = hasConflict || !states.deletes.isEmpty || states.yieldsToRead
        return
      }
      let path: String = partition.pathAtAll(ofObject: states.id)
      try repair.sendUntilAnswered(repair.node(holder), path, permit: Permit()) {
        [200, 404].contains($0.status)
      }
    }
    return hasConflict
  }

  /// Copies all objects of each node to the others, many times faster than single reads.
  private func copyPages(of partition: CopyPartition) throws {
    do {
      for node in repair.nodes where !node.isOn("DISABLE_GRAPHQL") {
        try readPages(of: partition, through: node)
      }
    } catch RepairError.failed(let reason, _) {
      repair.host.log("note: \(reason); reading the differing objects one by one instead")
    }
  }

  private func readPages(of partition: CopyPartition, through node: RepairNode) throws {
    var after = ""
    var total = 0
    while case let page = try ids(of: partition, after: after, on: node), let last = page.last {
      guard last > after, ReplicaDifference.isID(last) else {
        throw RepairError.unexpected("\(node.service) lists \(partition.displayName) out of order")
      }
      after = last
      total += page.count
      if total % 20_000 == 0 {
        repair.host.log("\(partition.displayName): \(total) objects so far")
      }
    }
    repair.host.log("\(partition.displayName): read \(total) objects through \(node.service)")
  }

  private func ids(of partition: CopyPartition, after: String, on node: RepairNode) throws
    -> [String]
  {
    let limit: Int = min(1000, repair.maxResults)
    let page =
      #"\#(partition.tenantArgument)consistencyLevel:ALL,limit:\#(limit),after:"\#(after)""#
    let query: String = "{Get{\(partition.collection)(\(page)){_additional{id}}}}"
    // A slow replica delays the answer, and keeps what it has got meanwhile.
    var answer = HTTPResponse(status: 0)
    _ = try repair.poll {
      answer = try repair.send(
        node, "/v1/graphql", .post, body: HTTPRequest.graphQLBody(query), permit: Permit())
      return answer.failure == .timedOut ? "\(node.service) is slow to respond" : nil
    }
    let response: JSONValue = JSONValue(answer.body) ?? .null
    guard let rows = response["data"]?["Get"]?[partition.collection], rows.isArray else {
      let reason = response["errors"]?.elements.first?["message"]?.string ?? answer.message
      throw RepairError.unexpected(
        "\(node.service) cannot read \(partition.displayName): \(reason)")
    }
    return rows.elements.compactMap { $0["_additional"]?["id"]?.string }
  }
}

extension CopyPartition {
  /// The path of a request to all replicas of one object.
  func pathAtAll(ofObject id: String) -> String {
    "/v1/objects/\(collection)/\(id)?consistency_level=ALL\(tenantQuery)"
  }
}
