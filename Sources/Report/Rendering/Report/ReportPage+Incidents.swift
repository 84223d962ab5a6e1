import Diagnosis
import Findings
import Interpretation
import ReportModel

/// The incidents of a ticket: in its title, on its first screen, and each with its errors.
extension ReportPage {
  private static let maxOverviewRows = 12

  private static let quoteWidth = 400

  private var past: [Story.Event] { story.incidents.filter { event in event.kind == .past } }

  /// The title of a ticket: the project, the date, what happened and its impact.
  func title(for headline: String) -> String {
    guard isTicket else { return headline }
    let times = story.incidents.flatMap { event in [event.first, event.last] }.compactMap(\.self)
    let end = answer.verdict == .recovered && !times.isEmpty ? nil : report.identity.time
    let days = Set((times + [end].compactMap(\.self)).map(Phrase.day)).sorted()
    let date = days.count > 1 ? "\(days[0]) to \(days[days.count - 1])" : days.first
    let subject = [report.identity.project, date].compactMap(\.self).joined(separator: ", ")
    return (subject.isEmpty ? "" : subject + ": ") + summary(withPresent: headline)
  }

  private func summary(withPresent headline: String) -> String {
    let count = Phrase.count(past.count, "incident")
    if answer.verdict == .recovered, let first = past.first {
      return (past.count == 1 ? first.headline : count) + Self.impact(of: past)
    }
    let impact = Self.impact(of: story.incidents.filter { event in event.kind == .present })
    let isInHeadline = headline.hasSuffix(impact.filter { character in !"()".contains(character) })
    let present = isInHeadline ? headline : headline + impact
    guard past.contains(where: { event in event.gravity.rank > 0 }) else { return present }
    return
      "\(present)\(present.hasSuffix(".") ? "" : ".") Earlier: \(count)\(Self.impact(of: past))"
  }

  /// ` (341 failed requests and 68 failed jobs)`; empty if no incident has a count.
  private static func impact(of events: [Story.Event]) -> String {
    let counted = events.compactMap(\.outage).filter { outage in
      outage.measure == .work || outage.measure == .abandoned
    }
    let byNoun = Dictionary(grouping: counted) { outage in
      "\(outage.kind.rawValue) \(outage.unit.rawValue)"
    }
    let totals = byNoun.map { noun, outages in (outages.map(\.failures.count).reduce(0, +), noun) }
    guard !totals.isEmpty else { return "" }
    let isPartial =
      counted.count < events.count
      || counted.contains { outage in outage.isCut || outage.isEndLost }
    return
      " (\(isPartial ? "at least " : "")\(Phrase.list(totals.sorted(by: >).map(Phrase.count))))"
  }

  /// One row for each incident; the answer itself tells a present fault that has no past beside it.
  var overview: [Block] {
    let older = Block.paragraphs(report.olderIncidentsNote ?? "", .faint)
    guard !past.isEmpty else { return older }
    let gravest = story.incidents.enumerated().sorted { $0.element.gravity > $1.element.gravity }
      .prefix(Self.maxOverviewRows)
    let rows = gravest.sorted { $0.offset < $1.offset }.map { index, event -> [Inline] in
      let period = Inline(
        event.period.isEmpty ? "not known" : event.period, link: "lines-\(index + 1)")
      let ending =
        event.kind == .present
        ? Inline("Not resolved", .bad)
        : Inline(event.incident.ending ?? "Ended without a recorded restart or edit")
      return [period, Inline(impact(of: event)), Inline(event.explanation), ending]
    }
    let state =
      answer.verdict == .recovered && isTicket
      ? (["Nothing is broken now."] + assessment.caveats).joined(separator: " ") : ""
    let omitted = story.incidents.count - rows.count
    let more =
      omitted > 0 ? "The list below also has \(Phrase.count(omitted, "smaller incident"))." : ""
    return Block.paragraphs(state) + [
      .table(columns: ["period", "impact", "cause", "resolution"], rows: rows)
    ]
      + Block.paragraphs(more, .faint) + Block.paragraphs(story.interruptionsNote ?? "", .faint)
      + older
  }

  /// The failed work; without that, the number of errors, or else the affected services.
  private func impact(of event: Story.Event) -> String {
    guard event.size.isEmpty else { return event.size.joined(separator: ". ") }
    if let error = event.errors.first, !error.isWarning, error.id != nil,
      event.incident.kind == .failed
    {
      let count = (error.isPartial ? "at least " : "") + Phrase.count(error.extent.count, "error")
      return "\(UnnamedLog(in: report).label(of: error.service)) logged \(count)"
    }
    return event.incident.root.isEmpty
      ? "the stack" : Phrase.list(event.incident.services.sorted(), max: 4)
  }

  /// The chart of all services, the incidents in the order of time, and then the interruptions.
  var incidentSection: Section {
    var quoted = quotedLocations
    var number = 0
    let items = (story.incidents + story.interruptions).compactMap { event -> Item? in
      var blocks = [Block.paragraph(Inline((event.size + event.details).joined(separator: ". ")))]
      var link: String?
      if event.kind != .interruption {
        if event.kind == .past { blocks += evidence(of: event, quoted: &quoted) }
        blocks += tables(of: event.errors)
        number += 1
        link = "lines-\(number)"
        // The answer has all there is to say of a present fault without a period and errors.
        if event.kind == .present, event.outage == nil, event.errors.isEmpty {
          return nil
        }
      }
      let title = Inline(
        [
          Inline(event.period, .strong, link: link),
          Inline(event.fault.map(headline(of:)) ?? event.headline),
        ], separator: "  ")
      return Item(title, at: event.id.map { [Inline(id: $0)] } ?? [], blocks)
    }
    let table = UnnamedLog(in: report).labelled(report.activity)
    let figure = ActivityFigure(table: table, events: story.periods, isWhole: true)
    return Section("What happened", anchor: "story", [.figure(figure), .list(.bullets, items)])
  }

  /// The errors of an incident; after its first row, repetitions and warnings are folded.
  private func tables(of entries: [ErrorList.Entry]) -> [Block] {
    guard let first = entries.first else { return [] }
    let table = ErrorTable(of: report)
    func folded(_ summary: String, _ rows: [ErrorList.Entry]) -> [Block] {
      rows.isEmpty ? [] : [.details(summary: summary, table.blocks(of: rows, isWhole: isWhole))]
    }
    let errors = entries.dropFirst().filter { entry in !entry.isWarning }
    // The table gives one row to an error that several services share.
    let repeated = errors.filter { entry in entry.id != first.id && entry.isPart(of: first) }
    let shown = [first] + errors.filter { entry in !repeated.contains(entry) }
    return table.blocks(of: shown, isWhole: isWhole)
      + folded("Other lines of the same error", repeated)
      + folded("Warnings", entries.dropFirst().filter(\.isWarning))
  }

  /// The neighbours of an error such as its stack trace, up to a request, a repetition or noise.
  private func relatedLines(_ around: LinesAround) -> LinesAround {
    let interpreter = TextInterpreter()
    let background = report.errors.entries.filter(\.isBackground).flatMap(\.keys)
    let own = around.marked.flatMap { text in interpreter.summary(of: text).errorKey }
    let limits = background + [own].compactMap(\.self)
    func belongsToError(_ line: LinesAround.Line) -> Bool {
      let summary = interpreter.summary(of: line.text)
      return summary.work == nil && !limits.contains { key in key.matches(summary.errorKey) }
    }
    var result = around
    result.before = around.before.reversed().prefix(while: belongsToError).reversed()
    // The details of a background error follow it with the same timestamp.
    if let cut = around.before.dropLast(result.before.count).last?.text, cut.first?.isNumber == true
    {
      let stamp = cut.prefix { character in !character.isLetter || character == "T" }
      result.before.removeAll { line in line.text.hasPrefix(stamp) }
    }
    result.after = Array(around.after.prefix(while: belongsToError))
    return result
  }

  /// The line of a past incident, and what an earlier report has kept of it.
  private func evidence(of event: Story.Event, quoted: inout Set<String>) -> [Block] {
    var blocks: [Block] = []
    if var line = event.line?.evidence, let text = event.lineText(width: Self.quoteWidth) {
      line.around = line.around.map(relatedLines)
      let context = Block.details(
        summary: "Surrounding log lines",
        [.quote(line.around?.marked.map { logged in LogExcerpt.of(logged) } ?? text, of: line)])
      let hasContext = line.around.take().map { around in !(around.before + around.after).isEmpty }
      if !event.isLineInHeadline { blocks.append(.quote(text, of: line)) }
      if hasContext == true { blocks.append(context) }
    }
    let sighting = event.incident.sighting
    blocks += [.paragraph(Inline(code: sighting?.place ?? ""))] + (sighting?.change?.blocks ?? [])
    let cited = event.line == nil || isWhole ? findings.groups(event.incident.cause.evidence) : []
    return blocks + [.list(.bullets, cited.map { findings.citation($0, quoted: &quoted) })]
  }
}

extension TriageReport {
  /// The one line that the older remembered incidents share.
  var olderIncidentsNote: String? {
    guard let first = olderIncidents.compactMap(\.since).min() else { return nil }
    let roots = Phrase.list(Set(olderIncidents.map(\.root)).sorted(), max: 2)
    return
      "\(Phrase.count(olderIncidents.count, "older incident")) of \(roots): add --since \(Phrase.day(first))"
  }
}
