import Findings
import LogStream
import Matching
import Redaction

/// What a sample shows of a record: one line, whatever the record's length.
enum Excerpt {
  private static let longest = 4 * Evidence.maxTextLength  // bytes
  private static let gap = " … "

  /// The place and the text of a record that a signature matches.
  static func evidence(
    _ record: Record, of entry: CompiledSignature, source: String
  ) -> Evidence {
    Evidence(
      source: source, line: record.line, time: record.time.map { Timestamp(nanoseconds: $0) },
      text: record.fields.isEmpty ? plain(record.text, entry) : structured(record))
  }

  /// The first line of a record and, of a stack trace, the line that was recognised in it.
  private static func plain(_ text: ByteText, _ entry: CompiledSignature) -> String {
    let head = line(at: 0, in: text)
    guard head.upperBound < text.count else { return text.string(limit: longest) }
    let offsets = entry.signature.match.compactMap { $0.firstMatch(in: text)?.range.lowerBound }
    let first = text[head].string(limit: longest)
    guard let offset = offsets.first, offset > head.upperBound else { return first }
    var shown = line(at: offset, in: text)
    var lines = [text[shown].string(limit: longest)]
    // An indented line is a frame, and the next line without an indent names the exception.
    while lines[0].first?.isWhitespace == true, shown.upperBound + 1 < text.count {
      shown = line(at: shown.upperBound + 1, in: text)
      guard text[shown].string(limit: 1).first?.isWhitespace == false else { continue }
      lines.append(text[shown].string(limit: longest))
      break
    }
    return SecretCut.text(first.prefix(Evidence.maxTextLength / 4))
      + lines.map { gap + $0.drop(while: \.isWhitespace) }.joined()
  }

  /// The record as it is; of a long one what it says, without the rest of its fields.
  private static func structured(_ record: Record) -> String {
    if record.text.count <= Evidence.maxTextLength { return oneLine([record.text]) }
    return oneLine(SearchedTexts(record).all.filter { !$0.isEmpty })
  }

  /// Texts behind each other, their lines in one.
  private static func oneLine(_ texts: [ByteText]) -> String {
    let text = texts.map { $0.string(limit: longest) }.joined(separator: ": ")
    guard texts.contains(where: { $0.firstIndex(of: UInt8(ascii: "\n")) != nil }) else {
      return text
    }
    return text.split(whereSeparator: \.isNewline).joined(separator: " ")
  }

  /// The range of the line around an offset, without its end.
  private static func line(at offset: Int, in text: ByteText) -> Range<Int> {
    text.withBytes { bytes in
      let newline = UInt8(ascii: "\n")
      let start = bytes[..<offset].lastIndex(of: newline).map { $0 + 1 } ?? 0
      return start..<(text.firstIndex(of: newline, from: offset) ?? bytes.count)
    }
  }
}
