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
