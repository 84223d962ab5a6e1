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
  /// The partitions whose idle replicas list the same objects, and count them differently.
  var miscounts: [String: Miscount] = [:]
  /// The objects of each collection without tenants.
  var counts: [String: Int] = [:]
  /// The way on for each problem that a report does not show.
  var next: [String: String] = [:]
}

/// The counts of a filter that differ between replicas.
struct Miscount {
  var phrase: String
  var collection: CollectionSchema
  /// The node whose count is farthest from the objects that are listed.
  var node: RepairNode
}

/// The checks that take too long for a report: every tenant, and every id and version.
extension ClusterRepair {
  /// The first problem with the data.
  func dataProblem(_ check: inout DataCheck) throws -> Pending? {
    for collection in try collections(on: nodes[0]) {
      let (active, inactive) = try tenants(of: collection, on: nodes[0])
      if inactive > 0 {
        check.results["the data of \(inactive.counting("tenant")) of \(collection.name)"] =
          .unknown(.inactive)
      }
      for partition in active where check.results[partition.displayName] != .passed {
        let problem: Pending? = try problem(of: partition, in: collection, &check)
        check.results[partition.displayName] = problem == nil ? .passed : .failed
        if let problem { return problem }
      }
    }
    return nil
  }

  private func problem(
    of partition: CopyPartition, in collection: CollectionSchema, _ check: inout DataCheck
  ) throws -> Pending? {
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
      guard let count = try count(partition, on: node) else {
        return Pending("\(node.service) cannot count \(partition.displayName)")
      }
      // The count comes from the index of ids, which can outlive the objects.
      if count > 0, samples.isEmpty {
        return Pending(
          "\(node.service) counts \(count) objects in \(partition.displayName), but none can "
            + "be read; if that stays so, only a backup or an import brings them back")
      }
      counts.append(count)
    }
    if !collection.hasTenants { check.counts[collection.name] = counts.max() }
    do {
      if collection.factor > 1, nodes.count > 1, let problem = try replicaProblem(of: partition) {
        check.next[problem.phrase] =
          "Run `\(command("fill --read --yes"))`, and then {command} again"
        return problem
      }
    } catch RepairError.failed(let reason, _) {
      // A node that has just started can refuse a listing.
      return Pending(reason)
    }
    if counts.count == nodes.count, Set(counts).count > 1 {
      check.miscounts[partition.displayName] = try miscount(of: partition, in: collection, counts)
    }
    return nil
  }

  /// Counts again; beside a writer, equal replicas pass through a common number.
  private func miscount(
    of partition: CopyPartition, in collection: CollectionSchema, _ first: [Int]
  )
    throws -> Miscount?
  {
    var seen: [[Int]] = first.map { [$0] }
    for _ in 0..<3 {
      host.pause(1)
      for (index, node) in nodes.enumerated() {
        if let count = try count(partition, on: node) { seen[index].append(count) }
      }
      let highestLow: Int = seen.compactMap { $0.min() }.max() ?? 0
      if seen.allSatisfy({ $0.max() ?? 0 >= highestLow }) { return nil }
    }
    let listed: Int = try forEachDifference(in: partition) { _ in }
    let counts: [Int] = seen.compactMap(\.last)
    let farthest = zip(nodes, counts).max { abs($0.1 - listed) < abs($1.1 - listed) }
    let numbers: String = zip(nodes, counts).map { "\($0.service) \($1)" }.joined(separator: ", ")
    return Miscount(
      phrase: "a filter miscounts the \(listed) objects of \(partition.displayName) (\(numbers))",
      collection: collection, node: farthest?.0 ?? nodes[0])
  }
}
