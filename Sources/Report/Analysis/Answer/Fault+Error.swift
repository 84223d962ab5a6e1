import Basics
import Diagnosis
import Findings
import Interpretation
import ReportModel

/// Connects the quotes of a fault with their error groups, and makes the error its headline.
extension Fault {
  /// About two lines of a terminal; the rest of a longer error is quoted below the headline.
  private static let maxHeadlineError = 200
  private static let withoutReason = "npm reports that a script has failed, but not why"

  /// Whether its error is only the notice with which npm follows any failed script.
  var endsWithoutReason: Bool {
    quotes.first.map { quote in MarkedMessage.isFormality(quote.evidence.text) } ?? false
  }

  /// Gives each quote its error group.
  mutating func findGroups(among entries: [ErrorList.Entry]) {
    for index in quotes.indices { quotes[index].group = entries.group(of: quotes[index].evidence) }
  }

  /// Puts the error into the headline, unless a cause says more than its class.
  mutating func nameError(
    of status: ServiceStatus, raisedAt code: CodeLocation?, in log: UnnamedLog
  ) {
    let isOwnCode = code != nil && cause?.title == code?.error
    guard cause?.isLastResort ?? true || isOwnCode, status.faultTitle == nil,
      status.state != .recovering, status.basis != .inOutage
    else { return }
    let group = quotes.first?.group.flatMap { group in
      group.service == status.name && !group.isWarning ? group : nil
    }
    if endsWithoutReason {
      headline = lead(of: status, work: [], isFile: log.isFile(status.name)) + Self.withoutReason
      quotes[0].isInHeadline = true
      return
    }
    var logged = group?.error(in: quotes[0].evidence)
    // A tool gives its reason first, and then says `Error:` and that it gives up.
    if cause != nil, code == nil, logged?.type == "Error",
      let reason = logged?.outer.first(where: quotes[0].evidence.text.hasSuffix)
    {
      logged = LoggedError(message: reason)
    }
    // The innermost exception may lack the host or file that an outer one names.
    if let inner = logged, let object = self.error?.objects.first, !inner.text.contains(object),
      self.error?.failureClass ?? .programBug != .programBug,
      let outer = inner.outer.last(where: {
        $0.contains(object) && quotes[0].evidence.text.contains($0)
      })
    {
      logged = LoggedError(message: outer)
    }
    guard let error = logged ?? code.map({ code in LoggedError(message: code.error) }) else {
      return
    }
    let (text, remainder) = Self.headlinePart(of: error)
    headline = lead(of: status, work: group?.work ?? [], isFile: log.isFile(status.name)) + text
    let isCounted =
      countedWork?.covers(status) == true || status.why.failedWork == 1 && group?.work.count == 1
    if cause == nil, status.state != .suspect, !status.why.isAboutLine, !isCounted {
      facts.insert(status.sentence, at: 0)
    }
    // Without a place in the code, only the message around the error says what was tried.
    if code == nil, quotes.count == 1, group?.work.isEmpty ?? true, let outer = error.outer.last,
      Self.saysWhatFailed(outer),
      !ErrorIdentity(message: outer).sharesReason(with: ErrorIdentity(message: error.message))
    {
      facts.insert("Logged with: " + DecidingWords.of(outer, keywords: [], width: 160), at: 0)
    }
    guard let line = quotes.first?.evidence, line.around == nil else { return }
    // A logger's line says no more than the error that it passes on.
    let isWrapper =
      !line.text.contains(error.message.prefix(20))
      && (error.outer.contains(where: line.text.hasSuffix)
        || line.text.count > Self.maxHeadlineError)
    if isWrapper, logged != nil, cause == nil || code != nil, remainder ?? "" == "" {
      quotes[0].isInHeadline = true
    } else if remainder == "" {
      quotes[0].omit(error)
    } else if logged != nil {
      (quotes[0].details, quotes[0].isInHeadline) = (remainder, remainder == nil)
    }
  }

  /// The part of an error for the headline, and the text after it; nil if its middle was left out.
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
    if let end = ends.first, !whole.contains("{"),
      !whole[end.upperBound...].replacing(": http", with: " ").contains(": ")
    {
      return (whole[...end.lowerBound].trimmingBlanks, String(whole[end.upperBound...]))
    }
    // A cut would save no line.
    guard 2 * whole.count > 3 * maxHeadlineError else { return (whole, "") }
    let text = DecidingWords.of(error, width: maxHeadlineError - 60)
    guard text.last == "…", whole.hasPrefix(text.dropLast()) else { return (text, nil) }
    let rest = whole.dropFirst(text.count - 1).trimmingBlanks
    return (
      text,
      rest.count > maxHeadlineError
        ? Wrapping.cutAfterWord(rest, width: maxHeadlineError - 70) : rest
    )
  }

  /// Whether a message reports a failure in more words than `Application run failed`.
  private static func saysWhatFailed(_ message: String) -> Bool {
    let words = message.split(separator: " ").filter { word in word.allSatisfy(\.isLetter) }
    return words.count > 3 && message.last != ":" && DecidingWords.hasFailureWord(message)
  }

  /// The words before the error.
  private func lead(of status: ServiceStatus, work: [String], isFile: Bool) -> String {
    let name = status.name
    if status.basis == .crashLoop { return "\(name) keeps crashing: " }
    if status.basis == .crashed { return "\(name) has crashed: " }
    if work.count == 1, !work[0].isEmpty { return "\(name): \(work[0]) fails with " }
    if isFile { return "\(name): " }
    return status.state == .suspect && cause == nil
      ? "\(name) reports an error: " : "\(name) fails: "
  }
}

extension Fault.Quote {
  /// Leaves only what the line adds to an error that the headline has.
  fileprivate mutating func omit(_ error: LoggedError) {
    // A message that ends with a colon is incomplete without the rest of its line.
    guard error.message.last != ":" || evidence.text.last == ":" else { return }
    let line = LogExcerpt.of(evidence.text)
    // A structured record has its message and its reason in two fields.
    let reason = error.message.split(separator: ": ").last.map(String.init) ?? error.text
    guard
      let range = line.ranges(of: error.message.isEmpty ? reason : error.message).last
        ?? (line == evidence.text ? nil : line.ranges(of: reason).last)
    else { return }
    let rest = line[range.upperBound...].drop { character in " ,;:.\"".contains(character) }
    let isTraceHeader = rest.hasSuffix("Traceback (most recent call last):")
    isInHeadline = isTraceHeader || rest.first == "]" || !rest.contains(where: \.isLetter)
    if !isInHeadline { details = String(rest) }
  }
}
