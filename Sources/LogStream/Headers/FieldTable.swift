/// The fields of the record at hand, found once and decoded on first use.
///
/// One table serves all records of a reader: nothing is allocated per record.
final class FieldTable {
  @exclusivity(unchecked) var ranges: [FieldRange] = []
  @exclusivity(unchecked) private var text = ByteText(UnsafeRawBufferPointer(start: nil, count: 0))
  private let decoded = ByteStore(capacity: 4096)
  /// For each field that was decoded: its number and where its text stands in `decoded`.
  @exclusivity(unchecked) private var decodedFields: [(field: Int, start: Int, end: Int)] = []
  /// A bit for the first letter and length of each name, from the first lookup on: most lookups
  /// are for fields that the record does not have.
  @exclusivity(unchecked) private var initials: UInt64 = 0

  /// Forgets the fields and starts on a new text.
  func begin(_ text: ByteText) {
    self.text = text
    ranges.removeAll(keepingCapacity: true)
    initials = 0
    guard !decodedFields.isEmpty else { return }
    decodedFields.removeAll(keepingCapacity: true)
    decoded.removeAll()
  }

  /// Whether the table still has the fields of these very bytes.
  func isOf(_ other: ByteText) -> Bool { text.range(of: other) == 0..<text.count }

  var count: Int { ranges.count }

  /// The number of the field with a name; its first one, where a name is repeated.
  func index(of name: StaticString) -> Int? {
    index(of: UnsafeRawBufferPointer(start: name.utf8Start, count: name.utf8CodeUnitCount))
  }

  @inline(__always)
  func index(of name: UnsafeRawBufferPointer) -> Int? {
    if initials == 0 { collectInitials() }
    guard let first = name.first, initials & Self.bit(first, name.count) != 0 else { return nil }
    return ranges.firstIndex {
      Int($0.nameEnd &- $0.nameStart) == name.count && text.byte(Int($0.nameStart)) == first
        && text.holds(name, at: Int($0.nameStart))
    }
  }

  private func collectInitials() {
    initials = ranges.reduce(0) {
      $0 | Self.bit(text.byte(Int($1.nameStart)), Int($1.nameEnd &- $1.nameStart))
    }
  }

  private static func bit(_ first: UInt8, _ length: Int) -> UInt64 {
    1 &<< (Int(first) &* 7 &+ length)
  }

  func name(_ index: Int) -> ByteText {
    ranges[index].name(in: text)
  }

  /// The decoded value; lent until the next `begin`.
  func value(_ index: Int) -> ByteText {
    let range = ranges[index]
    let raw = range.value(in: text)
    guard range.valueIsEscaped else { return raw }
    for entry in decodedFields where entry.field == index {
      return decoded.text[entry.start..<entry.end]
    }
    // Room for all that can ever be decoded, so that texts lent before do not move.
    if decodedFields.isEmpty { decoded.reserve(text.count + 16) }
    let start = decoded.count
    Unescaping.append(raw, to: decoded)
    decodedFields.append((index, start, decoded.count))
    return decoded.text[start..<decoded.count]
  }
}
