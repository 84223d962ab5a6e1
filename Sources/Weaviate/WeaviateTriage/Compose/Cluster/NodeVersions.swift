import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// The releases that the nodes of a cluster run.
extension ClusterChecks {
  var nodeVersions: [Finding] { cluster.isMultiNode ? mixed + eachNode(knownBad) : eachNode(wipes) }

  /// Detects releases that can delete data on a single node (weaviate/weaviate #5971).
  private func wipes(_ node: WeaviateNode) -> Finding? {
    let repairs = [">=1.25.12 <1.25.20": "1.25.20", ">=1.26.2 <1.26.6": "1.26.6"]
    guard let version = node.version, let image = node.service.image?.value,
      let repaired = repairs.first(where: { version.lies(in: VersionRange($0.key)) })?.value
    else { return nil }
    let wanted = image.ranges(of: version.description).last.map {
      image[..<$0.lowerBound] + repaired + image[$0.upperBound...]
    }
    return CheckRule("compose/weaviate/release-wipes-data").finding(
      .warning, node.service, "Release \(version) can delete data at a restart",
      proves: "A collection that was deleted and made again under the same name loses its objects "
        + "when the node starts again. \(repaired) does not do this, its first start included.",
      at: [node.service.evidence(of: "image")], values: ["fixed": [repaired]],
      fixes: [
        wanted.map { SettingChange(service: node.service.name, path: "image", value: String($0)) }
      ])
  }

  private var mixed: [Finding] {
    let versions = cluster.nodes.compactMap(\.version)
    guard Set(versions).count > 1, let newest = versions.max(),
      let newestNode = cluster.nodes.first(where: { $0.version == newest }),
      let image = newestNode.service.image?.value
    else { return [] }
    return cluster.nodes.compactMap { node in
      guard let version = node.version, version != newest else { return nil }
      let isPatch = version.major == newest.major && version.minor == newest.minor
      return CheckRule("compose/weaviate/mixed-versions").finding(
        isPatch ? .warning : .error, node.service,
        "\(node.service.name) runs \(version), \(newestNode.service.name) runs \(newest)",
        at: [node.service.evidence(of: "image"), newestNode.service.evidence(of: "image")],
        values: ["version": versions.map(\.description), "wanted": [image]],
        fixes: [SettingChange(service: node.service.name, path: "image", value: image)])
    }
  }

  private func knownBad(_ node: WeaviateNode) -> Finding? {
    let repairs = ["1.33 <1.33.5": "1.33.5", "1.34.0": "1.34.1", "1.25.0": "1.25.1"]
    guard let version = node.version,
      let fixed = repairs.first(where: { version.lies(in: VersionRange($0.key)) })?.value
    else { return nil }
    return CheckRule("compose/weaviate/known-bad-release").finding(
      .info, node.service, "Release \(version) has known faults that \(fixed) repairs",
      proves: version.minor == 25
        ? "It is the first release with RAFT; bootstrap and recovery were repaired soon after."
        : "It may apply a wrong replication factor to a collection.",
      at: [node.service.evidence(of: "image")], values: ["fixed": [fixed]])
  }
}
