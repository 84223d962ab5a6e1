import ComposeChecks
import Findings
import StackModel

/// RAFT ports that are not the same on all nodes.
extension ClusterChecks {
  private static let ports = [("RAFT_PORT", 8300), ("RAFT_INTERNAL_RPC_PORT", 8301)]

  var raftPorts: [Finding] {
    let nodes = raftNodes
    guard !nodes.contains(where: { $0.isOn("CLUSTER_IN_LOCALHOST") }) else { return [] }
    return nodes.compactMap { deviating($0, nodes) }
  }

  private func deviating(_ node: WeaviateNode, _ nodes: [WeaviateNode]) -> Finding? {
    var fixes: [SettingChange?] = []
    var evidence: [Evidence?] = []
    var values: [String: [String]] = [:]
    for (variable, fallback) in Self.ports {
      let used = nodes.map { $0.port(variable, default: fallback) ?? fallback }
      guard Set(used).count > 1 else { continue }
      let wanted = Self.mostCommon(used) ?? fallback
      guard node.port(variable, default: fallback) != wanted else { continue }
      values[variable] = used.map { "\($0)" }
      evidence.append(node.setting(variable)?.evidence)
      fixes.append(node.change(variable, to: wanted == fallback ? nil : "\(wanted)"))
    }
    guard !values.isEmpty else { return nil }
    return CheckRule("compose/weaviate/raft-ports-differ").finding(
      .error, node.service,
      "\(values.keys.sorted().joined(separator: " and ")) differ between nodes",
      at: evidence, values: values, fixes: fixes)
  }

  /// The port that most nodes use, the first node's among equals.
  private static func mostCommon(_ ports: [Int]) -> Int? {
    let counts = Dictionary(ports.map { ($0, 1) }, uniquingKeysWith: +)
    let maxCount = counts.values.max()
    return ports.first { counts[$0] == maxCount }
  }
}
