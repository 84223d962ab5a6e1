/// The fields of the record at hand, found once and decoded on first use.
///
/// One table serves all records of a reader: nothing is allocated per record.
final class FieldTable {
  private let storage = UnsafeMutableBufferPointer<FieldRange>.allocate(
    capacity: JSONObjectScanner.maxFields)
  /// The fields, lent until the next text is read.
  @exclusivity(unchecked) private(set) var fields = RecordFields()
  private let decoded = ByteStore(capacity: 4096)
  /// For each field that was decoded: its number and where its text stands in `decoded`.
  @exclusivity(unchecked) private var decodedFields: [(field: Int, start: Int, end: Int)] = []

  deinit { storage.deallocate() }

  /// Finds the fields of a JSON object, or those before its fault; false if it has one.
  func read(json text: ByteText) -> Bool {
    var found = begin(text)
    let isWhole = JSONObjectScanner.scan(text) { found.append($0) }
    fields = found
    return isWhole
  }

  /// Finds the `key=value` pairs from an offset on.
  func read(pairs text: ByteText, from start: Int) {
    var found = begin(text)
    _ = LogfmtHeader.scan(text, from: start, limit: .max) { found.append($0) }
    fields = found
  }

  private func begin(_ text: ByteText) -> RecordFields {
    if !decodedFields.isEmpty {
      decodedFields.removeAll(keepingCapacity: true)
      decoded.removeAll()
    }
    return RecordFields(of: text, in: storage, self)
  }

  /// The decoded value of a field; lent until the next text is read.
  func decode(_ raw: ByteText, of index: Int) -> ByteText {
    for entry in decodedFields where entry.field == index {
      return decoded.text[entry.start..<entry.end]
    }
    // Room for all that can ever be decoded, so that texts lent before do not move.
    if decodedFields.isEmpty { decoded.reserve(fields.text.count + 2 * ByteVector.scalarCount) }
    let start = decoded.count
    Unescaping.append(raw, to: decoded)
    decodedFields.append((index, start, decoded.count))
    return decoded.text[start..<decoded.count]
  }
}
