import Basics
package import Findings
import Health
import Interpretation
package import Places
import Rules

/// The lines of a log as queries for the user's files.
extension LogAnalysis {
  /// So many records or lines around an error may belong to its message.
  private static let maxDistance = 3
  private static let maxWarnings = 8

  /// A line with the rest of its record, and with its neighbours among some other lines.
  func complaint(_ line: ClassifiedLine, among others: [ClassifiedLine] = []) -> Complaint {
    // An excerpt may begin with the end of a trace that it has whole further down.
    let line =
      others.first { $0.messageText == line.messageText && $0.offset > line.offset } ?? line
    let record = line.candidate.messageText.split(separator: "\n", omittingEmptySubsequences: false)
      .dropFirst(max(0, line.offset - Self.maxDistance)).prefix(4 * Self.maxDistance)
    // A warning before an error is mostly one that every start logs.
    let neighbours = others.filter {
      (1...Self.maxDistance).contains(abs($0.last - line.last)) && $0.recordLevel != .warning
        && (hasEnded || line.statedLevel == .fatal || $0.statesError)
    }.prefix(2 * Self.maxDistance)
    // The headers of a logged request are the client's, whichever of them the files name too.
    let fields = isRequest(line.candidate.written) ? [] : [line.candidate.written]
    let context = record.map(String.init) + fields + neighbours.map(\.messageText)
    // An unhandled error may be about anything.
    let isKnown = line.quality >= .knownMessage && line.failureClass != .programBug
    var complaint = Complaint(
      line.messageText, context: context.distinct().filter { $0 != line.messageText },
      failureClass: isKnown ? line.failureClass : nil)
    complaint.isFatal =
      hasEnded || line.statedLevel == .fatal && line.failureClass?.isAboutClient != true
    return complaint
  }

  func isRequest(_ text: String) -> Bool {
    TextInterpreter(classifier.library.index).summary(of: text).work?.status != nil
  }

  /// The warnings and errors since a time that blame a word or a line, each with its symptom.
  package func complaints(since start: Timestamp?) -> [(symptom: Int, complaint: Complaint)] {
    let recent = entries.indices.filter { index in
      guard let line = entries[index].lines.first, line.statedLevel >= .warning else {
        return false
      }
      // The engine notes a start when the program has already written.
      return start.flatMap { line.lastTime?.seconds(since: $0) } ?? 0 > -1
    }
    return recent.prefix(Self.maxWarnings).map { ($0, complaint(entries[$0].lines[0])) }
      .filter(\.complaint.blamesText)
  }
}
