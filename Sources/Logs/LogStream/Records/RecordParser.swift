import Basics

/// Finds the message and the fields in the text of a record that was kept or redacted.
package final class RecordParser {
  private let table = FieldTable()
  private let assembler = RecordAssembler(readsBothClocks: false)
  private let container = ContainerLines(name: nil)

  package init() {}

  /// The record that a whole text is, valid until the next call.
  package func record(of text: ByteText) -> Record { assembler.record(of: text, container) }

  /// The fields of a line of JSON or logfmt, valid until the next call; nil for any other text.
  package func fields(of text: ByteText) -> RecordFields? {
    guard text.firstIndex(of: UInt8(ascii: "\n")) == nil else { return nil }
    if text.byte(0) == UInt8(ascii: "{") { return table.read(json: text) ? table.fields : nil }
    // Words between the pairs would be lost.
    guard text.byte(0).isLetter, TextHeader.parse(text).pairs == 0,
      LogfmtHeader.scan(text, from: 0, limit: .max, { _ in })
    else { return nil }
    table.read(pairs: text, from: 0)
    return table.fields
  }

  /// What follows the time and the level of a plain text.
  package func message(of text: ByteText) -> ByteText {
    let header = TextHeader.parse(text)
    return header.pairs == 0 ? text : text.dropping(header.message)
  }
}
