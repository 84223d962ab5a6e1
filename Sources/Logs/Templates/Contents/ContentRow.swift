import LogStream

/// A tab-separated row of a line's shape, a field's name and its form, counted like a shape.
struct ContentRow {
  static let maxNameBytes = 64
  static let maxBytes = ShapeWriter.maxBytes + 4 + maxNameBytes + FieldForm.maxBytes + 2
  /// The separator, which occurs in no shape and no form.
  static let divider = UInt8(ascii: "\t")

  /// The line's shape and the field's name, with the separator.
  let key: ArraySlice<UInt8>
  let message: String
  let name: String
  let form: [UInt8]

  /// Parses a row; nil unless it has three parts.
  init?(_ row: [UInt8]) {
    let parts = row.split(separator: Self.divider, omittingEmptySubsequences: false)
    guard parts.count == 3, !parts[1].isEmpty, !parts[2].isEmpty else { return nil }
    key = row[..<parts[1].endIndex]
    message = String(decoding: parts[0], as: UTF8.self)
    name = String(decoding: parts[1], as: UTF8.self)
    form = Array(parts[2])
  }

  /// Whether a field can be in a row.
  static func isName(_ name: ByteText) -> Bool {
    (1...maxNameBytes).contains(name.count)
      && name.withBytes { $0.allSatisfy { $0 > 0x20 && $0 != 0x7F } }
  }
}
