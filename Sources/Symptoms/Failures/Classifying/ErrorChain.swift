import Findings
import Interpretation

/// Finds the line that says why, in a record that holds a chain of errors.
enum ErrorChain {
  /// Enough to come first, and too little to change the order of records.
  private static let lead = 0.01

  /// Gives the innermost reason the best score of its record, unless only an outer line is a known message.
  static func promotingReason(in record: [ClassifiedLine]) -> [ClassifiedLine] {
    if record.first.map({ line in MarkedMessage.begins(with: line.messageText[...]) }) == true {
      return tellingLines(of: record)
    }
    let record = withoutHandledBugs(withoutQuotedSource(record))
    let shown = record.filter { !$0.isFrame && !$0.isHarmless }
    guard let best = shown.max(by: { $0.score < $1.score }), let index = reason(in: record),
      best.quality < .knownMessage || isTracebackHeader(best)
        || record[index].quality >= best.quality
    else { return record }
    var lines = record
    lines[index].score = max(lines[index].score, best.score + lead)
    lines[index].statedLevel = max(lines[index].statedLevel, best.statedLevel)
    if lines[index].objects.isEmpty, lines[index].failureClass == best.failureClass {
      lines[index].objects = best.objects
    }
    (lines[index].isFrame, lines[index].isPlain) = (false, false)
    return lines.filter { !isTracebackHeader($0) }
  }

  /// Of a message with a mark on each line, those that state the error or that a rule knows.
  private static func tellingLines(of record: [ClassifiedLine]) -> [ClassifiedLine] {
    let telling = MarkedMessage.tellingLine(among: record.map { line in line.messageText[...] })
    let kept = record.indices.filter { index in
      index == telling || record[index].quality >= .knownMessage
    }
    guard kept.isEmpty else { return kept.map { index in record[index] } }
    var summary = record[0]
    (summary.isSummary, summary.score) = (true, min(summary.score, 0))
    return [summary]
  }

  /// Leaves out the exceptions that Python has handled, unless they name a fault outside of the code.
  ///
  /// A `KeyError` of a cache is caught on purpose, but a refused connection explains what follows.
  private static func withoutHandledBugs(_ record: [ClassifiedLine]) -> [ClassifiedLine] {
    let joint = record.lastIndex { line in line.messageText.hasPrefix("During handling of the") }
    guard let joint, reason(in: Array(record[joint...])) != nil else { return record }
    let handled = record[..<joint].filter { line in
      line.knownClass ?? .programBug != .programBug || !LineForm(line.messageText[...]).isException
    }
    return handled + record[joint...]
  }

  /// Leaves out the source line that Node quotes between the place of an error and a caret.
  ///
  /// `throw new Error('…')` has the words of the error, and would be taken for it.
  private static func withoutQuotedSource(_ record: [ClassifiedLine]) -> [ClassifiedLine] {
    guard record.count > 2, record[0].messageText.last?.isNumber == true else { return record }
    let hasCaret = record[2].messageText.allSatisfy { $0 == "^" || $0.isWhitespace }
    if hasCaret, record.count > 3 { return [record[0]] + record[2...] }
    // A minified line is too long for a caret.
    guard record[0].isFrame, record[0].messageText.contains("js:"),
      let error = record.dropFirst().firstIndex(where: { LineForm($0.messageText[...]).isException }
      )
    else { return record }
    return [record[0]] + record[error...]
  }

  /// Whether a record has stack frames.
  static func hasTrace(_ record: CandidateLine) -> Bool {
    record.messageText.split(separator: "\n").dropFirst().contains { LineForm($0).isFrame }
  }

  /// The innermost exception that a rule knows, else the innermost one with a message.
  ///
  /// Of those about a peer, the innermost one that names it says most.
  private static func reason(in record: [ClassifiedLine]) -> Int? {
    let chain = (record.first?.candidate.chain ?? []).compactMap { offset in
      record.firstIndex { line in line.offset == offset }
    }
    let known = chain.filter { index in record[index].knownClass != nil }
    let naming = known.first { index in
      record[index].failureClass == record[known[0]].failureClass
        && (record[index].failureClass?.isAboutPeer == false || !record[index].objects.isEmpty)
    }
    let stated = chain.first { index in ExceptionChain.hasMessage(record[index].messageText[...]) }
    if let index = naming ?? known.first ?? stated ?? chain.first { return index }
    let panic = record.dropLast().firstIndex { line in
      line.endsWithColon && line.messageText.contains("panicked at")
    }
    return panic.map { $0 + 1 }
  }

  private static func isTracebackHeader(_ line: ClassifiedLine) -> Bool {
    line.messageText.drop(while: \.isWhitespace).hasPrefix("Traceback (most recent call last)")
  }
}
