package import ComposeChecks
import Findings
import StackModel

/// A check of the Weaviate services in a compose project, with one rule or a few related ones.
protocol WeaviateCheck: Sendable {
  /// The faults and risks in the clusters of a stack; a single node is a cluster too.
  func findings(in clusters: [WeaviateCluster], _ stack: Stack) -> [Finding]
}

extension CheckList {
  /// The general checks and Weaviate's.
  package static let all: CheckList = CheckList(
    general(skippingHostsIn: WeaviateModule.endpointVariables).checks + [WeaviateChecks()])
}

extension CheckRule {
  /// Every rule of `CheckList.all`, by id.
  package static var all: [CheckRule] {
    (listed + SettingCheck.all.map(\.rule)).sorted { $0.id < $1.id }
  }
}

/// Groups the nodes of a stack into clusters once, and runs every `WeaviateCheck` on them.
private struct WeaviateChecks: ComposeCheck {
  private static let checks: [any WeaviateCheck] = [
    RaftJoinUnset(), RaftJoinContent(), RaftBootstrapExpect(), RaftPorts(), GossipJoin(),
    GossipFounder(), NodeNames(), NodePorts(), NodeDataPath(), NodeVersions(),
    CorrectSettings(), NodeNetworks(), NodeSpelling(), NodeProxies(), NodeProfiles(),
    NodeReplication(), NodeModules(), NodeValues(), NodeMemory(), NodeAccess(), NodeHealthchecks(),
    SettingChecks(),
  ]

  func findings(in stack: Stack) -> [Finding] {
    let clusters = WeaviateCluster.all(in: stack.services)
    return Self.checks.flatMap { $0.findings(in: clusters, stack) }
  }
}
