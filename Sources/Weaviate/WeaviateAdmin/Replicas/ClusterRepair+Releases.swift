import Basics
package import Findings
import JSON
import Weaviate

/// How the releases of Weaviate differ in their replication and their indexes.
extension ClusterRepair {
  static let replicationSwitch: String = "ASYNC_REPLICATION_DISABLED"
  /// With it, a line in a file outranks `replicationSwitch`, and can change while a node runs.
  static let overridesSwitch: String = "RUNTIME_OVERRIDES_ENABLED"

  /// What a node answers, or else what its image is called; nil if neither tells.
  func release(of node: RepairNode) -> SoftwareVersion? {
    let body: [UInt8] = (try? send(node, "/v1/meta").body) ?? []
    return JSONValue(body)?["version"]?.string.flatMap { SoftwareVersion($0) }
      ?? ImageReference(node.image).release
  }

  /// Whether all nodes follow a changed strategy without a restart; nil if a release is unknown.
  func appliesStrategyAtOnce() -> Bool? {
    let releases: [SoftwareVersion?] = nodes.map(release)
    if releases.contains(where: Self.keepsStrategy) { return false }
    return releases.contains(nil) ? nil : true
  }

  /// Whether a node keeps the strategy that it had at its start, whatever its schema shows.
  package static func keepsStrategy(_ release: SoftwareVersion?) -> Bool {
    release.isKnown(in: "<1.28.5")
  }

  /// Whether a rebuild has healed a gap on its release; an unknown one counts as new.
  func rebuildsGaps(_ node: RepairNode) -> Bool { !release(of: node).isKnown(in: "<1.27") }

  /// The same for an index whose log was moved away.
  func rebuildsMovedIndex(_ node: RepairNode) -> Bool { !release(of: node).isKnown(in: "<1.32") }

  static func readsReplicationSwitch(_ release: SoftwareVersion?) -> Bool {
    !release.isKnown(in: "<1.26.14, >=1.27 <1.27.11, >=1.28 <1.28.5")
  }

  /// Whether `asyncEnabled` is no setting, and only says that the asked node lacks the switch.
  static func alwaysReplicates(_ release: SoftwareVersion?) -> Bool {
    release.isKnown(in: ">=1.38")
  }

  /// Whether any node may copy objects by itself; `isEnabled` is a collection's `asyncEnabled`.
  func mayReplicate(isEnabled: Bool) throws -> Bool {
    try nodes.contains { node in
      let release: SoftwareVersion? = release(of: node)
      let isOff: Bool =
        try Self.readsReplicationSwitch(release) && node.hasReplicationOff
        && settings(ofContainer: node)?.hasReplicationOff == true
      return !isOff && !release.isKnown(in: "<1.26")
        && (isEnabled || Self.alwaysReplicates(release))
    }
  }
}

extension RepairNode {
  fileprivate var hasReplicationOff: Bool {
    isOn(ClusterRepair.replicationSwitch) && !isOn(ClusterRepair.overridesSwitch)
  }
}

extension SoftwareVersion? {
  fileprivate func isKnown(in range: String) -> Bool {
    flatMap { VersionRange(range)?.contains($0) } ?? false
  }
}

extension ImageReference {
  /// The release in its tag; a bare major number names none.
  var release: SoftwareVersion? {
    version.flatMap { SoftwareVersion($0) }.flatMap { $0.numbers.count > 1 ? $0 : nil }
  }
}
