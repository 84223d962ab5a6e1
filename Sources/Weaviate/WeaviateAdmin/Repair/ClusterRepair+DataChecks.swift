import Basics
import WeaviateCopy
import JSON
import Weaviate

/// What `verify` has found out about the data so far.
struct DataCheck {
  /// By what was tested; a wait for one partition does not read again those that have passed.
  var results: [String: TestResult] = [:]
  /// The questions that no test can answer, each as a phrase.
  var unseen: Set<String> = []
  /// The partitions that a node counts, and of which it lists no object.
  var unlisted: Set<String> = []
  /// The way on for each problem that a report does not show.
  var next: [String: String] = [:]
  var content = ContentCheck()
  /// The files of repairs, once they are listed; no sample may permit their removal.
  var leftovers: ClusterRepair.Leftovers?
}

/// The checks that take too long for a report: every tenant, and every id and version.
extension ClusterRepair {
  /// The first problem with the data, with the count of all replicas that differ.
  func dataProblem(_ check: inout DataCheck) throws -> Pending? {
    let left: Leftovers = try check.leftovers ?? leftovers()
    check.leftovers = left
    // A sample could miss the conflicts that wait for an answer.
    check.content.isSample = try left.isEmpty && journal().disputed.isEmpty
    var first: Pending?
    for collection in try collections(on: nodes[0]) {
      let (active, inactive) = try tenants(of: collection, on: nodes[0])
      if inactive > 0 {
        check.content.hasInactiveTenants = true
        check.results["the data of \(inactive.counting("tenant")) of \(collection.name)"] =
          .unknown(.inactive)
      }
      for partition in active where check.results[partition.displayName] != .passed {
        let problem: Pending? =
          try problem(of: partition, in: collection, &check)
          ?? contentProblem(of: partition, in: collection, among: active.count, &check)
        check.results[partition.displayName] = problem == nil ? .passed : .failed
        guard let problem else { continue }
        first = Pending(first?.phrase ?? problem.phrase, count: (first?.count ?? 0) + problem.count)
        if problem.count == 0 { return first }
      }
    }
    return first
  }

  private func problem(
    of partition: CopyPartition, in collection: CollectionSchema, _ check: inout DataCheck
  ) throws -> Pending? {
    check.unlisted.remove(partition.displayName)
    var counts: [Int] = []
    for node in nodes {
      let page = try send(node, partition.pagePath(after: "", limit: 1))
      guard page.status == 200 else {
        return Pending("\(node.service) cannot read \(partition.displayName): \(page.message)")
      }
      let samples = JSONValue(page.body, leavingOut: ["properties"])?["objects"]?.elements ?? []
      guard !node.isOn("DISABLE_GRAPHQL") else {
        check.results["the count of \(node.service), which has DISABLE_GRAPHQL,"] = .unknown(
          .graphQLOff)
        continue
      }
      guard let count = try upperBound(of: partition, on: node) else {
        return Pending("\(node.service) cannot count \(partition.displayName)")
      }
      // The count comes from the index of ids, which outlives deleted and lost objects alike.
      if count > 0, samples.isEmpty { check.unlisted.insert(partition.displayName) }
      if count > 0, samples.isEmpty, damage(of: node).newerImage != nil {
        return Pending(
          "\(node.service) counts \(count) objects in \(partition.displayName), but none can "
            + "be read; if that stays so, only a backup or an import brings them back")
      }
      counts.append(count)
    }
    guard nodes.count > 1, collection.factor > 1 || Set(counts).count > 1 else { return nil }
    do {
      if let problem = try replicaProblem(of: partition) {
        check.next[problem.phrase] = fillAdvice
        return problem
      }
    } catch RepairError.failed(let reason, _) {
      // A node that has just started can refuse a listing.
      return Pending(reason)
    }
    return nil
  }
}
