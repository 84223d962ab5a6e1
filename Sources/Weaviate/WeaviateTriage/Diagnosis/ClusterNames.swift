import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import StackModel
import Weaviate

/// Computes the `{weaviate.…}` values of remedy steps: all nodes, those that keep their data in a
/// repair, a working node, and the collections to fill.
struct ClusterNames {
  private let nodes: [ClusterNode]
  private let reading: ClusterReading
  private let findings: FindingSet
  private let repair: RepairEvidence?
  /// The name of the compose project, where it is known.
  private let project: String?

  init(
    _ reading: ClusterReading, _ layout: ClusterLayout, _ findings: FindingSet,
    _ evidence: StackEvidence, _ repair: RepairEvidence?
  ) {
    self.repair = repair
    self.reading = reading
    self.findings = findings
    let inspections = evidence.engine.inspections.values
    let nodes = ClusterNode.all(in: layout, inspections)
    self.nodes = nodes
    let containers = inspections.filter { container in
      nodes.contains { $0.service == container.service }
    }
    project = ProjectLabels(containers).name ?? evidence.project?.name?.value
  }

  /// Adds the names to the values of steps, and returns the stack's repair commands.
  func add(to steps: inout StepValues, _ stack: Deployment) -> ClusterCommands {
    steps.apiKey = ClusterKey.key(of: nodes, stack)
    if !nodes.isEmpty { addNodes(to: &steps, stack) }
    let collections = reading.placement.collections
    let commands = ClusterCommands(
      stack: stack, values: steps, nodes: nodes,
      mayHaveReplicas: repair?.progress != nil || collections.isEmpty
        || collections.contains { $0.factor > 1 },
      lost: findings.all("weaviate/shards-emptied").flatMap { $0.values["parts"] ?? [] })
    steps.shell = ClusterShell.texts(wantsKey: steps.apiKey != nil)
    commands.add(to: &steps)
    if let files = steps.names["weaviate.damaged.segments"] {
      steps.options["weaviate.segment-options"] = files.filter(ShellWord.isSafe).flatMap {
        ["--segment", $0]
      }
    }
    return commands
  }

  private func addNodes(to steps: inout StepValues, _ stack: Deployment) {
    let founder = nodes.first(where: \.isFounder)
    // A stop empties a tmpfs, so such a node is never restarted for the sake of another.
    let inMemory = Set(stack.services.filter(\.dataLoss.isInMemory).map(\.service))
    let joiner = nodes.first { $0.hasJoin && !$0.isFounder && !inMemory.contains($0.service) }
    let canStopAll = !nodes.contains { inMemory.contains($0.service) }
    steps.names["serving"] = serving
    for node in nodes {
      steps.services[node.service] = node.row
      // Only the node without CLUSTER_JOIN needs a peer to contact it after a restart.
      if !node.hasJoin, let joiner { steps.services[node.service]?["fetcher"] = [joiner.service] }
    }
    steps.lists["weaviate.nodes"] = nodes.map(\.row)
    for (name, ids) in Self.affected {
      let services = Set(ids.flatMap { findings.all($0) }.compactMap { $0.subject?.name })
      let affected = nodes.filter { services.contains($0.service) }
      steps.lists["weaviate.\(name)"] = affected.map(\.row)
      steps.names["weaviate.\(name).services"] = affected.map(\.service)
    }
    var names: [String: [String]?] = [
      "services": nodes.map(\.service), "ports": all(nodes, \.port), "pairs": all(nodes, \.pair),
      // Set only for several nodes; steps about swapped addresses depend on it.
      "together": nodes.count > 1 && canStopAll ? nodes.map(\.service) : nil,
      "count": ["\(nodes.count)"], "project": project.map { [$0] },
      "old-container": ["\(project ?? "weaviate")-before-repair"],
      "named": all(nodes, \.named), "addresses": all(nodes, \.address),
      "first.service": founder.map { [$0.service] },
      "first.port": founder?.port.map { [$0] }, "free-port": [freePort(stack)],
      "any.port": (working ?? nodes.first)?.port.map { [$0] },
    ]
    if let paths = all(nodes, \.dataPath), Set(paths).count == 1 { names["data-path"] = [paths[0]] }
    names.merge(kept(&steps)) { $1 }
    for (key, value) in working?.row ?? [:] { names["sound.\(key)"] = value }
    names.merge(collections) { $1 }
    names.merge(damage) { $1 }
    let old = Set(Self.oldNames.flatMap { findings.all($0) }.flatMap { $0.values["old"] ?? [] })
    if old.count > 1 { names["old-names"] = old.sorted() }
    names.merge(lostVoters(stack)) { $1 }
    for (name, values) in names {
      if let values, !values.isEmpty { steps.names["weaviate.\(name)"] = values }
    }
  }

  /// The findings that show which nodes have a fault.
  ///
  /// A step that changes data must never act on a node that only reports the fault.
  private static let affected = [
    "with-damaged-store": ["weaviate/raft/store-corrupt"],
    "with-damaged-shards": ["weaviate/storage/segment-of-shard"],
    "with-damaged-counts": ["weaviate/storage/property-lengths-corrupt"],
    "read-only": [
      "weaviate/api/shards-read-only", "weaviate/disk/set-readonly", "weaviate/memory/set-readonly",
    ],
    "with-old-data": [OldDataFindings.keptID],
    "alone": ["weaviate/api/alone-in-gossip"],
    "missing": ["weaviate/api/node-missing", "weaviate/api/unreachable"],
  ]

  private static let oldNames = [
    "weaviate/api/configuration-of-other-names", "weaviate/logs/state-of-other-name",
  ]

  /// One value per node; nil if any is unknown, because a command must cover all nodes.
  private func all(_ nodes: [ClusterNode], _ value: (ClusterNode) -> String?) -> [String]? {
    let values = nodes.compactMap(value)
    return values.count == nodes.count ? values : nil
  }

  /// A port of the host that no service of the stack publishes.
  private func freePort(_ stack: Deployment) -> String {
    let taken = Set(stack.services.flatMap(\.hostPorts))
    return (18_080..<18_180).lazy.map { "\($0)" }.first { !taken.contains($0) } ?? "18080"
  }

  /// The values for recreating the services of stored voters, taken from a remaining service.
  private func lostVoters(_ stack: Deployment) -> [String: [String]?] {
    let found = ["voters-without-service", "node-left"].flatMap {
      findings.all("weaviate/api/\($0)")
    }
    let lost = Set(found.flatMap { $0.values["voters"] ?? [] }).sorted()
    guard !lost.isEmpty, let remaining = nodes.first, let service = stack[remaining.service] else {
      return [:]
    }
    let voters = (nodes.compactMap(\.name) + lost).sorted()
    return [
      "lost-voters": lost, "all-voters": [voters.joined(separator: ",")],
      "all-count": ["\(voters.count)"], "left.service": [remaining.service],
      "left.node": remaining.name.map { [$0] }, "left.port": remaining.port.map { [$0] },
      "left.volume": service.mounts.first { $0.target == remaining.dataPath }.map { [$0.source] },
      "left.image": service.image.map { [$0] },
      "left.address": [
        "\(remaining.service):\(service.environment?["CLUSTER_GOSSIP_BIND_PORT"] ?? "7946")"
      ],
    ]
  }

  // MARK: Roles of nodes

  /// The nodes that keep their data, and those whose data is set aside.
  ///
  /// Without schemas the founder is kept: the others' data is copied back anyway.
  private func kept(_ steps: inout StepValues) -> [String: [String]?] {
    let open = repair?.kept(of: nodes.map(\.service), reading.cluster, findings)
    let (services, voters) = open ?? (reading.keptServices, reading.keptVoters)
    let kept = nodes.filter {
      services.isEmpty && open == nil ? $0.isFounder : services.contains($0.service)
    }
    let aside = nodes.filter { node in !kept.contains { $0.service == node.service } }
    steps.lists["weaviate.aside"] = aside.map(\.row)
    func votes(_ node: ClusterNode) -> Bool { voters.contains(node.name ?? "") }
    var early: [ClusterNode] = kept + aside.filter(\.isFounder)
    let lacking: Int = max(0, voters.count / 2 + 1 - early.count(where: votes))
    early += aside.filter { !$0.isFounder && votes($0) }.prefix(lacking)
    // If a merge left no node a schema, the objects of each can only be read from a folder aside.
    let keepsNone = !findings.all("weaviate/api/schema-empty-while-led").isEmpty
    return [
      "merged.services": (keepsNone ? nodes : aside).map(\.service),
      "kept.service": (kept.first ?? early.first).map { [$0.service] },
      "kept.port": kept.lazy.compactMap(\.port).first.map { [$0] },
      "aside.services": aside.map(\.service), "aside.pairs": all(aside, \.named),
      "majority.services": early.map(\.service),
    ]
  }

  /// The services that respond to API requests; without responses, the last one that served.
  private var serving: [String] {
    let responding = reading.cluster.views.filter(\.isReachable).map(\.service)
    guard responding.isEmpty else { return responding }
    let latest = findings.all("weaviate/startup/serving").max {
      $0.last?.nanoseconds ?? 0 < $1.last?.nanoseconds ?? 0
    }
    return latest?.subject.map { [$0.name] } ?? []
  }

  /// A working node to copy data from.
  private var working: ClusterNode? {
    let ready = reading.cluster.views.filter { $0.ready == 200 }.map(\.service)
    return nodes.first { ready.contains($0.service) }
  }

  // MARK: Collections

  private var collections: [String: [String]?] {
    let every = reading.placement.collections
    let all = every.filter { !$0.hasTenants }
    let unequal = all.filter { $0.factor > 1 && $0.objectsDiffer }
    return [
      // The collections without replicas, which no peer can restore on an emptied node.
      "single": every.isEmpty
        ? ["collections with factor 1"] : every.filter { $0.factor < 2 }.map(\.name),
      "collections": all.map(\.name), "replicated": all.filter { $0.factor > 1 }.map(\.name),
      // An old node may lack a replica of some shard of these, and cannot list them then.
      "partial": every.filter { $0.factor > 1 && $0.factor < nodes.count }.map(\.name),
      "unequal": unequal.map(\.name),
      // Tenants are filled like all others, but counted one by one.
      "filled": every.filter { $0.factor > 1 }.map(\.name),
    ]
  }

  /// The folders and files of damaged shards, grouped by whether another copy exists.
  ///
  /// One exists if the collection is replicated and the shard is damaged on one node only.
  private var damage: [String: [String]?] {
    let found = findings.all("weaviate/storage/segment-of-shard")
    var holders: [String: Set<Subject?>] = [:]
    for finding in found {
      for shard in finding.values["index"] ?? [] {
        holders[shard, default: []].insert(finding.subject)
      }
    }
    let factors = Dictionary(
      reading.placement.collections.map { ($0.name.lowercased(), $0.factor) }
    ) { first, _ in first }
    func factor(_ shard: String) -> Int? {
      // `a_b_1` may be a shard of `a` or of `a_b`; the lower factor moves no last copy.
      factors.filter { shard.hasPrefix($0.key + "_") }.values.min()
    }
    let files = Set(found.flatMap { $0.values["path"] ?? [] }).sorted()
    return [
      "damaged.replicated": holders.filter { $0.value.count == 1 && (factor($0.key) ?? 0) > 1 }
        .keys.sorted(),
      "damaged.segments": files,
      "damaged.files": holders.contains { $0.value.count > 1 || factor($0.key) == 1 } ? files : nil,
    ]
  }
}
