package import ComposeChecks

extension CheckList {
  /// Weaviate's checks and the general ones, in the order of `Checks.md`.
  package static let all: CheckList = CheckList(weaviate + general.checks)

  private static let weaviate: [any ComposeCheck] = [
    RaftJoinUnset(), RaftJoinContent(), RaftBootstrapExpect(), RaftPorts(), GossipJoin(),
    GossipFounder(), NodeNames(), NodePorts(), AdvertisedAddress(), NodeDataPath(), NodeVersions(),
    CorrectSettings(), NodeNetworks(), NodeSpelling(), NodeProxies(), NodeProfiles(),
    NodeReplication(), NodeModules(), NodeValues(), NodeMemory(), NodeAccess(), NodeSwitches(),
  ]
}
