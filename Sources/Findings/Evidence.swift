import Redaction

/// One place in the input that shows a finding.
package struct Evidence: Hashable, Sendable, Codable {
  /// The path of the input, relative to what the user named (`logs/weaviate-node1.log`).
  package var source: String
  /// The 1-based number of the line in that source; nil where lines mean nothing (JSON answers).
  package var line: Int?
  /// The 1-based column in bytes, where one word of the line is meant.
  package var column: Int?
  /// When it was written, as far as the source says.
  package var time: Timestamp?
  /// What stands there: one line, cut to `maxTextLength` characters, not yet redacted.
  package var text: String
  /// What stands above and below it, where that was asked for.
  package var around: LinesAround?

  /// The most characters of text that a sample keeps.
  package static let maxTextLength = 400

  package init(
    source: String, line: Int? = nil, column: Int? = nil, time: Timestamp? = nil,
    text: String = ""
  ) {
    self.source = source
    self.line = line
    self.column = column
    self.time = time
    // A character has one byte or more, which is known without reading the text.
    let isLong = text.utf8.count > Self.maxTextLength && text.count > Self.maxTextLength
    self.text = isLong ? SecretCut.text(text.prefix(Self.maxTextLength - 1)) + "…" : text
  }

  /// `source:line` with the column where it is known, or the source alone.
  package var location: String {
    guard let line else { return source }
    return "\(source):\(line)" + (column.map { ":\($0)" } ?? "")
  }
}

extension Evidence: Comparable {
  /// Orders by time (unknown times last), then source, then line, then text.
  package static func < (left: Evidence, right: Evidence) -> Bool {
    let never = Timestamp(nanoseconds: .max)
    let (leftTime, rightTime) = (left.time ?? never, right.time ?? never)
    if leftTime != rightTime { return leftTime < rightTime }
    if left.source != right.source { return left.source < right.source }
    if left.line != right.line { return (left.line ?? .max) < (right.line ?? .max) }
    return left.text < right.text
  }
}
