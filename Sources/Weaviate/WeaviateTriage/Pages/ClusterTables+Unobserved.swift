import Findings
import Weaviate

/// Lists what could not be observed: in full for programs, and briefly for people.
extension ClusterTables {
  /// The unobserved requests; `path` is `api`, the service, and the request if there is one.
  private var gaps: [(path: [String], reason: String)] {
    survey.coverage.compactMap { item in
      guard case .notObservable(let reason) = item.state else { return nil }
      return (item.what.split(separator: "/", maxSplits: 2).map(String.init), reason)
    }
  }

  /// One line for each node and reason, with the requests that failed.
  var unobserved: [String] {
    let groups = Self.grouped(gaps) { $0.path.prefix(2) + [$0.reason] }
    return groups.map { first, all in
      let requests = all.flatMap { $0.path.dropFirst(2) }
      let suffix = requests.isEmpty ? "" : "/" + requests.joined(separator: ", ")
      return "\(first.path.prefix(2).joined(separator: "/"))\(suffix): \(first.reason)"
    }
  }

  /// One line for each shortened reason, with its nodes; what the tables show is left out.
  var unobservedInShort: [String] {
    let new = gaps.filter {
      $0.path.count > 1 && !isKnown($0.reason, request: $0.path.dropFirst(2).first)
    }
    let items = new.map { (service: $0.path[1], reason: Self.shortened($0.reason)) }
    let lines = Self.grouped(items) { [$0.reason] }.map { first, all in
      "\(list(services: all.map(\.service))): \(first.reason)"
    }
    guard lines.count > Self.maxReasons else { return lines }
    return lines.prefix(Self.maxReasons) + [
      "\(lines.count - Self.maxReasons) more reasons; --format json has them all"
    ]
  }

  private static let maxReasons = 4

  /// Whether the reason is already listed as an issue, or is normal, as for inactive tenants.
  private func isKnown(_ reason: String, request: String?) -> Bool {
    if reason == NodeView.noLeaderReason { return true }
    return survey.collections.contains { $0.hasTenants && request == "shards-\($0.name)" }
  }

  /// Shortens a chain of errors to the innermost one and its address, which many requests share.
  ///
  /// What remains is, for example, `dial tcp 10.0.0.5:7101: connect: connection refused`.
  static func shortened(_ reason: String) -> String {
    guard reason.hasPrefix("HTTP ") else { return reason }
    let parts = reason.split(separator: ": ")
    guard parts.count > 3 else { return reason }
    let address = parts.lastIndex(where: namesAddress) ?? parts.count
    return parts[min(address, parts.count - 2)...].joined(separator: ": ")
  }

  /// Whether a part ends with `host:port`.
  private static func namesAddress(_ part: Substring) -> Bool {
    guard let word = part.split(separator: " ").last, let colon = word.lastIndex(of: ":") else {
      return false
    }
    let port = word[word.index(after: colon)...]
    return !port.isEmpty && port.allSatisfy(\.isNumber)
  }
}
