import Basics
import Diagnosis
import Docker
import Findings
import Remedies
import StackModel
import WeaviateAdmin

/// Completes the remedy of any cause, so that all members run and stay together after it.
struct ClusterPlan {
  private let base: EvidenceBase
  private let layout: ClusterLayout
  private let nodes: [DeployedService]

  /// The checks below `compose/weaviate/` whose changes let an emptied node find the others.
  private static let membershipChecks: [String] = [
    "raft-join-unset", "raft-join-differs", "raft-join-incomplete", "raft-expect-low",
    "raft-expect-differs", "join-unset", "join-unset-everywhere", "join-self", "join-host-unknown",
    "join-host-other-product", "join-port-wrong", "join-malformed",
  ]
  private static let fillTimeout = "ASYNC_REPLICATION_PROPAGATION_TIMEOUT"

  init(_ base: EvidenceBase, _ layout: ClusterLayout) {
    self.base = base
    self.layout = layout
    nodes = base.clusterNodes.sorted().compactMap { base.stack[$0] }
  }

  /// A remedy as its cause file has it, with the settings and steps that this cluster needs.
  func completed(_ remedy: Remedy) -> Remedy {
    var remedy = nodes.count == 1 ? forSingleNode(remedy) : withStopGrace(withMembership(remedy))
    let calls: [ClusterCall] = remedy.steps.flatMap { $0.clusterCalls ?? [] }
    let isOff: Bool =
      base.products["weaviate"]?.contains { VersionRange("<1.38")?.contains($0) == true } ?? false
    if isOff, remedy.joinsCluster, let fill = remedy.steps.firstIndex(where: { $0.runs(.fill) }) {
      remedy.steps[fill].task += " by async replication, which stays on"
    } else if isOff, calls.contains(where: { $0.verb == .fill && !$0.arguments.contains("--read") })
    {
      remedy.title +=
        ". If the replicas of a collection hold different data, the repair also turns on async replication, which keeps them in sync, and leaves it on"
    }
    return remedy
  }

  /// Adds the membership settings before emptied nodes start, which would found a cluster again.
  private func withMembership(_ remedy: Remedy) -> Remedy {
    let checked: [SettingChange] = Self.membershipChecks.flatMap {
      base.findings.all("compose/weaviate/\($0)")
    }
    .flatMap(\.fixes)
    let fixes: [SettingChange] = (layout.linkingChanges + checked).distinct {
      [$0.service, $0.path]
    }
    guard let start = remedy.steps.firstIndex(where: { $0.runs(.start) }), !fixes.isEmpty else {
      return remedy
    }
    var remedy = remedy
    let all = [layout.linkingChanges, remedy.changes, checked, fillSettings(remedy)]
    remedy.changes = all.flatMap { $0 }.distinct {
      [$0.service, $0.path]
    }
    if !fillSettings(remedy).isEmpty { remedy.precautions.append(Self.fillTimeout) }
    guard !remedy.steps.contains(where: \.appliesEdits) else { return remedy }
    var writer = StepWriter(
      StepScope(stack: base.stack, services: [fixes[0].service]), changes: fixes)
    var edit = StepTemplate("Give all nodes the settings for one cluster")
    edit.settings = []
    remedy.steps.insert(contentsOf: writer.steps([edit]), at: start)
    return remedy
  }

  /// A repair that edits all nodes anyway also keeps later stops from killing one.
  private func withStopGrace(_ remedy: Remedy) -> Remedy {
    let edited = Set(remedy.changes.map(\.service))
    guard edited.isSuperset(of: base.clusterNodes), !edited.isEmpty,
      remedy.steps.contains(where: { $0.runs(.start) || $0.runs(.up) || $0.runs(.restart) })
    else { return remedy }
    var remedy = remedy
    remedy.changes = (remedy.changes + layout.graceChanges).distinct { [$0.service, $0.path] }
    remedy.precautions += layout.graceChanges.map(\.path).distinct()
    return remedy
  }

  /// Whether a step may stop a node.
  func restartsNode(_ remedy: Remedy) -> Bool {
    let calls: [ClusterCall] = remedy.steps.flatMap { $0.clusterCalls ?? [] }
    return calls.contains { ![.wait, .verify, .serveOld].contains($0.verb) }
      || remedy.operations.contains { operation in
        (operation.recreates || operation.action == .restart)
          && base.clusterNodes.contains(operation.service.service)
      }
  }

  /// A round of async replication that times out leaves objects unindexed, so new containers get longer.
  private func fillSettings(_ remedy: Remedy) -> [SettingChange] {
    let versions: [SoftwareVersion] = base.products["weaviate"] ?? []
    guard remedy.steps.contains(where: { $0.runs(.fill) }),
      versions.allSatisfy({ VersionRange(">=1.29")?.contains($0) == true })
    else { return [] }
    return nodes.filter { $0.environment?[Self.fillTimeout] == nil }.map {
      .environment($0.service, Self.fillTimeout, "1h")
    }
  }

  /// A single node has no peers, so an edit needs only its recreation, and the usual proof.
  private func forSingleNode(_ remedy: Remedy) -> Remedy {
    let needed = remedy.steps.filter { $0.kind != .optional }
    guard needed.count > 1, needed[0].kind == .edit, remedy.cause.hasPrefix("weaviate/"),
      remedy.changes.allSatisfy({ $0.service == nodes[0].service }),
      !needed[1].operations.isEmpty, needed[1].operations.allSatisfy({ $0.action == .update }),
      needed.dropFirst(2).allSatisfy({ $0.runs(.verify) })
    else { return remedy }
    let recreation = Remedy.Step(
      "Recreate \(nodes[0].service), with the same volume",
      operations: [base.stack.operation(.recreate(.named), on: nodes[0])])
    var remedy = remedy
    remedy.steps = [needed[0], recreation] + remedy.steps.filter { $0.kind == .optional }
    return remedy
  }

  // MARK: Starts

  /// The start of a project without containers, whose volumes may belong to an open repair.
  func requiringInspectionBeforeStart(_ remedy: Remedy) -> Remedy {
    var remedy = remedy
    let create: String? = ShellWord.line(base.stack.compose + ["create"])
    guard remedy.cause == "compose/not-started" else {
      remedy.warn(
        "Before any start, run `\(create ?? "docker compose create")` and logtriage again: the "
          + "volumes of the nodes may belong to an unfinished repair.")
      return remedy
    }
    let task = "Create the containers without starting them, and run logtriage again"
    remedy.warn(
      "The nodes have data, and only a container shows whether a repair has moved some of it to "
        + "before-repair. A start during such a repair can lose collections.")
    remedy.title = task
    remedy.steps = [Remedy.Step(task, command: create)]
    remedy.isApplicable = false
    return remedy
  }

  /// The remedy with one `cluster up` for all that it starts or recreates of the nodes.
  ///
  /// Nil if it starts no node, or that command cannot work on this stack.
  func keepingAddresses(_ remedy: Remedy) -> Remedy? {
    func startsNode(_ operation: ContainerOperation) -> Bool {
      guard base.clusterNodes.contains(operation.service.service) else { return false }
      if case .recreate = operation.action { return true }
      return [.start, .restart].contains(operation.action)
    }
    let indices = remedy.steps.indices.filter {
      remedy.steps[$0].kind == .automatic && remedy.steps[$0].operations.contains(where: startsNode)
    }
    let own = indices.flatMap { remedy.steps[$0].operations }.filter(startsNode)
    // Where no address has to be kept, only a recreation needs the command, for its guard.
    let recreated = Set(own.filter(\.recreates).map(\.service.service))
    let guarded: ClusterCall? =
      recreated.isSubset(of: remedy.copiedServices) ? nil : RecreationGuard(base).up
    guard let first = indices.first,
      let up = base.values.clusterCalls[ClusterVerb.up.name] ?? guarded
    else { return nil }
    var remedy = remedy
    for index in indices.reversed() {
      let rest = remedy.steps.remove(at: index).operations.filter { !startsNode($0) }
      guard let verb = rest.first?.verb else { continue }
      let names = rest.map(\.service.service).joined(separator: ", ")
      remedy.steps.insert(Remedy.Step("\(verb) \(names)", operations: rest), at: index)
    }
    let fills: Bool = remedy.steps.contains { $0.runs(.fill) }
    guard let start = step(running: up, for: own, beforeFill: fills) else { return nil }
    remedy.steps.insert(start, at: first)
    return remedy
  }

  /// The step for some operations on nodes, which also starts the members that are stopped.
  private func step(running up: ClusterCall, for operations: [ContainerOperation], beforeFill: Bool)
    -> Remedy.Step?
  {
    let stopped = nodes.filter { $0.inspection?.state.isRunning == false }
    let all =
      (operations.filter(\.recreates) + operations
      + stopped.map { base.stack.operation(.start, on: $0) })
      .distinct(by: \.service.service)
    let names: [String] = all.map(\.service.service)
    guard names.allSatisfy(ShellWord.isSafe) else { return nil }
    var calls = [up.adding(Self.arguments(all))]
    // A node without CLUSTER_JOIN stays alone, unless a peer starts after it.
    if names.count == 1, base.values.services[names[0]]?["fetcher"] != nil,
      let rejoin = base.values.clusterCalls[ClusterVerb.rejoin.name]
    {
      calls.append(rejoin.adding(["--yes", names[0]]))
    }
    // Old nodes ignore the protection of a start, so no client may run before the check.
    let isOld: Bool = (base.products["weaviate"] ?? []).contains(where: ClusterRepair.keepsStrategy)
    if isOld, !beforeFill, !stopped.isEmpty,
      let fill = base.values.clusterCalls[ClusterVerb.fill.name]
    {
      calls.append(fill.adding(["--read", "--yes"]))
    }
    let named: [String] = all.filter { $0.verb == all[0].verb }.map(\.service.service)
    let task =
      "\(all[0].verb) \(named.joined(separator: ", "))"
      + (names == named ? "" : ", and start the other nodes")
    let why: String =
      nodes.count > 1
      ? "the command keeps the IP addresses that RAFT has stored"
      : "the command refuses if the new container would lose data"
    var step = Remedy.Step(
      task, why: why, command: calls.compactMap(\.line).joined(separator: "\n"))
    step.clusterCalls = calls
    (step.kind, step.operations, step.isResumable) = (.automatic, all, true)
    return step
  }

  /// The arguments with which `cluster up` carries out some operations.
  private static func arguments(_ operations: [ContainerOperation]) -> [String] {
    let restarted: [String] = operations.filter { $0.action == .restart }.map(\.service.service)
    var options: [String] =
      restarted.isEmpty ? [] : ["--restart", restarted.joined(separator: ",")]
    for case .recreate(let image, let isForced) in operations.map(\.action) {
      if isForced { options.append("--force-recreate") }
      if image == .built || image == .newest { options.append("--build") }
      if image == .newest { options.append("--pull") }
    }
    let arguments = options.distinct() + operations.filter(\.recreates).map(\.service.service)
    return arguments.isEmpty ? ["--no-recreate"] : arguments
  }
}

extension Remedy {
  /// Adds a sentence to its danger.
  mutating func warn(_ sentence: String) {
    caution = caution.map { "\($0) \(sentence)" } ?? sentence
  }
}

extension Remedy.Step {
  fileprivate func runs(_ verb: ClusterVerb) -> Bool {
    clusterCalls?.contains { $0.verb == verb } ?? false
  }
}

extension ContainerOperation {
  fileprivate var verb: String { recreates ? "Recreate" : action == .restart ? "Restart" : "Start" }
}
