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

  /// Makes a line the error of a fault without a cause.
  mutating func quote(_ line: DecisiveLine?) {
    guard let line else { return }
    (error, quotes) = (line, [Quote(evidence: line.evidence, objects: line.objects)])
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

  /// Names the server on which several clients fail, with its side of their error.
  mutating func blame(_ server: String, for incident: Incident, _ line: DecisiveLine?) {
    if let line, line.id != error?.id { quotes.append(Quote(evidence: line.evidence)) }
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
