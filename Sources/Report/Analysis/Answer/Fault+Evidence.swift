import Diagnosis
import Findings
import ReportModel

/// Adds the lines, places and changes that belong to a fault.
extension Fault {
  /// Moves the changes out of the evidence that have no part in a known cause.
  ///
  /// Without such a cause, or beside one that edits commonly bring about, any change is a lead. So is
  /// a new image beside every cause, since it replaces the whole program and no error would name it.
  mutating func setCoincidencesAside() {
    guard let cause, !cause.isComposeState, !cause.isLastResort else { return }
    let isReverted = remedy?.takenBack.isEmpty == false
    guard !isReverted else { return }
    let followsEdits = cause.failureClass?.commonlyFollowsAnEdit == true
    let isLead = { [self] (change: RecentChange) in
      let isRuledOut = cause.confidence == .confirmed && change.hasLasted
      return change.matchesError == true || change.changesImage || showsLine(of: change)
        || followsEdits && !isRuledOut
    }
    coincidences = changes.filter { !isLead($0) }
    changes = changes.filter(isLead)
  }

  /// Whether an excerpt has a changed line, or is of a file whose changed lines are not known.
  private func showsLine(of change: RecentChange) -> Bool {
    let shown = Set(excerpts.filter { $0.file == change.name }.flatMap(\.lines).map(\.number))
    if change.lines.isEmpty { return !shown.isEmpty }
    return change.lines.contains { shown.contains($0.number) }
  }

  /// Adds what a headline with the error leaves out, and takes what it has out of the quote.
  mutating func complete(_ stated: Headline.StatedError, of subject: FaultSubject) {
    guard let status = subject.status else { return }
    guard quotes.first?.givesNoReason != true else {
      quotes[0].isInHeadline = true
      return
    }
    let (error, work) = (stated.error, subject.group?.work ?? [])
    let isCounted =
      countedWork?.covers(status) == true || status.why.failedWork == 1 && work.count == 1
    if cause == nil, status.state != .suspect, !status.why.isAboutLine, !isCounted {
      facts.insert(status.sentence, at: 0)
    }
    // Without a place in the code, only the message around the error says what was tried.
    if subject.code == nil, quotes.count == 1, work.isEmpty, let outer = error.outer.last,
      outer.split(separator: " ").count(where: { word in word.allSatisfy(\.isLetter) }) > 3,
      outer.last != ":", DecidingWords.hasFailureWord(outer),
      !ErrorIdentity(message: outer).sharesReason(with: ErrorIdentity(message: error.message))
    {
      facts.insert("Logged with: " + DecidingWords.of(outer, keywords: [], width: 160), at: 0)
    }
    guard let line = quotes.first?.evidence, line.around == nil else { return }
    // A logger's line says no more than the error that it passes on.
    let isWrapper =
      subject.group != nil && !line.text.contains(error.message.prefix(20))
      && (error.outer.contains(where: line.text.hasSuffix) || line.text.count > Headline.maxError)
    if isWrapper, cause == nil || subject.code != nil, stated.remainder ?? "" == "" {
      quotes[0].isInHeadline = true
    } else if stated.remainder == "" {
      quotes[0].omit(error)
    } else if subject.group != nil {
      (quotes[0].details, quotes[0].isInHeadline) = (stated.remainder, stated.remainder == nil)
    }
  }

  /// Adds the recent changes of the root, and the place in its code.
  mutating func addWorkspace(of subject: FaultSubject, _ recent: [RecentChange]) {
    guard let status = subject.status else { return }
    mayBeOver = status.state == .recovering
    // A line that is marked as wrong, or a state of compose, says more than a mere hint.
    let isTakenBack = remedy?.takenBack.isEmpty == false
    let wantsHints = isTakenBack || excerpts.isEmpty && cause?.isComposeState != true
    changes = recent.filter { $0.service == status.name && (wantsHints || $0.workedUntil != nil) }
    if isTakenBack { return excerpts.removeAll() }
    // Where a client fails to reach its server or to log in, the call that tried says nothing.
    let ofConnections: Set<FailureClass?> = [
      .nameNotResolved, .connectionRefused, .peerUnreachable, .notReadyYet, .wrongCredentials,
    ]
    guard let code = subject.code, excerpts.isEmpty, !ofConnections.contains(cause?.failureClass)
    else { return }
    self.code = code
    let inContainer = code.file == nil ? "" : " (\(code.path) in the container)"
    guard let text = code.text else {
      return facts.insert("The error is in \(code.location)\(inContainer)", at: 0)
    }
    var excerpt = FileExcerpt(
      file: code.file ?? code.path, lines: [FileExcerpt.Line(number: code.line, text: text)])
    excerpt.remark = code.isEditedSince ? " (as it was; saved again since)" : inContainer
    excerpts = [excerpt]
  }

  /// Adds the line that names what the error is about, if the error does not.
  mutating func addSubject() {
    guard let error, let object = error.objects.first, !error.evidence.text.contains(object),
      !([headline] + facts).contains(where: { text in text.contains(object) }),
      let line = error.also.first(where: { $0.text.contains(object) })
    else { return }
    facts.insert(
      "Logged with: " + DecidingWords.of(line.text, keywords: [object], width: 160), at: 0)
  }

  /// Shows the places of the error, unless the cause or its remedy marks a line itself.
  mutating func mark(_ places: [Place]) {
    for index in quotes.indices { quotes[index].objects += places.map(\.marked) }
    guard remedy?.edits.isEmpty ?? true, cause?.isComposeState != true,
      cause?.places.isEmpty ?? true,
      excerpts.flatMap(\.lines).allSatisfy({ $0.marked == nil })
    else { return }
    let shown = excerpts.flatMap { excerpt in excerpt.lines.map { "\(excerpt.file):\($0.number)" } }
    excerpts += places.filter { !shown.contains($0.location) }.map { place in
      let line = FileExcerpt.Line(
        number: place.line, text: place.text, marked: place.marked, note: place.note)
      return FileExcerpt(file: place.file, lines: [line])
    }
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
