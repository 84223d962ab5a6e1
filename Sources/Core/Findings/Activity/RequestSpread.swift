/// Roughly how many different clients and paths some requests have.
///
/// Each value sets one of 64 bits. The counts are therefore lower bounds, and no address is stored.
package struct RequestSpread: Equatable, Sendable, Codable {
  private var clientBits: UInt64
  private var pathBits: UInt64

  package static let maxCount: Int = UInt64.bitWidth

  /// The spread of one request, from hashes of its client and its path.
  package init(client: UInt64?, path: UInt64?) {
    clientBits = client.map(Self.bit) ?? 0
    pathBits = path.map(Self.bit) ?? 0
  }

  package var clients: Int { clientBits.nonzeroBitCount }
  package var paths: Int { pathBits.nonzeroBitCount }

  package func hasClients(besides other: RequestSpread) -> Bool {
    clientBits & ~other.clientBits != 0
  }

  package func sharesClient(with other: RequestSpread) -> Bool {
    clientBits & other.clientBits != 0
  }

  package func sharesPath(with other: RequestSpread) -> Bool { pathBits & other.pathBits != 0 }

  /// The same clients with one other path.
  func with(path: UInt64?) -> RequestSpread {
    var spread = self
    spread.pathBits = path.map(Self.bit) ?? 0
    return spread
  }

  func adding(_ other: RequestSpread?) -> RequestSpread {
    var sum = self
    sum.add(other)
    return sum
  }

  mutating func add(_ other: RequestSpread?) {
    clientBits |= other?.clientBits ?? 0
    pathBits |= other?.pathBits ?? 0
  }

  private static func bit(of hash: UInt64) -> UInt64 {
    1 << ((hash &* 0x9E37_79B9_7F4A_7C15) >> 58)
  }
}
