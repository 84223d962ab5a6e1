package import LogStream

/// The templates and field forms of all records of a run.
///
/// Parts merge in any order. Each of its two kinds of rows has the bounds of
/// `TemplateMiner`; of a record the first 24 fields count.
package struct MinedLines: Sendable {
  /// The records by their messages.
  package private(set) var messages = SampledShapes()
  /// The field forms, one row per shape, field and form.
  package private(set) var contents = SampledShapes()
  private var form = FieldForm()

  private static let maxFields = 24

  package init() {}

  /// Counts a record, with the severity of its own level and the signatures that match it.
  package mutating func add(_ record: Record, source: String, signatures numbers: [Int] = []) {
    messages.add(record, source: source, signatures: numbers)
    guard !record.fields.isEmpty else { return }
    var row = messages.miner.lastShape
    row.append(ContentRow.divider)
    let start = row.count
    for field in record.fields.all.prefix(Self.maxFields) {
      guard ContentRow.isName(field.name), form.write(field) else { continue }
      row.removeLast(row.count - start)
      field.name.withBytes { row.append(contentsOf: $0) }
      row.append(ContentRow.divider)
      row.append(contentsOf: form.bytes)
      contents.add(record, source: source, shape: row)
    }
  }

  package mutating func merge(_ other: MinedLines) {
    messages.merge(other.messages)
    contents.merge(other.contents)
  }

  /// Adds an offset to all line numbers.
  package mutating func shift(lines: Int) {
    messages.shift(lines: lines)
    contents.shift(lines: lines)
  }
}
