/// The TCP connections of a container, by the service at their other end.
package struct ConnectionCounts: Codable, Equatable, Sendable {
  /// The number of established connections to its ports, and the services that hold the most.
  package var accepted: Int
  package var clients: [NameCount]
  /// The connections to its ports that it has not accepted, or whose request it has not read.
  package var waiting: Int
  /// The connections that it made and keeps open, although the other end has closed them.
  package var abandoned: Int

  /// One row of the kernel's table: `1: 0100007F:0BB8 020012AC:9C40 01 00000000:0000004E`.
  private struct Row {
    enum State: Substring {
      case established = "01"
      case closeWait = "08"
      case listening = "0A"
    }

    let port: Substring
    let peer: String
    let state: State
    /// Unread bytes; for a listener, the connections that it has not accepted.
    let queue: Int

    init?(_ line: Substring.UTF8View) {
      let columns = line.split(separator: UInt8(ascii: " "), maxSplits: 5).map(Substring.init)
      guard columns.count >= 5, let state = State(rawValue: columns[3]),
        let queue = UInt32(columns[4].suffix(8), radix: 16),
        let address = UInt32(columns[2].dropLast(5).suffix(8), radix: 16)
      else { return nil }
      (port, self.state, self.queue) = (columns[1].suffix(4), state, Int(queue))
      let octets: [UInt8] = withUnsafeBytes(of: address.littleEndian, Array.init)
      peer = octets.map(\.description).joined(separator: ".")
    }
  }

  /// Reads `/proc/net/tcp` and `tcp6`; `services` has the service of each IPv4 address.
  package init?(procNetTCP text: String, services: [String: String]) {
    guard text.prefix(80).contains("local_address") else { return nil }
    let rows = text.utf8.split(separator: UInt8(ascii: "\n")).compactMap(Row.init)
    let listeners = rows.filter { $0.state == .listening }
    let ports = Set(listeners.map(\.port))
    let incoming = rows.filter { $0.state != .listening && ports.contains($0.port) }
    let held = incoming.filter { $0.state == .established }
    accepted = held.count
    clients = NameCount.ranking(held.compactMap { services[$0.peer] })
    // The end of a stream counts as one unread byte.
    waiting = max(listeners.reduce(0) { $0 + $1.queue }, incoming.count { $0.queue > 1 })
    abandoned = rows.count { $0.state == .closeWait && !ports.contains($0.port) }
  }
}
