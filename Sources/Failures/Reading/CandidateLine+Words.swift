import Findings
import LogStream
import Redaction
import Rules

extension CandidateLine {
  /// The line with the words of its record; `reasons` are what the error fields of that say.
  func worded(
    _ text: UnsafeRawBufferPointer, message: UnsafeRawBufferPointer, reasons: [String],
    lineOffsets: [Int], maxLength: Int = CandidateLine.maxMessageLength
  ) -> CandidateLine {
    var line = self
    line.written = Self.fromMessage(
      text.firstLine.bounded(min(maxLength, Self.maxWrittenLength), joint: " … "))
    // Some write the reason into a field of its own.
    let hasReason =
      !reasons.isEmpty || recordLevel == .quiet && !message.isEmpty
      || Keywords.mark(in: message) == .failure
    let (front, end) = (hasReason ? message : text).ends(maxLength)
    line.messageText = end.map { front + "\n" + $0 } ?? front
    // The lines of the front count from the record's start, and those of the end from its end.
    var offsets = (0...front.lineBreaks).map { lineOffsets.prefix($0 + 1).last ?? 0 }
    if let end {
      offsets += (0...end.lineBreaks).reversed().map { lineOffsets.suffix($0 + 1).first ?? 0 }
    }
    for reason in reasons where !line.messageText.contains(reason) {
      let added = SecretCut.text(reason.prefix(maxLength))
      line.messageText += ": " + added
      // A field stands in the record's first line, whatever line breaks it encodes.
      offsets += repeatElement(0, count: added.lineBreaks)
    }
    line.lineOffsets = offsets.elementsEqual(offsets.indices) ? nil : offsets
    return line
  }
}

extension UnsafeRawBufferPointer {
  var firstLine: UnsafeRawBufferPointer {
    UnsafeRawBufferPointer(start: baseAddress, count: ByteText(self).firstIndex(of: 0x0A) ?? count)
  }

  /// The front and the end of a long text: a trace names its cause in its last lines.
  func bounded(_ maxBytes: Int, joint: String = "\n") -> String {
    let (front, end) = ends(maxBytes)
    return end.map { front + joint + $0 } ?? front
  }

  /// The two parts of `bounded`; a text that fits has no `end`.
  fileprivate func ends(_ maxBytes: Int) -> (front: String, end: String?) {
    guard count > maxBytes else { return (String(decoding: self, as: UTF8.self), nil) }
    let end = SecretCut.text(self, keeping: (count - maxBytes / 2)..<count)
    // The rest of a Python frame has lost its indent, and would pass for the traceback's error.
    let lines = end.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
    let isInTraceback = lines.prefix(3).contains { $0.hasPrefix("  File \"") }
    return (
      SecretCut.text(self, keeping: 0..<(maxBytes / 2)),
      isInTraceback ? lines.joined(separator: "\n") : end
    )
  }
}

extension String {
  fileprivate var lineBreaks: Int { utf8.count { $0 == 0x0A } }
}
