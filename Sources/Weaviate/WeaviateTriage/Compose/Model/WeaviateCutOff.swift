import Findings
import StackModel

/// The Weaviate releases that contain a change; fixes are back-ported to several minor lines.
enum WeaviateCutOff: String {
  /// RAFT bootstrap also contacts gossip members that `RAFT_JOIN` does not name
  /// (`cluster/bootstrap/bootstrap.go`, weaviate/weaviate #9064).
  case gossipFallback = ">=1.31.17 <1.32, >=1.32.11 <1.33, >=1.33.1"
  /// Addresses and ports are validated at start (`usecases/cluster/state.go`).
  case validatedAddresses = ">=1.31.19 <1.32, >=1.32.15 <1.33, >=1.33.3"
  /// The data port travels in the gossip metadata; before, peers assume gossip port + 1.
  case gossipedDataPort = ">=1.32"
  /// Nodes join gossip again by themselves while members are missing.
  case periodicRejoin = ">=1.34.20 <1.35, >=1.35.15 <1.36, >=1.36.6"

  func isReached(by version: WeaviateVersion) -> Bool { version.lies(in: VersionRange(rawValue)) }
}

extension WeaviateNode {
  /// Whether the release has a change; nil when the release is unknown.
  func has(_ cutOff: WeaviateCutOff) -> Bool? { version.map(cutOff.isReached) }

  /// Whether the release is known and lies in a range.
  func runs(_ range: VersionRange) -> Bool { version?.lies(in: range) ?? false }
}

extension WeaviateVersion {
  /// A tag such as `1.32` counts as the newest patch.
  func lies(in range: VersionRange?) -> Bool {
    range?.admits("\(major).\(minor).\(patch ?? 99_999)") ?? false
  }
}
