/// One `ports` item; ranges are kept as ranges.
package struct PortMapping: Equatable, Sendable {
  /// The address on the host; nil for all.
  package var hostAddress: String?
  /// The ports on the host; nil when the engine picks them.
  package var published: ClosedRange<Int>?
  /// The ports inside the container.
  package var target: ClosedRange<Int>
  /// `tcp` unless written otherwise.
  package var networkProtocol: String
  package var origin: SettingOrigin
}

extension [PortMapping] {
  /// The first of `count` consecutive host ports that none of these mappings publishes.
  package func freeHostPort(after taken: Int, count: Int = 1) -> Int? {
    let ranges = compactMap(\.published)
    // By custom, 80 becomes 8080 and 443 becomes 8443.
    let start = taken < 1024 ? taken + 8000 : taken + 1
    return stride(from: start, through: 65536 - count, by: 1).first { port in
      !ranges.contains { range in range.overlaps(port..<port + count) }
    }
  }
}
