import ReportModel
import Diagnosis
import Findings

extension FoundCause {
  /// Whether it names the lines at fault itself, which need not be those that its remedy edits.
  var showsOwnLines: Bool { !places.isEmpty || isComposeState }
}

/// One block of the short answer: a service, what is wrong with it, the evidence and the fix.
struct Fault {
  /// A line of a log, or a message of the engine.
  struct Quote {
    var evidence: Evidence
    /// Words to keep when the line is shortened.
    var keywords: [String]
    /// The names, paths and addresses that the fault is about; they count more than words.
    var objects: [String] = []
    /// Where a reader finds the line; nil for the location of the evidence.
    var location: String?
    /// The errors like it.
    var group: ErrorList.Entry?
    /// Whether the headline has its whole message.
    var isInHeadline = false
    /// What is shown in place of a long line.
    var error: LoggedError?
    /// The rest of a line whose error the headline has.
    var details: String?

    /// How often the log has it: `59 times, last at 01:58:30 UTC`; nil for a single line.
    var frequency: String? {
      guard let extent = group?.extent, extent.count > 1 else { return nil }
      let last = extent.last.time.map(Phrase.zonedTime)
      let count = (group?.isPartial == true ? "at least " : "") + Phrase.number(extent.count)
      return
        "\(count) times, last at \(last ?? "line \(max(extent.last.line, evidence.line ?? 0))")"
    }

    var citation: String { location ?? evidence.location }

    /// The same as `text`, for a quote directly below the headline.
    func textBelowHeadline(width: Int) -> String {
      guard let details else { return text(width: width) }
      return "… "
        + DecidingWords.of(details, keywords: keywords, objects: objects, width: width - 2)
    }

    /// The most relevant part of the line, in at most `width` cells.
    func text(width: Int) -> String {
      error.map { DecidingWords.of($0, width: width) }
        ?? DecidingWords.of(evidence.text, keywords: keywords, objects: objects, width: width)
    }
  }

  /// Names the service and the fault.
  var headline: String
  /// The services that the block covers.
  var services: [String]
  /// The cause, if one is at least likely.
  var cause: FoundCause?
  var quotes: [Quote] = []
  /// The lines of the compose or configuration file that are at fault.
  var excerpts: [FileExcerpt] = []
  /// The state of the service and what follows from it, a sentence each.
  var facts: [String] = []
  /// The one of those facts that names the other services of the incident.
  var spread: String?
  /// The failures that one of the facts counts.
  var countedWork: CountedWork?
  var effects: [Effect] = []
  /// What changed before the service began to fail.
  var changes: [RecentChange] = []
  /// The changes that only their time connects with a fault whose cause is known.
  var coincidences: [RecentChange] = []
  /// A command that would decide what is still open.
  var check: NextCheck?
  var remedy: Remedy?
  /// Whether its service was restarted, and has not failed since.
  var mayBeOver = false

  /// The root of its incident.
  var root: String? { cause?.incident ?? services.first }

  /// Whether it has a remedy that says what to change.
  var hasFix: Bool {
    guard let remedy else { return false }
    return remedy.steps.first?.onlyNamesPlace != true
  }

  /// The change that a ticket shows before the fix; it folds the others.
  var blamedChanges: [RecentChange] { changes.prefix(1).filter { $0.isCleared != true } }

  /// The first line of a file that it shows, behind its location.
  var placeLine: String? {
    guard let excerpt = excerpts.first else { return nil }
    let line = excerpt.lines.first { $0.marked != nil } ?? excerpt.lines.first
    return "\(excerpt.location): \(line?.text.drop { $0 == " " } ?? "")"
  }

  /// One sentence on the coincidences; nil without any.
  var coincidenceNote: String? {
    guard let first = coincidences.first else { return nil }
    let others = coincidences.dropFirst().map(\.place)
    return first.coincidence + first.removal
      + (others.isEmpty ? "" : ". Also changed: \(Phrase.list(others))")
  }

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
      return change.matchesError == true || change.isOfImage || showsLine(of: change)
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

  /// Adds a decisive line, unless a quote has its words.
  mutating func quote(_ line: DecisiveLine) {
    let words = Prose.letters(line.evidence.text).suffix(60)
    let isShown = quotes.contains {
      $0.evidence.location == line.evidence.location
        || Prose.letters($0.evidence.text).contains(words)
    }
    if !isShown {
      quotes.append(Quote(evidence: line.evidence, keywords: [], objects: line.objects))
    }
  }

  /// Names the server on which several clients fail, and quotes the lines of both sides.
  mutating func blame(_ server: String, for incident: Incident, _ lines: [DecisiveLine?]) {
    for line in lines.compactMap({ $0 }) { quote(line) }
    guard cause?.isLastResort ?? true else { return }
    let clients = Phrase.list([incident.root] + incident.affected, max: 3)
    for index in quotes.indices {
      quotes[index].isInHeadline = false
      quotes[index].details = nil
    }
    headline = "\(server) runs, but \(clients) fail when they use it"
    facts.removeAll { [spread] in $0 == spread }
    excerpts.removeAll { $0.lines.allSatisfy { $0.marked == nil } }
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
