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
}

/// The checks of objects, replicas and vector indexes; they change nothing.
extension ClusterRepair {
  /// The first problem with the data, with the step that mends it.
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
    var samples: [JSONValue] = []
    for node in nodes {
      let page = try send(node, partition.pagePath(after: "", limit: 10))
      guard page.status == 200 else {
        return "\(node.service) cannot read \(partition.displayName): \(page.message)"
      }
      samples = JSONValue(page.body, leavingOut: ["properties"])?["objects"]?.elements ?? []
      guard !node.isOn("DISABLE_GRAPHQL") else {
        check.unseen.insert("counts and vector indexes on \(node.service) (DISABLE_GRAPHQL is set)")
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
        return "\(problem); `\(command("fill --read --yes"))` mends that"
      }
    } catch RepairError.failed(let reason, _) {
      // A node that has just started can refuse a listing.
      return reason
    }
    return try countProblem(of: partition, counts) ?? searchProblem(of: partition, samples, &check)
  }

  /// Counts that differ although the objects do not: an index of ids is wrong.
  private func countProblem(of partition: CopyPartition, _ counts: [Int]) throws -> String? {
    guard let most = counts.max(), most != counts.min(), counts.count == nodes.count else {
      return nil
    }
    // While clients write, each node has to reach what the fullest one held a moment ago.
    guard try nodes.contains(where: { try count(partition, on: $0) ?? 0 < most }) else {
      return nil
    }
    let pairs: [(RepairNode, Int)] = Array(zip(nodes, counts))
    let numbers: String = pairs.map { "\($0.0.service) \($0.1)" }.joined(separator: ", ")
    let problem = "the counts of \(partition.displayName) differ (\(numbers))"
    let odd: [RepairNode] = pairs.filter { pair in counts.count { $0 == pair.1 } == 1 }.map(\.0)
    return odd.count == 1 ? "\(problem); \(replacement(of: partition, on: odd[0]))" : problem
  }

  private func replacement(of partition: CopyPartition, on node: RepairNode) -> String {
    let words: [String] = ["--collection", partition.collection, node.service]
    return "`\(command("repair-shards --yes", words))` builds its indexes there anew"
  }

  /// Searches each vector index, through each node, for the neighbours of an object that it has.
  private func searchProblem(
    of partition: CopyPartition, _ samples: [JSONValue], _ check: inout DataCheck
  ) throws -> String? {
    // By the name of a vector, an object that has it; the vector without a name has "".
    var probes: [String: String] = [:]
    for object in samples {
      guard let id = object["id"]?.string, ReplicaDifference.isID(id) else { continue }
      if object["vector"]?.elements.isEmpty == false { probes[""] = id }
      for name in (object["vectors"]?.members ?? [:]).keys where NodeQuery.isPlain(name) {
        probes[name] = id
      }
    }
    let name = partition.collection
    if probes.isEmpty, !samples.isEmpty {
      check.unseen.insert("the vector index of \(name), whose first objects have no vector")
    }
    for (vector, id) in probes.sorted(by: { $0.key < $1.key }) {
      let target: String = vector.isEmpty ? "" : #",targetVectors:["\#(vector)"]"#
      let index: String = vector.isEmpty ? "the vector index" : "the vector index \(vector)"
      let near = #"\#(partition.tenantArgument)nearObject:{id:"\#(id)"\#(target)},limit:1"#
      let body = HTTPRequest.graphQLBody("{Get{\(name)(\(near)){_additional{id}}}}")
      for node in nodes where !node.isOn("DISABLE_GRAPHQL") {
        let response = JSONValue(try send(node, "/v1/graphql", .post, body: body).body)
        guard let rows = response?["data"]?["Get"]?[name], rows.isArray else {
          check.unseen.insert("\(index) of \(name), which \(node.service) refuses to search")
          continue
        }
        guard rows.elements.isEmpty else { continue }
        return "\(index) of \(partition.displayName) finds nothing on \(node.service); "
          + replacement(of: partition, on: node)
      }
    }
    return nil
  }
}
