import Findings
import StackModel

/// The first Weaviate releases that contain a change.
///
/// Fixes are back-ported, so several minor lines have their own first patch; later lines have the
/// change from the start.
struct WeaviateCutOff: Sendable {
  /// The first patch that has it, by minor line of major version 1.
  private let firstPatches: [Int: Int]

  private init(_ firstPatches: [Int: Int]) { self.firstPatches = firstPatches }

  /// Whether a release has the change, back-ports included.
  func isReached(by version: WeaviateVersion) -> Bool {
    guard version.major == 1 else { return version.major > 1 }
    if let first = firstPatches[version.minor] { return (version.patch ?? .max) >= first }
    return firstPatches.keys.allSatisfy { $0 < version.minor }
  }

  /// RAFT bootstrap also contacts gossip members that `RAFT_JOIN` does not name
  /// (`cluster/bootstrap/bootstrap.go`, weaviate/weaviate #9064).
  static let gossipFallback = WeaviateCutOff([31: 17, 32: 11, 33: 1, 34: 0])
  /// Addresses and ports are validated at start (`usecases/cluster/state.go`).
  static let validatedAddresses = WeaviateCutOff([31: 19, 32: 15, 33: 3, 34: 0])
  /// The data port travels in the gossip metadata; before, peers assume gossip port + 1.
  static let gossipedDataPort = WeaviateCutOff([32: 0])
  /// Nodes join gossip again by themselves while members are missing.
  static let periodicRejoin = WeaviateCutOff([34: 20, 35: 15, 36: 6, 37: 0])
}

extension WeaviateNode {
  /// Whether the release has a change; nil when the release is unknown.
  func has(_ cutOff: WeaviateCutOff) -> Bool? { version.map(cutOff.isReached) }

  /// Whether the release is known and lies in a range; a tag such as `1.32` is the newest patch.
  func runs(_ range: VersionRange) -> Bool {
    version.flatMap { SoftwareVersion("\($0.major).\($0.minor).\($0.patch ?? 99_999)") }
      .map(range.contains) ?? false
  }
}
