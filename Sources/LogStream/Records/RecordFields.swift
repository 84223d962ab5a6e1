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

  /// The reader's table, which decodes fields on first use; nil for plain text.
  private let table: FieldTable?

  package init() { table = nil }

  init(_ table: FieldTable) { self.table = table }

  package var isEmpty: Bool { table?.count ?? 0 == 0 }

  /// All fields in the order of the record.
  package var all: [Field] {
    guard let table else { return [] }
    return (0..<table.count).map { Field(name: table.name($0), value: table.value($0)) }
  }

  /// The value of a field that is known beforehand, or nil: the cheapest lookup.
  package subscript(name: StaticString) -> ByteText? {
    guard let table, let index = table.index(of: name) else { return nil }
    return table.value(index)
  }

  /// The value of a field, or nil.
  package func value(_ name: String) -> ByteText? {
    guard let table else { return nil }
    var name = name
    return name.withUTF8 { table.index(of: UnsafeRawBufferPointer($0)) }.map(table.value)
  }
}
