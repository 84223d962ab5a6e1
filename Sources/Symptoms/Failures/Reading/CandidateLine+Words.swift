import Basics
import Findings
import Interpretation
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
    let body = hasReason ? message : text
    let (front, end) = body.ends(maxLength)
    let causes = end == nil ? [] : body.causes(between: maxLength / 2)
    line.messageText = ([front] + causes.map(\.text) + [end].compactMap { $0 })
      .joined(separator: "\n")
    // The lines of the front count from the record's start, and those of the end from its end.
    var offsets = (0...front.lineBreaks).map { lineOffsets.prefix($0 + 1).last ?? 0 }
    offsets += causes.map { lineOffsets.prefix($0.index + 1).last ?? 0 }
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

  /// The last `Caused by` lines that `ends` cuts or leaves out, with their numbers from 0.
  ///
  /// The frames below the innermost cause of a Java trace alone are longer than the kept end.
  fileprivate func causes(between margin: Int) -> [(index: Int, text: String)] {
    let (maxCauses, maxLength) = (3, 300)
    var found: [(index: Int, range: Range<Int>)] = []
    var (start, index) = (0, 0)
    while start < count - margin {
      let rest = ByteText(self).dropping(start)
      let length = rest.firstIndex(of: 0x0A) ?? rest.count
      if start + length > margin, rest.hasPrefix("Caused by: ") {
        found.append((index, start..<(start + Swift.min(length, maxLength))))
      }
      (start, index) = (start + length + 1, index + 1)
    }
    return found.suffix(maxCauses).map { ($0.index, SecretCut.text(self, keeping: $0.range)) }
  }

  /// The two parts of `bounded`; a text that fits has no `end`.
  fileprivate func ends(_ maxBytes: Int) -> (front: String, end: String?) {
    guard count > maxBytes else { return (String(decoding: self, as: UTF8.self), nil) }
    let end = SecretCut.text(self, keeping: (count - maxBytes / 2)..<count)
    // The rest of a Python frame has lost its indent, and would pass for the traceback's error.
    // That of a Ruby frame has lost the folder that shows it to be a library's.
    let lines = end.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
    let isInTraceback = lines.prefix(3).contains { $0.hasPrefix("  File \"") || $0.holds(".rb:") }
    return (
      SecretCut.text(self, keeping: 0..<(maxBytes / 2)),
      isInTraceback ? lines.joined(separator: "\n") : end
    )
  }
}

extension String {
  fileprivate var lineBreaks: Int { utf8.count { $0 == 0x0A } }
}

extension CandidateLine {
  /// The line with the next record, if it ends in a colon and that record is no failure of its own.
  ///
  /// `These settings are unsupported:` says nothing without the list below it.
  func continued(in activity: Activity) -> CandidateLine {
    guard messageText.hasSuffix(":"), !messageText.contains("\n"), recordLevel >= .unknown,
      let next = activity.kinds.first(where: { $0.bursts.kept.first?.first.record == first + 1 }),
      next.role == .ordinary, next.bursts.kept.first?.first.line == line + 1
    else { return self }
    var joined = self
    joined.messageText += " " + next.text.trimmingBlanks
    joined.written += " " + next.text.trimmingBlanks
    return joined
  }
}
