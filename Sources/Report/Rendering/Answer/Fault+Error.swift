import Basics
import Diagnosis
import Findings
import ReportModel

/// Connects the quotes of a fault with their error groups, and makes the error its headline.
extension Fault {
  /// About three lines of a terminal; a longer error is quoted below the headline.
  private static let maxHeadlineError = 200
  private static let shortenedError = 130

  /// The groups that the quotes show.
  var errors: [ErrorList.Entry] { quotes.compactMap(\.group) }

  /// Gives each quote its group, and drops the quotes that add nothing to an earlier one.
  mutating func addErrors(_ entries: [ErrorList.Entry]) {
    var distinct: [Quote] = []
    for var quote in quotes {
      quote.group = entries.stating(quote.evidence)
      if distinct.isEmpty { quote.replaceByException(among: entries) }
      guard !distinct.contains(where: quote.repeats),
        !distinct.contains(where: quote.endedLongBefore)
      else { continue }
      // Another line of the same trace is not counted twice.
      if distinct.contains(where: { earlier in earlier.group == quote.group }) { quote.group = nil }
      distinct.append(quote)
    }
    quotes = distinct
  }

  /// Puts the error into the headline, unless a cause says more than its class.
  mutating func nameError(of status: ServiceStatus, raisedAt code: CodeLocation?) {
    let isOwnCode = code != nil && cause?.title == code?.error
    guard cause?.isLastResort ?? true || isOwnCode, status.faultTitle == nil,
      status.state != .recovering, status.basis != .inOutage
    else { return }
    let group = quotes.first?.group.flatMap { group in
      group.service == status.name && !group.isWarning ? group : nil
    }
    let logged = group?.error(in: quotes[0].evidence)
    guard let error = logged ?? code.map({ code in LoggedError(message: code.error) }) else {
      return
    }
    let (text, remainder) = Self.headlinePart(of: error)
    headline = headline(of: status, error: text, work: group?.work ?? [])
    let isCounted = countedWork?.covers(status) == true
    if cause == nil, status.state != .suspect, !status.why.isAboutLine, !isCounted {
      facts.insert(status.sentence, at: 0)
    }
    // Without a place in the code, only the message around the error says what was tried.
    if code == nil, quotes.count == 1, group?.work.isEmpty ?? true, let outer = error.outer.last,
      !quotes[0].evidence.text.contains(outer), !outer.overlaps(message: error.message)
    {
      facts.insert("Logged with: " + DecidingWords.of(outer, keywords: [], width: 210), at: 0)
    }
    if code != nil {
      quotes.removeAll { quote in quote.group == nil && quote.evidence.text.contains("  File \"") }
    }
    if code?.file != nil { quotes = Array(quotes.prefix(1)) }
    guard let line = quotes.first?.evidence else { return }
    if remainder == "" {
      quotes[0].omit(error)
    } else if let remainder, logged != nil, line.around == nil {
      quotes[0].details = remainder
    } else if logged != nil, line.text.count > 2 * Self.shortenedError {
      // A long line is cut around a keyword, which may cost it the start of its message.
      quotes[0].error = error
    }
  }

  /// The part of an error for the headline, and the text after it; nil if it had to be shortened instead.
  private static func headlinePart(of error: LoggedError) -> (text: String, remainder: String?) {
    let whole = DecidingWords.of(error, width: .max)
    guard whole.count > maxHeadlineError else { return (whole, "") }
    let start = whole.prefix(maxHeadlineError)
    let ends = [". ", "; ", " - "].compactMap { mark in start.ranges(of: mark).last }
      .filter { end in
        // A quoted message stays in one piece.
        start[..<end.lowerBound].count { character in character == "\"" }.isMultiple(of: 2)
      }
    // A wrapped error has its reason after its last colon, and the headline must keep that.
    guard let end = ends.first, !whole.contains("{"),
      !whole[end.upperBound...].replacing(": http", with: " ").contains(": ")
    else {
      return (DecidingWords.of(error, width: shortenedError), nil)
    }
    return (whole[...end.lowerBound].trimmingBlanks, String(whole[end.upperBound...]))
  }

  private func headline(of status: ServiceStatus, error: String, work: [String]) -> String {
    let name = status.name
    if status.basis == .crashLoop { return "\(name) keeps crashing: \(error)" }
    if status.basis == .crashed { return "\(name) has crashed: \(error)" }
    if work.count == 1, !work[0].isEmpty { return "\(name): \(work[0]) fails with \(error)" }
    let isDoubtful = status.state == .suspect && cause == nil
    return isDoubtful ? "\(name) reports an error: \(error)" : "\(name) fails: \(error)"
  }
}

extension Fault.Quote {
  private static let maxSecondsApart = 600.0
  /// Lines that end with so many equal letters give the same reason.
  private static let lettersOfReason = 60

  /// Replaces a logger's line by the exception that it passes on, which has the place in the code.
  fileprivate mutating func replaceByException(among entries: [ErrorList.Entry]) {
    guard let line = group, line.code == nil, line.error.type == nil, evidence.around == nil
    else { return }
    let exception = entries.first { entry in
      entry.code != nil && entry.error.type != nil && entry.isWarning == line.isWarning
        && line.isWrapper(of: entry) && line.isSimultaneous(with: entry)
    }
    if let exception { (evidence, group) = (exception.sample, exception) }
  }

  /// Whether it is another service's error that had ended long before that of an earlier quote.
  fileprivate func endedLongBefore(_ earlier: Self) -> Bool {
    guard let group, let known = earlier.group, group.service != known.service else { return false }
    return known.extent.last.seconds(since: group.extent.last) ?? 0 > Self.maxSecondsApart
  }

  /// Whether it is a copy, a wrapper or a fragment of the error of an earlier quote.
  fileprivate func repeats(_ earlier: Self) -> Bool {
    guard let known = earlier.group, let line = evidence.line, evidence.around == nil else {
      return false
    }
    let isInTrace =
      evidence.source == known.sample.source && known.extent.first.line <= line
      && line < known.sample.line ?? 0
    if isInTrace, known.code != nil { return true }
    if let group, group != known, group.service == known.service, !known.isWarning,
      group.extent.count <= known.extent.count,
      ShownError(row: known).isRepeated(by: group, words: ErrorWords(group.error.text))
    {
      return true
    }
    if group?.service == known.service {
      let ending = Prose.letters(evidence.text).suffix(Self.lettersOfReason)
      let hasSameEnding =
        ending.count == Self.lettersOfReason
        && Prose.letters(earlier.evidence.text).hasSuffix(ending)
      if hasSameEnding || group != known && group?.error.text == known.error.message { return true }
    }
    let message = group == known ? evidence.text : group?.error.message ?? evidence.text
    return earlier.evidence.text.overlaps(message: known.error.message)
      && (message.overlaps(message: known.error.message)
        || group == known && evidence.text.contains("{\""))
  }

  /// Leaves only what the line adds to an error that the headline has.
  fileprivate mutating func omit(_ error: LoggedError) {
    // A message that ends with a colon is incomplete without the rest of its line.
    guard evidence.around == nil, error.message.last != ":" || evidence.text.last == ":" else {
      return
    }
    let line = LogExcerpt.of(evidence.text)
    // A structured record has its message and its reason in two fields.
    let reason = error.message.split(separator: ": ").last.map(String.init) ?? error.text
    guard
      let range = line.ranges(of: error.message.isEmpty ? reason : error.message).last
        ?? (line == evidence.text ? nil : line.ranges(of: reason).last)
    else { return }
    let rest = line[range.upperBound...].drop { character in " ,;:.\"".contains(character) }
    let isTraceHeader = rest.hasSuffix("Traceback (most recent call last):")
    isInHeadline = isTraceHeader || !rest.contains(where: \.isLetter)
    if !isInHeadline { details = String(rest) }
  }
}
