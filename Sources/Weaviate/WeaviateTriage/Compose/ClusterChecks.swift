package import ComposeChecks
import Findings
import StackModel

/// The checks of one Weaviate cluster in a compose project; a single node is a cluster too.
///
/// Each group of related rules is an extension.
struct ClusterChecks {
  let cluster: WeaviateCluster
  let stack: Stack

  /// Groups the nodes of a stack into clusters, and runs every check on them.
  fileprivate static func findings(in stack: Stack) -> [Finding] {
    let clusters = WeaviateCluster.all(in: stack.services).map { Self(cluster: $0, stack: stack) }
    return clusters.flatMap { $0.all(isOnlyCluster: clusters.count == 1) } + nodeProfiles(in: stack)
  }

  private func all(isOnlyCluster: Bool) -> [Finding] {
    var groups = [
      raftJoinContent, raftBootstrapExpect, gossipJoin, nodeNames, nodePorts, nodeDataPath,
      nodeVersions, nodeNetworks, nodeSpelling, nodeProxies, nodeReplication, nodeModules,
      nodeValues, nodeMemory, nodeAccess, nodeHealthchecks, settingChecks,
    ]
    if cluster.isMultiNode {
      groups += [raftJoinUnset, raftPorts, gossipFounder, correctSettings, stopGrace]
    } else if isOnlyCluster, let fixedNames {
      // Of several independent nodes, one with a name proves nothing about the others.
      groups.append([fixedNames])
    }
    return groups.flatMap { $0 }
  }

  var raftNodes: [WeaviateNode] { cluster.nodes.filter(\.usesRaft) }

  /// What these checks find in the nodes.
  func eachNode(_ checks: ((WeaviateNode) -> Finding?)...) -> [Finding] {
    checks.flatMap { check in cluster.nodes.compactMap(check) }
  }
}

extension CheckList {
  /// The general checks and Weaviate's.
  package static let all: CheckList = CheckList { stack in
    general(skippingHostsIn: WeaviateModule.endpointVariables).run(stack)
      + ClusterChecks.findings(in: stack)
  }
}

extension CheckRule {
  /// Every rule of `CheckList.all`, by id.
  package static var all: [CheckRule] {
    (listed + SettingCheck.all.map(\.rule)).sorted { $0.id < $1.id }
  }
}
