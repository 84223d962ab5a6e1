import Basics
import Diagnosis
import Findings
import ReportModel

/// Connects the quotes of a fault with their error groups, and makes the error its headline.
extension Fault {
  /// About two lines of a terminal; the quote below has the rest.
  private static let maxHeadlineError = 130

  /// The groups that the quotes show.
  var errors: [ErrorList.Entry] { quotes.compactMap(\.group) }

  /// Gives each quote its group; a failed request gets the error that failed it before it.
  mutating func addErrors(_ entries: [ErrorList.Entry]) {
    for index in quotes.indices { quotes[index].group = entries.stating(quotes[index].evidence) }
    // The lines of one trace are one error.
    if quotes.count > 1, quotes[0].group != nil, quotes[0].group == quotes[1].group {
      let message = Prose.letters(quotes[0].group?.error.message ?? "").prefix(40)
      if !Prose.letters(quotes[0].evidence.text).contains(message) { quotes.swapAt(0, 1) }
      quotes[1].group = nil
    }
    if quotes.count > 1, let first = quotes[0].group, let line = quotes[1].evidence.line,
      first.extent.first.line <= line, line < first.sample.line ?? 0, first.code != nil
    {
      quotes.remove(at: 1)
    }
    addException(from: entries)
    guard cause?.isLastResort ?? true, errors.first?.work.isEmpty ?? true,
      let reason = entries.first(where: {
        $0.service == services.first && $0.status == .current && $0.id != nil && !$0.work.isEmpty
      }),
      // An error of the same request may say more, but not one from long before it.
      errors.prefix(1).allSatisfy({
        $0.isWarning || $0.extent.last.record < reason.extent.first.record && cause == nil
      })
    else { return }
    quotes = Array(quotes.filter { $0.group != reason }.prefix(1))
    quotes.insert(Quote(evidence: reason.sample, keywords: [], group: reason), at: 0)
  }

  /// Quotes the service's current exception first, where no quote states an error.
  ///
  /// A framework may repeat the whole chain in a warning, which then outranks the trace.
  private mutating func addException(from entries: [ErrorList.Entry]) {
    guard cause?.isLastResort ?? true, !quotes.isEmpty, errors.allSatisfy(\.isWarning) else {
      return
    }
    let exception = entries.first { entry in
      entry.service == services.first && entry.status == .current && !entry.isWarning
        && entry.error.type != nil && entry.work.isEmpty
    }
    guard let exception else { return }
    quotes = [Quote(evidence: exception.sample, keywords: [], group: exception), quotes[0]]
  }

  /// Puts the error into the headline, unless a cause says more than its class.
  mutating func nameError(of status: ServiceStatus, raisedAt code: CodeLocation?) {
    let isOwnCode = code != nil && cause?.title == code?.error
    guard cause?.isLastResort ?? true || isOwnCode, status.faultTitle == nil,
      status.state != .recovering, status.basis != .inOutage
    else { return }
    let own = quotes.indices.filter {
      quotes[$0].group?.service == status.name && quotes[$0].group?.isWarning == false
    }
    let best = own.first { quotes[$0].group?.error.type != nil } ?? own.first
    if let best, cause == nil { quotes.swapAt(0, best) }
    let group = quotes.first?.group.flatMap {
      $0.service == status.name && !$0.isWarning ? $0 : nil
    }
    let logged = group.map { quotes[0].error(of: $0) }
    guard let error = logged ?? code.map({ LoggedError(message: $0.error) }) else { return }
    let text = DecidingWords.of(error, width: Self.maxHeadlineError)
    let work = group?.work.count == 1 ? group?.work.first ?? "" : ""
    headline =
      switch status.basis {
      case .crashLoop: "\(status.name) keeps crashing: \(text)"
      case .crashed: "\(status.name) has crashed: \(text)"
      case _ where !work.isEmpty: "\(status.name): \(work) fails with \(text)"
      default:
        "\(status.name) \(status.state == .suspect && cause == nil ? "has logged" : "fails"): \(text)"
      }
    let isCounted = countedWork?.covers(status) == true
    if cause == nil, status.state != .suspect, !status.why.isAboutLine, !isCounted {
      facts.insert(status.sentence, at: 0)
    }
    // Without a place in the code, only the message around the error says what was tried.
    if code == nil, quotes.count == 1, let outer = error.outer.last,
      !quotes[0].evidence.text.contains(outer)
    {
      facts.insert("Logged with: " + DecidingWords.of(outer, keywords: [], width: 210), at: 0)
    }
    if code != nil {
      quotes.removeAll { $0.group == nil && $0.evidence.text.contains("  File \"") }
    }
    if code?.file != nil { quotes = Array(quotes.prefix(1)) }
    // A long line is cut around a keyword, which may cost it the start of its message.
    if logged != nil, text != error.text, quotes[0].evidence.text.count > 2 * Self.maxHeadlineError
    {
      quotes[0].error = error
    }
    if let quote = quotes.first, quote.evidence.around == nil {
      quotes[0].isInHeadline =
        text == error.text && quote.evidence.text.trimmingBlanks.hasSuffix(error.message)
    }
  }
}

extension Fault.Quote {
  /// The group's error with the values of this line, since the first of a group may name another port.
  fileprivate func error(of group: ErrorList.Entry) -> LoggedError {
    var error = group.error
    let start = error.message.prefix { !$0.isNumber }
    if start.count < error.message.count,
      let index = evidence.text.firstRange(of: start)?.lowerBound,
      case let own = String(evidence.text[index...]),
      Prose.letters(own) == Prose.letters(error.message)
    {
      error.message = own
    }
    return error
  }
}

extension [ErrorList.Entry] {
  /// The group that has a line in its first record, or else the words of its message.
  func stating(_ line: Evidence) -> ErrorList.Entry? {
    guard let number = line.line else { return nil }
    let own = filter { $0.id != nil && $0.sample.source == line.source }
    if let exact = own.first(where: {
      [$0.sample.line, $0.extent.first.line, $0.extent.last.line].contains(number)
    }) {
      return exact
    }
    let letters = Prose.letters(line.text)
    let similar = own.filter { entry in
      let texts = ([entry.error.text] + entry.error.outer).map(Prose.letters)
      return entry.extent.first.line <= number
        && texts.contains {
          Swift.min($0.count, letters.count) > 12
            && (letters.contains($0.prefix(200)) || $0.contains(letters))
        }
    }
    return similar.max { $0.extent.first.line < $1.extent.first.line }
  }
}
