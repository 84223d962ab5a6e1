import Diagnosis
import Findings
import ReportModel

/// Lays out what stands below the answer: the past outages, and one row for each service.
struct TerminalStory {
  let report: TriageReport
  let answer: Answer
  let story: Story

  init(_ report: TriageReport) {
    self.report = report
    answer = Answer(report)
    story = Story(report, faults: answer.faults)
  }

  /// The errors that came last in an incident or an interruption that is over.
  var errorsOfPastIncidents: [ErrorList.Entry] {
    var past = story.incidents.filter { event in event.kind == .past && event.gravity.rank > 0 }
    past += story.interruptions
    return report.errors.entries.filter { entry in
      guard entry.status != .current, let time = entry.extent.last.time else { return false }
      return past.contains { event in
        guard event.incident.services.contains(entry.service) else { return false }
        return event.outage?.overlaps(time, time, within: 1) == true
      }
    }
  }

  /// The errors that the outages quote.
  var shownErrors: [ShownError] {
    story.periods.compactMap { event in
      guard let line = event.line else {
        return error(during: event).map { entry in
          ShownError(line: nil, group: entry, services: [entry.service], isExplained: true)
        }
      }
      // Below several outages, nothing would show to which one a further line belongs.
      let isExplained = event.incident.cause.isTitle || story.incidents.count > 1
      // The line of an outage may be the last one of a stack trace, whose group cites another.
      let group =
        report.errors.entries.stating(line.evidence)
        ?? report.errors.entries.first { entry in
          entry.service == line.service && entry.error.text == line.evidence.text
        }
      return ShownError(
        line: line.evidence.text, group: group,
        services: [line.service], isExplained: isExplained)
    }
  }

  /// For a past failure without a line of its own, an error that its root has logged only then.
  private func error(during event: Story.Event) -> ErrorList.Entry? {
    guard event.kind == .past, event.line == nil, [.failed, .down].contains(event.incident.kind),
      let start = event.first, let end = event.last
    else { return nil }
    return report.errors.entries.first { entry in
      guard entry.service == event.incident.root, entry.id != nil, !entry.isWarning,
        let first = entry.extent.first.time, let last = entry.extent.last.time
      else { return false }
      return min(first.seconds(since: start), end.seconds(since: last)) >= -1
    }
  }

  /// The failed responses that all lie within past outages, whose sizes and errors tell them.
  var countedResponses: [ErrorList.Entry] {
    let past = story.incidents.filter { event in
      event.kind == .past && event.outage?.countsRequests == true && event.line != nil
    }
    return report.errors.entries.filter { entry in
      guard entry.responseStatus != nil, entry.status != .current else { return false }
      let outages = past.filter { event in event.incident.services.contains(entry.service) }
        .compactMap(\.outage)
      let bursts = entry.remembered + entry.bursts
      return !bursts.isEmpty
        && bursts.allSatisfy { burst in
          outages.contains { outage in
            [burst.first.time, burst.last.time].allSatisfy { outage.overlaps($0, nil, within: 1) }
          }
        }
    }
  }

  /// The errors that a note below the table quotes, as that of a health check.
  var errorsInNotes: [ErrorList.Entry] {
    let notes = answer.remarks.filter { remark in remark.label == .note }.map(\.text)
    return report.errors.entries.filter { entry in
      notes.contains { note in
        note.hasPrefix(entry.service + " ") && note.hasSuffix(": " + entry.error.text)
      }
    }
  }

  /// A screen has room for so many outages.
  private static let maxEvents = 6

  func writeOutages(on page: inout TerminalPage) {
    if let note = report.olderIncidentsNote { page.remark("earlier", .faint, note) }
    let past = story.incidents.filter { event in event.kind == .past }
    guard answer.faults.isEmpty else { return writeSummary(of: past, on: &page) }
    let events = past.isEmpty ? story.interruptions : past
    guard !events.isEmpty else { return }
    // The newest one is what the reader has just seen.
    let byGravity = events.indices.dropLast().reversed().sorted { left, right in
      events[left].gravity > events[right].gravity
    }
    let shown = byGravity.prefix(Self.maxEvents - 1).sorted() + [events.count - 1]
    var quoted = shown.compactMap { index in events[index].group }
    page.blank()
    for event in shown.map({ index in events[index] }) {
      if event.period.isEmpty {
        page.labelled("earlier:", .caution, event.headline, gap: 1)
      } else {
        page.labelled(event.period, event.kind == .past ? .caution : .faint, event.headline)
      }
      if let id = event.id { page.tag("[\(id)]") }
      for fact in event.size + event.details where !event.headline.hasPrefix(fact) {
        page.prose(fact)
      }
      if let entry = error(during: event), !quoted.contains(entry) {
        quoted.append(entry)
        page.quote(DecidingWords.of(entry.error, width: 3 * (page.columns - 12)), around: nil)
      }
      if let line = event.line, let text = event.lineText(width: 3 * (page.columns - 12)),
        !event.isLineInHeadline, !event.headline.contains(text)
      {
        page.quote(
          line.service == event.incident.root ? text : "\(line.service): \(text)", around: nil)
      }
      if let sighting = event.incident.sighting { write(sighting, on: &page) }
      if let ending = event.incident.ending { page.prose("How it ended: " + ending) }
    }
    if events.count > shown.count {
      page.remark(
        "note", .note,
        "--verbose also lists \(Phrase.count(events.count - shown.count, "smaller incident"))")
    }
    if !past.isEmpty, let note = story.interruptionsNote {
      page.remark("note", .note, note + " --verbose gives their times.")
    }
    page.blank()
  }

  /// Beside a present fault the past takes one line, since an old error would be taken for its cause.
  private func writeSummary(of past: [Story.Event], on page: inout TerminalPage) {
    let events = past.filter { event in event.gravity.rank > 0 && !isPartOfPresentFault(event) }
    guard let latest = events.last else { return }
    let roots = Phrase.list(Set(events.map(\.incident.root)).sorted(), max: 2)
    let isOneCrash = events.count == 1 && latest.incident.kind == .down && latest.outage == nil
    let subject =
      isOneCrash ? latest.headline : "\(Phrase.count(events.count, "incident")) in \(roots)"
    let lead = isOneCrash ? ", at " : ", which ended at "
    let end = events.compactMap(\.last).max().map { time in lead + Phrase.timeOfDay(time) } ?? ""
    page.remark("earlier", .faint, "\(subject)\(end) (details: --verbose)")
  }

  /// Whether it has the cause of a present fault, and ended after that fault had begun.
  private func isPartOfPresentFault(_ event: Story.Event) -> Bool {
    story.incidents.contains { present in
      guard let fault = present.fault, let cause = fault.cause, cause.id == event.id,
        !cause.isLastResort, fault.services.contains(event.incident.root),
        let start = present.first ?? cause.first, let end = event.last
      else { return false }
      return end >= start
    }
  }

  private func write(_ sighting: Sighting, on page: inout TerminalPage) {
    if let place = sighting.place { page.prose(place) }
    guard let change = sighting.change else { return }
    page.prose("Changed beforehand: " + change.sentence)
    for row in change.rows {
      page.line(row.text, row.isAdded.map { $0 ? .added : .removed } ?? .faint, indent: 4)
    }
  }

  /// Beside a cause or an error the rows would only distract; of one plain log they would say nothing.
  ///
  /// - Returns: Whether it wrote them; below a list of errors, they must say more than its counts.
  func writeActivity(belowErrors: Bool, on page: inout TerminalPage) -> Bool {
    let rows = report.activity.rows
    let noted = errorsInNotes
    let hasRemark = rows.contains { row in
      row.hasRemark && !noted.contains { entry in row.line?.hasSuffix(entry.error.text) == true }
    }
    let isOpen = answer.faults.allSatisfy { $0.cause == nil && $0.errors.isEmpty }
    let events = story.periods
    guard isOpen,
      rows.count > 1 && !belowErrors
        || hasRemark && (rows.count > 1 || answer.faults.isEmpty)
        || events.contains(where: { $0.outage != nil })
    else { return false }
    page.blank()
    let figure = ActivityFigure(
      table: UnnamedLog(in: report).labelled(report.activity), events: events)
    for line in figure.lines(width: page.columns - 2) {
      page.line(line.spans.map { (text: $0.text, style: $0.style) }, indent: 2)
    }
    return true
  }
}
