import Findings
import Weaviate

/// Lists what could not be observed: in full for programs, and briefly for people.
extension ClusterTables {
  /// What could not be seen, and why; requests of one node with one reason stand together.
  var unobserved: [String] {
    var lines: [(node: String, requests: [String], why: String)] = []
    for item in survey.coverage {
      guard case .notObservable(let why) = item.state else { continue }
      let parts = item.what.split(separator: "/", maxSplits: 2).map(String.init)
      let node = parts.prefix(2).joined(separator: "/")
      if let index = lines.firstIndex(where: { $0.node == node && $0.why == why }) {
        lines[index].requests += parts.dropFirst(2)
      } else {
        lines.append((node, Array(parts.dropFirst(2)), why))
      }
    }
    return lines.map { line in
      let requests = line.requests.isEmpty ? "" : "/" + line.requests.joined(separator: ", ")
      return "\(line.node)\(requests): \(line.why)"
    }
  }

  /// The same for a person: each reason once, with the nodes that it holds for, and nothing that
  /// the tables say already.
  var unobservedInShort: [String] {
    var reasons: [(why: String, nodes: [String])] = []
    for item in survey.coverage {
      guard case .notObservable(let why) = item.state else { continue }
      let parts = item.what.split(separator: "/", maxSplits: 2).map(String.init)
      guard parts.count > 1, !isKnown(why, request: parts.dropFirst(2).first) else { continue }
      let short = Self.shortened(why)
      if let index = reasons.firstIndex(where: { $0.why == short }) {
        if !reasons[index].nodes.contains(parts[1]) { reasons[index].nodes.append(parts[1]) }
      } else {
        reasons.append((short, [parts[1]]))
      }
    }
    let lines = reasons.map { "\(together($0.nodes)): \($0.why)" }
    guard lines.count > Self.maxReasons else { return lines }
    return lines.prefix(Self.maxReasons) + [
      "\(lines.count - Self.maxReasons) more reasons; --format json has them all"
    ]
  }

  private static let maxReasons = 4

  /// Whether the reason is already listed as an issue, or is normal: an inactive tenant has no
  /// shard.
  private func isKnown(_ why: String, request: String?) -> Bool {
    if why.hasPrefix("there is no leader") { return true }
    return survey.collections.contains { $0.hasTenants && request == "shards-\($0.name)" }
  }

  /// Shortens a chain of errors to the innermost one and its address, which many requests share.
  static func shortened(_ why: String) -> String {
    guard why.hasPrefix("HTTP ") else { return why }
    let parts = why.split(separator: ": ")
    guard parts.count > 3 else { return why }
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
