/// The members of RAFT_JOIN as a log line prints them.
///
/// The text is JSON, as in `{"node1":8300,"node2":8300,"node3":8300}`, or the inside of a Go map.
struct MemberList {
  /// Port by node name.
  let ports: [String: String]

  /// The node names, sorted.
  var names: [String] { ports.keys.sorted() }

  init(_ text: String) {
    var ports: [String: String] = [:]
    for entry in text.split(whereSeparator: { ", {}".contains($0) }) {
      let plain = entry.filter { $0 != "\"" }
      guard let colon = plain.lastIndex(of: ":") else { continue }
      ports[String(plain[..<colon])] = String(plain[plain.index(after: colon)...])
    }
    self.ports = ports
  }

  /// The names in stored configurations: `[[{Suffrage:Voter ID:node1 Address:172.23.0.2:8300}]]`.
  static func stored(in lists: [String]) -> [String] {
    let words = lists.flatMap { $0.split { " {}[]".contains($0) } }
    return Set(words.filter { $0.hasPrefix("ID:") }.map { String($0.dropFirst(3)) }).sorted()
  }
}
