/// A TCP socket on which a container accepts connections.
package struct ListeningSocket: Codable, Hashable, Sendable {
  /// Which of the container's addresses a socket is bound to.
  enum Scope: String, Codable, Sendable {
    case loopback, all
    /// One address that is not the loopback.
    case single
  }

  var scope: Scope
  package var port: Int

  package var isLoopback: Bool { scope == .loopback }

  static let maxCount = 256

  /// Reads `/proc/net/tcp` and `/proc/net/tcp6` of a little-endian machine, sorted by port.
  ///
  /// `1: 0100007F:0BB8 00000000:0000 0A` listens on 127.0.0.1:3000. Docker's own resolver on
  /// 127.0.0.11 is left out. Returns nil for text that is no such table.
  package static func list(procNetTCP text: String) -> [ListeningSocket]? {
    sockets(in: text, state: listenState, column: 1)
  }

  /// The far ends of the established connections in the same tables.
  ///
  /// The connections that a container has accepted are left out.
  package static func peers(procNetTCP text: String) -> [ListeningSocket]? {
    list(procNetTCP: text).flatMap {
      sockets(in: text, state: establishedState, column: 2, skipping: Set($0.map(\.port)))
    }
  }

  /// The addresses in one column of the rows of a state, except for rows of some local ports.
  private static func sockets(
    in text: String, state: Substring, column: Int, skipping localPorts: Set<Int> = []
  ) -> [ListeningSocket]? {
    var hasHeader = false
    var sockets: Set<ListeningSocket> = []
    for line in text.utf8.split(separator: UInt8(ascii: "\n")) {
      let columns = line.split(separator: UInt8(ascii: " "), maxSplits: 4).map(Substring.init)
      guard columns.count >= 4 else { continue }
      hasHeader = hasHeader || columns[1] == "local_address"
      let address = columns[column].split(separator: ":")
      guard columns[3] == state, address.count == 2, address[0] != dockerResolver,
        let port = UInt16(address[1], radix: 16),
        !localPorts.contains(Int(columns[1].suffix(4), radix: 16) ?? 0)
      else { continue }
      sockets.insert(ListeningSocket(scope: scope(ofHex: address[0]), port: Int(port)))
    }
    // A list that is cut off would make an open port look closed.
    guard hasHeader, sockets.count <= maxCount else { return nil }
    return sockets.sorted { ($0.port, $0.scope.rawValue) < ($1.port, $1.scope.rawValue) }
  }

  private static let listenState: Substring = "0A"
  private static let establishedState: Substring = "01"
  private static let dockerResolver: Substring = "0B00007F"

  private static func scope(ofHex address: Substring) -> Scope {
    let mappedPrefix = "0000000000000000FFFF0000"
    let plain = address.hasPrefix(mappedPrefix) ? address.dropFirst(mappedPrefix.count) : address
    if plain.allSatisfy({ $0 == "0" }) { return .all }
    let isLoopback =
      plain.count == 8 ? plain.hasSuffix("7F") : plain == "00000000000000000000000001000000"
    return isLoopback ? .loopback : .single
  }

  /// `127.0.0.1:3000` for the loopback, otherwise the port alone.
  var text: String { scope == .loopback ? "127.0.0.1:\(port)" : "\(port)" }
}
