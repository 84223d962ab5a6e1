import Basics
import Findings
import Interpretation

extension StackTrace {
  private static let maxLinesBelow = 12

  /// Finds the trace of a line among the records of its log; nil without a frame of its own code.
  init?(of line: ClassifiedLine, among records: [CandidateLine]) {
    guard let number = line.evidence.line, !line.isHarmless else { return nil }
    let (above, below) = Self.lines(around: number, of: line.candidate, records)
    self.init(
      line.messageText[...], above: above, below: below, written: line.evidence.text[...],
      innermost: line.candidate.innermostFrame)
  }

  /// The other lines of a line's record, and those of other records close to it.
  private static func lines(around number: Int, of own: CandidateLine, _ records: [CandidateLine])
    -> (above: [Substring], below: [Substring])
  {
    let near = records.filter { record in
      record.source == own.source && record.line != own.line
        && (-maxLinesAbove...maxLinesBelow).contains(record.line &- number)
    }
    let lines = (near + [own]).sorted { $0.line < $1.line }.flatMap { record in
      record.messageText.split(separator: "\n", omittingEmptySubsequences: false).enumerated()
        .map { (number: record.lineNumber(at: $0), text: $1, isOwn: record.line == own.line) }
    }
    let below = lines.filter { $0.number > number }.prefix { line in
      line.isOwn || !isError(line.text)
    }
    return (lines.filter { $0.number < number }.map(\.text), below.map(\.text))
  }
}

extension StackFrame {
  /// The innermost own frame of a Python traceback that is too long to be kept whole.
  ///
  /// The frames of a framework stand before it and those of a driver after it, so it is in the part
  /// that is cut out.
  static func innermost(ofLong message: UnsafeRawBufferPointer) -> StackFrame? {
    guard message.count > CandidateLine.maxMessageLength else { return nil }
    let (start, library) = (Array("  File \"".utf8), Array("/lib/python".utf8))
    var (end, next) = (message.count, message.count..<message.count)
    var hasFrames = false
    while let lineEnd = message[..<end].lastIndex(of: 0x0A) {
      let line = message[(lineEnd + 1)..<end]
      defer { (end, next) = (lineEnd, line.indices) }
      guard line.starts(with: start) else {
        if !hasFrames, message.count - lineEnd > CandidateLine.maxMessageLength { return nil }
        continue
      }
      hasFrames = true
      guard !line.indices.contains(where: { line[$0...].starts(with: library) }),
        var frame = StackFrame(String(decoding: line, as: UTF8.self)[...]), !frame.isOfLibrary
      else { continue }
      if message[next].starts(with: "    ".utf8), next.count <= Evidence.maxTextLength {
        frame.text = String(decoding: message[next], as: UTF8.self).trimmingBlanks
      }
      return frame
    }
    return nil
  }
}
