/// The fields of one structured record, lent with it.
///
/// Values are decoded (JSON escapes resolved) when they are asked for; nested objects and arrays
/// stay as their JSON text. Names are those of the record; a lookup is linear, which is fastest for
/// the dozen fields that log records have.
package struct RecordFields {
  /// One field; both texts are lent.
  package struct Field {
    package var name: ByteText
    package var value: ByteText

    package init(name: ByteText, value: ByteText) {
      self.name = name
      self.value = value
    }
  }

  /// Nothing here has a reference count: a record is copied several times on its way.
  let text: ByteText
  private let ranges: UnsafeMutableBufferPointer<FieldRange>
  private let table: Unmanaged<FieldTable>?
  private(set) var count = 0
  /// A bit for the first letter and length of each name: most lookups are for fields that are not there.
  private var initials: UInt64 = 0

  /// None, as plain text has.
  package init() {
    (text, ranges, table) = (
      ByteText(.init(start: nil, count: 0)), .init(start: nil, count: 0), nil
    )
  }

  /// None yet, with room for them; the table decodes escapes.
  init(of text: ByteText, in room: UnsafeMutableBufferPointer<FieldRange>, _ table: FieldTable) {
    (self.text, ranges, self.table) = (text, room, .passUnretained(table))
  }

  @inline(__always)
  mutating func append(_ range: FieldRange) {
    guard count < ranges.count else { return }
    ranges.initializeElement(at: count, to: range)
    count &+= 1
    initials |= Self.bit(text.byte(Int(range.nameStart)), Int(range.nameEnd &- range.nameStart))
  }

  package var isEmpty: Bool { count == 0 }

  /// All fields in the order of the record.
  package var all: [Field] { (0..<count).map { Field(name: name(at: $0), value: value(at: $0)) } }

  /// The value of a field, or nil; of a name that is repeated, the first.
  package subscript(name: ByteText) -> ByteText? { index(of: name).map(value(at:)) }

  /// The value of a field that is known beforehand, or nil.
  package subscript(name: StaticString) -> ByteText? { index(of: name).map(value(at:)) }

  /// The value of a field, or nil.
  package func value(_ name: String) -> ByteText? {
    var name = name
    return name.withUTF8 { self[ByteText(UnsafeRawBufferPointer($0))] }
  }

  @inline(__always)
  func index(of name: StaticString) -> Int? {
    index(of: ByteText(name.utf8Start, name.utf8CodeUnitCount))
  }

  @inline(__always)
  private func index(of name: ByteText) -> Int? {
    guard !name.isEmpty, initials & Self.bit(name.byte(0), name.count) != 0 else { return nil }
    return (0..<count).first {
      let (start, end) = (Int(ranges[$0].nameStart), Int(ranges[$0].nameEnd))
      return end &- start == name.count && text.byte(start) == name.byte(0)
        && text.holds(name, at: start)
    }
  }

  subscript(range index: Int) -> FieldRange {
    precondition(UInt(bitPattern: index) < UInt(bitPattern: count))
    return ranges[index]
  }

  @inline(__always)
  func name(at index: Int) -> ByteText { self[range: index].name(in: text) }

  func value(at index: Int) -> ByteText {
    let raw = self[range: index].value(in: text)
    guard self[range: index].valueIsEscaped, let table else { return raw }
    return table.takeUnretainedValue().decode(raw, of: index)
  }

  @inline(__always)
  private static func bit(_ first: UInt8, _ length: Int) -> UInt64 {
    1 &<< (Int(first) &* 7 &+ length)
  }
}
