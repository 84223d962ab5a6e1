import Redaction

/// The bounded text of a record, not yet redacted.
///
/// Nearly all excerpts are overwritten by a later record, so they stay bytes until they are read.
package struct Excerpt: Equatable, Sendable, Codable {
  package struct Words: Equatable, Sendable, Codable {
    /// The first line as it stands in the log.
    package var written: String
    /// What the record says behind its header, with the lines that follow.
    package var message: String
    /// For each line of `message`, its distance from the first in the log; nil where they follow each other.
    package var lineOffsets: [Int]?
  }

  private var fixed: Words?
  private var line = ByteCopy()
  private var message = ByteCopy()
  /// Nil unless the record is kept as a failure.
  private var failure: (reasons: [String], lineOffsets: [Int], causes: [Int])?

  package static let maxWrittenLength: Int = 600
  package static let maxMessageLength: Int = 1600
  /// So many bytes are kept of a record that is no failure.
  package static let maxOrdinaryLength: Int = 300

  package init() {}

  package init(written: String = "", message: String, lineOffsets: [Int]? = nil) {
    fixed = Words(written: written, message: message, lineOffsets: lineOffsets)
  }

  /// Keeps the front of an ordinary record.
  package mutating func overwrite(line: UnsafeRawBufferPointer, message: UnsafeRawBufferPointer) {
    (fixed, failure) = (nil, nil)
    self.line.overwrite(with: line, front: Self.maxOrdinaryLength + SecretCut.reach)
    self.message.overwrite(with: message, front: Self.maxOrdinaryLength + SecretCut.reach)
  }

  /// Keeps both ends of a failure and the `reasons` of its fields, and the lines with the indexes `causes`.
  package mutating func overwrite(
    line: UnsafeRawBufferPointer, message: UnsafeRawBufferPointer, reasons: [String],
    lineOffsets: [Int], causes: [Int]
  ) {
    (fixed, failure) = (nil, (reasons, lineOffsets, causes))
    let half = Self.maxMessageLength / 2 + SecretCut.reach
    if !causes.isEmpty, max(line.count, message.count) > 2 * half {
      fixed = words(line: line, message: message)
    } else {
      self.line.overwrite(with: line, front: half, end: half)
      self.message.overwrite(with: message, front: half, end: half)
    }
  }

  mutating func append(details: String) {
    fixed = words
    if words.message.utf8.count < Self.maxMessageLength { fixed?.message += "\n" + details }
  }

  package var words: Words {
    fixed ?? line.withBytes { line in message.withBytes { words(line: line, message: $0) } }
  }

  private func words(line: UnsafeRawBufferPointer, message: UnsafeRawBufferPointer) -> Words {
    guard let (reasons, lineOffsets, indexes) = failure else {
      return Words(
        written: SecretCut.text(line, keeping: 0..<Self.maxOrdinaryLength),
        message: SecretCut.text(message, keeping: 0..<Self.maxOrdinaryLength))
    }
    let (front, end) = message.ends(Self.maxMessageLength)
    let causes = end == nil ? [] : message.lines(indexes, between: Self.maxMessageLength / 2)
    var text = ([front] + causes.map(\.text) + [end].compactMap { $0 }).joined(separator: "\n")
    // The lines of the front count from the record's start, and those of the end from its end.
    var offsets = (0...front.lineBreaks).map { lineOffsets.prefix($0 + 1).last ?? 0 }
    offsets += causes.map { lineOffsets.prefix($0.index + 1).last ?? 0 }
    if let end {
      offsets += (0...end.lineBreaks).reversed().map { lineOffsets.suffix($0 + 1).first ?? 0 }
    }
    for reason in reasons where !text.contains(reason) {
      let added = SecretCut.text(reason.prefix(Self.maxMessageLength))
      text += text.hasSuffix("\n") ? added : ": " + added
      // A field stands in the record's first line, whatever line breaks it encodes.
      offsets += repeatElement(0, count: added.lineBreaks)
    }
    return Words(
      written: line.bounded(Self.maxWrittenLength, joint: " … "), message: text,
      lineOffsets: offsets.elementsEqual(offsets.indices) ? nil : offsets)
  }

  package static func == (left: Excerpt, right: Excerpt) -> Bool { left.words == right.words }

  package init(from decoder: any Decoder) throws { fixed = try Words(from: decoder) }

  package func encode(to encoder: any Encoder) throws { try words.encode(to: encoder) }
}

extension UnsafeRawBufferPointer {
  /// The front and the end of a long text: a trace names its cause in its last lines.
  package func bounded(_ maxBytes: Int, joint: String = "\n") -> String {
    let (front, end) = ends(maxBytes)
    return end.map { front + joint + $0 } ?? front
  }

  /// Those of some lines that `ends` cuts or leaves out, with their numbers from 0.
  ///
  /// The frames below the innermost cause of a Java trace alone are longer than the kept end.
  fileprivate func lines(_ wanted: [Int], between margin: Int) -> [(index: Int, text: String)] {
    let maxLength = 300
    var found: [(index: Int, range: Range<Int>)] = []
    var (start, index) = (0, 0)
    while start < count - margin {
      let rest = self[start...]
      let length = (rest.firstIndex(of: 0x0A) ?? count) - start
      if start + length > margin, wanted.contains(index) {
        found.append((index, start..<(start + Swift.min(length, maxLength))))
      }
      (start, index) = (start + length + 1, index + 1)
    }
    return found.map { ($0.index, SecretCut.text(self, keeping: $0.range)) }
  }

  /// The two parts of `bounded`; a text that fits has no `end`.
  fileprivate func ends(_ maxBytes: Int) -> (front: String, end: String?) {
    guard count > maxBytes else { return (String(decoding: self, as: UTF8.self), nil) }
    let end = SecretCut.text(self, keeping: (count - maxBytes / 2)..<count)
    // The rest of a Python frame has lost its indent, and would pass for the traceback's error.
    // That of a Ruby frame has lost the folder that shows it to be a library's.
    let lines = end.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
    let isInTraceback = lines.prefix(3).contains {
      $0.hasPrefix("  File \"") || $0.contains(".rb:")
    }
    return (
      SecretCut.text(self, keeping: 0..<(maxBytes / 2)),
      isInTraceback ? lines.joined(separator: "\n") : end
    )
  }
}

extension String {
  fileprivate var lineBreaks: Int { utf8.count { $0 == 0x0A } }
}
