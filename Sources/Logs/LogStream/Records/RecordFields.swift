/// The fields of one structured record, valid as long as the record.
///
/// Values are unescaped on access; nested objects and arrays stay JSON text. A lookup is linear,
/// which is fastest for the dozen fields of a log record.
package struct RecordFields {
  /// One field; both texts are borrowed.
  package struct Field {
    package var name: ByteText
    package var value: ByteText
  }

  // No property is reference-counted, because each record is copied several times.
  let text: ByteText
  private let ranges: UnsafeMutableBufferPointer<FieldRange>
  private let table: Unmanaged<FieldTable>?
  private(set) var count = 0
  /// A Bloom filter of each name's first byte and length; most lookups are for absent fields.
  private var initials: UInt64 = 0

  /// Creates the empty fields of a plain text.
  package init() {
    (text, ranges, table) = (
      ByteText(.init(start: nil, count: 0)), .init(start: nil, count: 0), nil
    )
  }

  /// Creates empty fields that grow into `storage`; the table decodes escapes.
  init(of text: ByteText, in storage: UnsafeMutableBufferPointer<FieldRange>, _ table: FieldTable) {
    (self.text, ranges, self.table) = (text, storage, .passUnretained(table))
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

  /// The value of a field with a literal name, or nil.
  package subscript(name: StaticString) -> ByteText? { index(of: name).map(value(at:)) }

  /// The value of a field, or nil.
  package func value(_ name: String) -> ByteText? { name.withByteText { self[$0] } }

  /// The value of a field, or of one in nested objects, such as `request.host`.
  package func value(atPath path: String) -> ByteText? {
    if let value = value(path) { return value }
    let names = path.split(separator: ".").map(String.init)
    var found = names.first.flatMap { value($0) }
    for wanted in names.dropFirst() {
      guard let object = found.take() else { break }
      Self.forEachRaw(in: object) { name, value in
        if wanted.withByteText({ name.equals($0) }) { found = value }
      }
    }
    return found
  }

  /// A copy of at most `limit` bytes of that value, in which the escapes of a nested one are decoded too.
  package func string(atPath path: String, limit: Int) -> String? {
    guard let found = value(atPath: path) else { return nil }
    guard value(path) == nil else { return found.string(limit: limit) }
    let decoded = ByteStore()
    Unescaping.append(found[0..<limit], to: decoded)
    TerminalCodes.remove(from: decoded, after: 0)
    return withExtendedLifetime(decoded) { decoded.text.string }
  }

  /// Passes the name and the value of each field, with their escapes.
  package func forEachRaw(_ body: (ByteText, ByteText) -> Void) {
    for index in 0..<count { body(name(at: index), ranges[index].value(in: text)) }
  }

  /// The same for the fields of a nested object.
  package static func forEachRaw(in object: ByteText, _ body: (ByteText, ByteText) -> Void) {
    _ = JSONObjectScanner.scan(object) { body($0.name(in: object), $0.value(in: object)) }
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
