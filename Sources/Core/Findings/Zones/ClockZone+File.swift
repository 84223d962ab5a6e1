extension ClockZone {
  /// Reads a file of the time zone database, in version 2 or later of its format (RFC 8536).
  package init?(file bytes: [UInt8]) {
    // The same data comes first with times of 4 bytes, for older readers.
    guard let old = ZoneFileBlock(bytes[...], timeSize: 4),
      let block = ZoneFileBlock(old.rest, timeSize: 8), let first = block.offset(0)
    else { return nil }
    self.init(first: first)
    for (index, type) in block.types.enumerated() {
      guard let offset = block.offset(Int(type)) else { return nil }
      let time = ZoneFileBlock.number(block.times.dropFirst(8 * index).prefix(8))
      transitions.append(Transition(time: time, offset: offset))
    }
    rule = ZoneRule(String(decoding: block.rest.dropFirst().dropLast(), as: UTF8.self))
  }
}

/// A header of a zone's file, and the tables that it announces.
private struct ZoneFileBlock {
  let times: ArraySlice<UInt8>
  /// For each time, the index of the offset that begins then.
  let types: ArraySlice<UInt8>
  let rest: ArraySlice<UInt8>
  private let offsets: ArraySlice<UInt8>
  private let names: ArraySlice<UInt8>

  private static let headerSize = 44
  private static let offsetSize = 6

  init?(_ bytes: ArraySlice<UInt8>, timeSize: Int) {
    guard bytes.starts(with: "TZif".utf8), bytes.count >= Self.headerSize else { return nil }
    // Two kinds of indicators, leap seconds, transitions, offsets, and the bytes of the names.
    let counts = (0..<6).map { index in Int(Self.number(bytes.dropFirst(20 + 4 * index).prefix(4)))
    }
    guard counts.allSatisfy((0...bytes.count).contains) else { return nil }
    var rest = bytes.dropFirst(Self.headerSize)
    func take(_ count: Int) -> ArraySlice<UInt8>? {
      defer { rest = rest.dropFirst(count) }
      return count <= rest.count ? rest.prefix(count) : nil
    }
    guard let times = take(counts[3] * timeSize), let types = take(counts[3]),
      let offsets = take(counts[4] * Self.offsetSize), let names = take(counts[5]),
      take(counts[2] * (timeSize + 4) + counts[1] + counts[0]) != nil
    else { return nil }
    (self.times, self.types, self.offsets, self.names) = (times, types, offsets, names)
    self.rest = rest
  }

  func offset(_ index: Int) -> ClockZone.Offset? {
    let entry = offsets.dropFirst(index * Self.offsetSize).prefix(Self.offsetSize)
    guard let nameStart = entry.last else { return nil }
    let name = names.dropFirst(Int(nameStart)).prefix { byte in byte != 0 }
    return ClockZone.Offset(
      checking: Self.number(entry.prefix(4)), name: String(decoding: name, as: UTF8.self))
  }

  /// A signed number with its highest byte first.
  static func number(_ bytes: ArraySlice<UInt8>) -> Int64 {
    bytes.reduce(bytes.first ?? 0 < 0x80 ? 0 : -1) { value, byte in value << 8 | Int64(byte) }
  }
}
