import Redaction

/// A location in the input that supports a finding.
package struct Evidence: Hashable, Sendable, Codable {
  /// The path of the input, relative to what the user named (`logs/weaviate-node1.log`).
  package var source: String
  /// The 1-based line number; nil for a source without lines, such as a JSON response.
  package var line: Int?
  /// The 1-based column in bytes, where one word of the line is meant.
  package var column: Int?
  /// The timestamp of the line, if it has one.
  package var time: Timestamp?
  /// The line, cut to `maxTextLength` characters and not yet redacted.
  package var text: String
  /// The context lines, if they were requested.
  package var around: LinesAround?
  /// The group of the error that its record reports; nil if unknown.
  package var errorKey: ErrorGroup.Key?

  package static let maxTextLength = 400

  package init(
    source: String, line: Int? = nil, column: Int? = nil, time: Timestamp? = nil,
    text: String = "", errorKey: ErrorGroup.Key? = nil
  ) {
    self.errorKey = errorKey
    self.source = source
    self.line = line
    self.column = column
    self.time = time
    // The byte count is O(1) and bounds the character count.
    let isLong = text.utf8.count > Self.maxTextLength && text.count > Self.maxTextLength
    self.text = isLong ? SecretCut.text(text.prefix(Self.maxTextLength - 1)) + "…" : text
  }

  /// `source:line` with the column where it is known, or the source alone; `line 92` of a pipe.
  package var location: String {
    guard let line else { return source }
    if source == "-", column == nil { return "line \(line)" }
    return "\(source):\(line)" + (column.map { ":\($0)" } ?? "")
  }
}

extension Evidence: Comparable {
  /// A line is the same whether or not its reader has known its group.
  package static func == (left: Evidence, right: Evidence) -> Bool {
    (left.source, left.line, left.column, left.time, left.text, left.around)
      == (right.source, right.line, right.column, right.time, right.text, right.around)
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(line)
    hasher.combine(text)
  }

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
