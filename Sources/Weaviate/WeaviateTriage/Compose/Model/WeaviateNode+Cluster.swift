import ComposeFile
import Findings
import StackModel
import Weaviate

extension WeaviateNode {
  /// The fixed node name: CLUSTER_HOSTNAME or the compose file's `hostname`; nil: the container id.
  var hostname: String? { setting("CLUSTER_HOSTNAME")?.text ?? service.hostname?.value }

  var hostnameEvidence: Evidence? {
    setting("CLUSTER_HOSTNAME")?.evidence
      ?? service.hostname.map { $0.origin.evidence(text: "hostname: \($0.value)") }
  }

  /// RAFT_BOOTSTRAP_EXPECT as a number, 1 when unset; nil when it is no positive number.
  var expect: Int? {
    guard let setting = setting("RAFT_BOOTSTRAP_EXPECT") else { return 1 }
    return Int(setting.text).flatMap { $0 > 0 ? $0 : nil }
  }

  /// RAFT_JOIN's entries; nil when it is unset.
  var raftJoin: [String]? { setting("RAFT_JOIN")?.list }

  /// RAFT_JOIN's names without ports; nil when it is unset.
  var raftJoinNames: [String]? { raftJoin?.map { String($0.prefix { $0 != ":" }) } }

  /// The entries of CLUSTER_JOIN, split the way the server does; empty when it is unset.
  var joinEntries: [GossipEntry] { setting("CLUSTER_JOIN")?.list.map(GossipEntry.init) ?? [] }

  /// Gossip port + 1 unless it is set.
  var dataPort: Int? {
    port("CLUSTER_DATA_BIND_PORT", default: (gossipPort ?? 7946) + 1)
  }

  /// A change of one environment variable; nil when a flag would still win, or when it is so set.
  func change(_ variable: String, to value: String?) -> SettingChange? {
    if let now = setting(variable), now.isFlag || now.text == value { return nil }
    if value == nil, service[environment: variable] == nil { return nil }
    return .environment(service.name, variable, value)
  }

  var links: NodeLinks {
    let addresses: [String] = service.networks.compactMap {
      service.node[path: ["networks", $0.name, "ipv4_address"]]?.text
    }
    var links = NodeLinks(hosts: service.hostNames + addresses, names: hostname.map { [$0] } ?? [])
    links.add { setting($0)?.text }
    return links
  }
}
