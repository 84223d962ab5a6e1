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
  /// The numbers of the signatures that match each shape.
  private var signatures: [ShapeID: Set<Int>] = [:]
  /// The shapes of warnings and errors that match no signature.
  private var unmatched: Set<ShapeID> = []
  private var form = FieldForm()

  private static let maxFields = 24

  package init() {}

  /// Counts a record, with the severity of its own level and the signatures that match it.
  package mutating func add(_ record: Record, source: String, signatures numbers: [Int] = []) {
    let id = messages.add(record, source: source)
    if !numbers.isEmpty { signatures[id, default: []].formUnion(numbers) }
    if numbers.isEmpty, record.level ?? .info >= .warning, unmatched.count < ShapeSketch.maxSlots {
      unmatched.insert(id)
    }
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
    signatures.merge(other.signatures) { $0.union($1) }
    unmatched.formUnion(other.unmatched)
  }

  /// Adds an offset to all line numbers.
  package mutating func shift(lines: Int) {
    messages.shift(lines: lines)
    contents.shift(lines: lines)
  }

  package func hasUnmatchedError(of shapes: [ShapeID]) -> Bool {
    !unmatched.isDisjoint(with: shapes)
  }

  /// The sorted numbers of the signatures that match any of the shapes.
  package func signatures(of shapes: [ShapeID]) -> [Int] {
    shapes.reduce(into: Set<Int>()) { $0.formUnion(signatures[$1] ?? []) }.sorted()
  }
}
