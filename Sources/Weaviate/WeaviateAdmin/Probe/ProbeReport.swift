package import Weaviate

/// The result of a probe.
package struct ProbeReport: Equatable, Sendable {
  /// Whether a node shows the record.
  package enum Visibility: Equatable, Sendable {
    /// The node returned the record, this many seconds after the acknowledgement.
    case shown(after: Double)
    /// The node returned 404.
    case absent
    /// The request failed, with the reason.
    case unknown(String)
  }

  package var record: ProbeRecord
  package var level: ProbeLevel
  /// The service that was written through.
  package var through: String
  /// How many nodes should hold the record.
  package var replicas: Int
  /// The nodes on which the record of an earlier run was found.
  package var leftOver: [String] = []
  /// nil when nothing was written.
  package var write: HTTPResponse?
  /// What each node showed after the write.
  package var afterWrite: [String: Visibility] = [:]
  /// The last deletion.
  package var delete: HTTPResponse?
  /// What each node showed after the deletion.
  package var afterDelete: [String: Visibility] = [:]
  /// Why it ended early; empty when it did not.
  package var stopped = ""

  /// The nodes that still show the record.
  package var stillOn: [String] {
    afterDelete.filter { if case .shown = $0.value { true } else { false } }.keys.sorted()
  }

  /// The nodes that could not be checked after the deletion, and which may hold the record.
  ///
  /// Once as many nodes showed it as there are replicas, the others hold none.
  package var unproven: [String] {
    let holders = Set(shownBy.map(\.node))
    let isEveryHolderKnown = write?.isSuccess == true && holders.count >= replicas
    return afterDelete.filter { node, visibility in
      guard case .unknown = visibility else { return false }
      return !isEveryHolderKnown || holders.contains(node)
    }.keys.sorted()
  }

  /// The nodes that showed the record, the quickest first.
  package var shownBy: [(node: String, after: Double)] {
    afterWrite.compactMap { node, visibility in
      if case .shown(let after) = visibility { (node, after) } else { nil }
    }.sorted { ($0.1, $0.0) < ($1.1, $1.0) }
  }

  /// Whether the record reached all replicas, and is proven to be deleted.
  package var isGood: Bool {
    stopped.isEmpty && write?.isSuccess == true && shownBy.count >= replicas
      && delete?.isSuccess == true && stillOn.isEmpty && unproven.isEmpty
  }
}
