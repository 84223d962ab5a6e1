import WeaviateCopy
import JSON
import Weaviate

/// What `verify` has found out about the data so far.
struct DataCheck {
  /// The partitions that passed; a wait for another one does not read them again.
  var passed: Set<String> = []
  /// What was not looked at, each as a phrase.
  var unseen: Set<String> = []
  /// The objects of each collection without tenants.
  var counts: [String: Int] = [:]
  /// The way on for each problem that a report does not show.
  var next: [String: String] = [:]
}

/// The checks that take too long for a report: every tenant, and every id and version.
extension ClusterRepair {
  /// The first problem with the data.
  func dataProblem(_ check: inout DataCheck) throws -> String? {
    for collection in try collections(on: nodes[0]) {
      let (active, inactive) = try tenants(of: collection, on: nodes[0])
      if inactive > 0 { check.unseen.insert("\(inactive) inactive tenants of \(collection.name)") }
      for partition in active where !check.passed.contains(partition.displayName) {
        if let problem = try problem(of: partition, in: collection, &check) { return problem }
        check.passed.insert(partition.displayName)
      }
    }
    return nil
  }

  private func problem(
    of partition: CopyPartition, in collection: CollectionSchema, _ check: inout DataCheck
  ) throws -> String? {
    var counts: [Int] = []
    for node in nodes {
      let page = try send(node, partition.pagePath(after: "", limit: 1))
      guard page.status == 200 else {
        return "\(node.service) cannot read \(partition.displayName): \(page.message)"
      }
      let samples = JSONValue(page.body, leavingOut: ["properties"])?["objects"]?.elements ?? []
      guard !node.isOn("DISABLE_GRAPHQL") else {
        check.unseen.insert("counts on \(node.service) (DISABLE_GRAPHQL is set)")
        continue
      }
      guard let count = try count(partition, on: node) else {
        return "\(node.service) cannot count \(partition.displayName)"
      }
      // The count comes from the index of ids, which can outlive the objects.
      if count > 0, samples.isEmpty {
        return "\(node.service) counts \(count) objects in \(partition.displayName), but none can "
          + "be read; if that stays so, only a backup or an import brings them back"
      }
      counts.append(count)
    }
    if !collection.hasTenants { check.counts[collection.name] = counts.max() }
    do {
      if collection.factor > 1, nodes.count > 1, let problem = try replicaProblem(of: partition) {
        check.next[problem] = "Run `\(command("fill --read --yes"))`, and then {command} again"
        return problem
      }
    } catch RepairError.failed(let reason, _) {
      // A node that has just started can refuse a listing.
      return reason
    }
    if Set(counts).count > 1 {
      let numbers: String = counts.map(String.init).joined(separator: ", ")
      check.unseen.insert("why a filter counts \(numbers) objects of \(partition.displayName)")
    }
    return nil
  }
}
