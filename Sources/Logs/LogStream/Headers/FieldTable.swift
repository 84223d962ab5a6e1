/// The fields of the current record, scanned once and decoded on first use.
///
/// One table serves all records of a reader, so nothing is allocated per record.
final class FieldTable {
  private let storage = UnsafeMutableBufferPointer<FieldRange>.allocate(
    capacity: JSONObjectScanner.maxFields)
  /// The fields, valid until the next text is read.
  @exclusivity(unchecked) private(set) var fields = RecordFields()
  private let decoded = ByteStore(capacity: 4096)
  /// The index of each decoded field, with its range in `decoded`.
  @exclusivity(unchecked) private var decodedFields: [(field: Int, start: Int, end: Int)] = []

  deinit { storage.deallocate() }

  /// Scans a JSON object; false if it is malformed, and then the fields before the error are kept.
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

  /// The decoded value of a field without terminal codes, valid until the next text is read.
  func decode(_ raw: ByteText, of index: Int) -> ByteText {
    for entry in decodedFields where entry.field == index {
      return decoded.text[entry.start..<entry.end]
    }
    // Reserve room for all values, so that those returned earlier do not move.
    if decodedFields.isEmpty { decoded.reserve(fields.text.count + 2 * ByteVector.scalarCount) }
    let start = decoded.count
    Unescaping.append(raw, to: decoded)
    TerminalCodes.remove(from: decoded, after: start)
    decodedFields.append((index, start, decoded.count))
    return decoded.text[start..<decoded.count]
  }
}
