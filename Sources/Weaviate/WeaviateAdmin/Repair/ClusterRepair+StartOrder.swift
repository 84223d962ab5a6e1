import Findings
import JSON
import Synchronization
import Weaviate

/// Keeping nodes that are separate clusters from merging at a start.
extension ClusterRepair {
  /// The clusters that the running nodes form now.
  func startOrder() throws -> StartOrder {
    StartOrder(of: try nodes.filter { node in try isReady(node, "live") }.map(member))
  }

  /// Chooses the order of a start, and refuses it if the node that others join would keep running.
  ///
  /// `stopped` are the running nodes that this command stops together.
  func planStart(of started: [RepairNode], stopping stopped: [RepairNode] = []) throws {
    guard nodes.count > 1 else { return }
    let members: [StartOrder.Node] = try nodes.map(member)
    let (order, unlinked) = (StartOrder(of: members), StartOrder.unlinked(members))
    let merging: [RepairNode] = started.filter { node in
      unlinked.contains(node.service) && mayMerge(node)
    }
    if order.leaders > 1 || !merging.isEmpty { memory.startOrder.withLock { $0 = order } }
    guard !merging.isEmpty else { return }
    let joined = try nodes.filter { node in try !node.hasJoin && isRunning(node) }
    guard !joined.allSatisfy(stopped.contains) else { return }
    throw refusal(
      .clusterSplit,
      "the cluster is split, and \(merging.list) would lose collections by joining "
        + "\(joined.list) at a start",
      next: "Repair the split with {fix}. To keep it, stop all nodes with "
        + "`\(dockerLine(["stop"] + grace(nodes) + nodes.services))`, and run {command} again")
  }

  /// A node as it describes itself, or else as the log of its last start does.
  private func member(_ node: RepairNode) throws -> StartOrder.Node {
    let seen: [RaftStatistics] = try isReady(node, "live") ? (try? statistics(of: node)) ?? [] : []
    var member = StartOrder.Node(
      service: node.service,
      hosts: ProjectClients.names(of: node.service, config["services"]?[node.service]),
      environment: node.environment, seen: seen)
    if seen.isEmpty, mayMerge(node), let container = try inspection(of: node) {
      member.noteElection(in: startLog(of: container))
    }
    return member
  }

  /// A node that names its voters, or has an old release, has to find the node that it joins.
  private func mayMerge(_ node: RepairNode) -> Bool {
    node.hasJoin && node.environment["RAFT_JOIN"] == nil
      && release(of: node).flatMap { known in StartOrder.mergingReleases?.contains(known) } != false
  }
}
