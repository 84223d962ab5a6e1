/// The expected and actual placement of one collection over all nodes.
package struct CollectionSurvey: Encodable, Equatable, Sendable {
  /// Whether the nodes agree on the collection.
  package enum Agreement: String, Encodable, Sendable {
    case yes, no
    /// A response that is needed is missing.
    case unknown
  }

  package var name: String
  package var factor: Int
  package var hasTenants: Bool
  /// Tenants by state; empty where they were not queried.
  package var tenants: [String: Int]
  /// Whether async replication is on; nil if unknown.
  package var isAsync: Bool?
  /// The nodes whose own schema holds it, sorted.
  package var schemaOn: [String]
  /// The nodes whose own schema was read, sorted.
  package var schemaQueried: [String]
  /// The number of shards seen.
  package var shards: Int
  /// Shards by node.
  package var distribution: [String: Int]
  /// The minimum number of replicas of any shard; nil without shards.
  package var minReplicas: Int?
  /// How many nodes a shard was assigned to; nil before 1.31.
  var assigned: Int?
  /// Shards that are not loaded, over all nodes.
  package var unloaded: Int
  /// Objects by node, as counted through it.
  package var objects: [String: Int]
  /// Objects in files by node: late by minutes, for display where nothing was counted.
  package var writtenObjects: [String: Int]
  package var agreement: Agreement
  /// Short descriptions of problems and caveats.
  package var issues: [String]

  /// The keys of `cluster --format json`.
  private enum CodingKeys: String, CodingKey {
    case factor, hasTenants, tenants, schemaOn, shards, distribution, objects, issues
    case name = "collection"
    case isAsync = "asyncReplication"
    case schemaQueried = "schemaAsked"
    case minReplicas = "fewestReplicas"
    case unloaded = "notLoaded"
    case writtenObjects = "objectsInFiles"
    case agreement = "agrees"
  }

  /// All collections that any node knows, sorted by name.
  static func all(of cluster: ClusterView, _ placement: Placement) -> [CollectionSurvey] {
    let queried = cluster.views.filter { $0.localSchema != nil }.map(\.displayName)
    let held = shards(cluster)
    return placement.collections.map { collection in
      survey(collection, held[collection.name] ?? [:], cluster, schemaQueried: queried.sorted())
    }
  }

  private static func survey(
    _ collection: Placement.Collection, _ held: [String: [NodeStatus.Shard]],
    _ cluster: ClusterView, schemaQueried: [String]
  ) -> CollectionSurvey {
    let targets = held.values.joined().compactMap(\.asyncTargets)
    var survey = CollectionSurvey(
      name: collection.name, factor: collection.factor, hasTenants: collection.hasTenants,
      tenants: tenants(of: collection.name, cluster),
      isAsync: targets.contains { !$0.isEmpty } || collection.isAsync,
      schemaOn: collection.schemaOn, schemaQueried: schemaQueried,
      shards: Set(held.values.joined().map(\.name)).count,
      distribution: held.mapValues(\.count),
      minReplicas: collection.shards.filter { !$0.mayBeElsewhere }.map(\.nodes.count).min(),
      unloaded: held.values.joined().count { $0.isLoaded == false }, objects: collection.counts,
      writtenObjects: held.mapValues { $0.reduce(0) { $0 + $1.writtenObjects } },
      agreement: .unknown, issues: [])
    let stated = held.values.joined().compactMap(\.assignedReplicas).max()
    let listed = collection.shards.map(\.assigned.count).max().flatMap { $0 > 0 ? $0 : nil }
    survey.assigned = listed ?? stated
    survey.evaluate(collection, nodes: cluster.nodeCount)
    // Shards load lazily, so unloaded ones matter only if the collection cannot be counted.
    let isUncounted = cluster.views.contains { $0.failures[.count(collection.name)] != nil }
    if isUncounted, !collection.areCountsExact, survey.agreement == .yes {
      survey.agreement = .unknown
    }
    if survey.unloaded > 0, isUncounted {
      survey.issues.append("\(survey.unloaded) shards cannot be loaded, or not yet")
    }
    let unreadable = cluster.views.filter { $0.unreadable.contains(collection.name) }
    if !unreadable.isEmpty {
      let names = unreadable.map(\.displayName).joined(separator: ", ")
      let isReadElsewhere: Bool = cluster.views.contains { $0.hasObject[collection.name] == true }
      if survey.agreement != .no { survey.agreement = isReadElsewhere ? .no : .unknown }
      survey.issues.append("counted, but no object can be read on \(names)")
    }
    return survey
  }

  private static func tenants(of collection: String, _ cluster: ClusterView) -> [String: Int] {
    let states = cluster.views.compactMap { $0.tenantStates[collection] }.first ?? [:]
    return states.values.reduce(into: [:]) { $0[$1, default: 0] += 1 }
  }

  /// The shards by collection and node; a node's own response takes precedence.
  private static func shards(_ cluster: ClusterView) -> [String: [String: [NodeStatus.Shard]]] {
    var result: [String: [String: [NodeStatus.Shard]]] = [:]
    for view in cluster.listing {
      for node in view.nodes ?? [] {
        for (collection, shards) in Dictionary(grouping: node.shards ?? [], by: \.collection)
        where result[collection]?[node.name] == nil || view.node == node.name {
          result[collection, default: [:]][node.name] = shards
        }
      }
    }
    return result
  }

  // MARK: Agreement

  private mutating func evaluate(_ collection: Placement.Collection, nodes: Int) {
    var differs = false
    var isUnknown = schemaQueried.count < nodes
    if schemaOn.count < schemaQueried.count {
      differs = true
      let absent = schemaQueried.filter { !schemaOn.contains($0) }
      issues.append("unknown to \(absent.joined(separator: ", "))")
    }
    if collection.hasTenants {
      checkTenants(&isUnknown)
    } else {
      if let minReplicas, minReplicas < min(factor, nodes), factor > 1 {
        differs = true
        issues.append("\(minReplicas) of \(factor) replicas" + assignment)
      }
      if collection.shards.isEmpty { isUnknown = true }
      if collection.shards.contains(where: \.mayBeElsewhere) {
        isUnknown = true
        issues.append("replicas on nodes that could not be asked")
      }
    }
    checkObjects(collection, nodes: nodes, &differs, &isUnknown)
    if factor > nodes, nodes > 0 { issues.append("factor \(factor) on \(nodes) nodes") }
    agreement = differs ? .no : isUnknown ? .unknown : .yes
  }

  /// Why there are fewer replicas than the factor, if the server reports its assignment.
  private var assignment: String {
    guard let assigned else { return "" }
    return assigned < factor
      ? ", and only \(assigned) assigned: the factor was never applied"
      : ", although \(assigned) are assigned"
  }

  /// Checks the tenants; inactive ones list no shard, so fewer replicas prove nothing.
  private mutating func checkTenants(_ isUnknown: inout Bool) {
    if factor > 1, let minReplicas, minReplicas < factor {
      isUnknown = true
      issues.append("some tenants have shards on fewer nodes: inactive there, or missing")
    }
    let hot = tenants["HOT", default: 0] + tenants["ACTIVE", default: 0]
    if !tenants.isEmpty, hot < tenants.values.reduce(0, +) {
      issues.append("only the shards of active tenants are visible")
    }
  }

  private mutating func checkObjects(
    _ collection: Placement.Collection, nodes: Int, _ differs: inout Bool, _ isUnknown: inout Bool
  ) {
    if collection.objectsDiffer {
      differs = true
      let lacksRepair = factor > 1 && isAsync != true
      issues.append(
        (collection.comparison?.phrase ?? "the nodes report different counts")
          + (lacksRepair ? ", and no async replication repairs that" : ""))
      return
    }
    if let difference = collection.contentDifference {
      differs = true
      issues.append(difference)
    }
    if objects.isEmpty, !hasTenants, shards > 0 || !schemaOn.isEmpty { isUnknown = true }
    guard nodes > 1, !differs else { return }
    var gap: String? = collection.comparisonGap
    if collection.isUndecided { gap = "the counts differ, and not all ids were compared" }
    let mayHaveObjects: Bool = hasTenants ? shards > 0 : objects.values.contains { $0 > 0 }
    if gap == nil, !isUnknown, factor > 1, mayHaveObjects, collection.comparison == nil {
      gap = "its objects were not compared"
    }
    guard let gap else { return }
    isUnknown = true
    issues.append("\(gap); run `logtriage cluster verify`")
  }
}
