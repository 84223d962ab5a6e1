import Diagnosis
import Findings
import Interpretation
import ReportModel

/// The incidents of a ticket: in its title, on its first screen, and each with its errors.
extension ReportPage {
  /// The limits of the parts that a long ticket can do without.
  struct Room {
    let linesAround: Int
    let steps: Int

    static let ample: Room = Room(linesAround: 6, steps: 20)
    static let narrower: [Room] = [
      Room(linesAround: 2, steps: 20), Room(linesAround: 0, steps: 10),
    ]
  }

  private static let maxOverviewRows = 12
  private static let quoteWidth = 400

  private var past: [Story.Event] { story.past }

  /// The incidents that have a row, with their numbers among all, and the smaller ones.
  private var ranked: (listed: [(offset: Int, element: Story.Event)], smaller: [Story.Event]) {
    let all = story.incidents.enumerated().sorted { $0.element.gravity > $1.element.gravity }
    return (
      all.prefix(Self.maxOverviewRows).sorted { $0.offset < $1.offset },
      all.dropFirst(Self.maxOverviewRows).map(\.element)
    )
  }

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

  /// The table, after the present faults and their steps; without those, it opens the page.
  var overviewSection: Section {
    Section("Incidents", anchor: "incidents", answer.faults.isEmpty ? [] : overview)
  }

  /// One row for each incident; the answer itself tells a present fault that has no past beside it.
  var overview: [Block] {
    let older = Block.paragraphs(report.olderIncidentsNote ?? "", .faint)
    guard !past.isEmpty else { return older }
    let (listed, smaller) = ranked
    var rows = listed.map { index, event -> [Inline] in
      let period = Inline(
        event.period.isEmpty ? "not known" : event.period, link: "lines-\(index + 1)")
      let ending =
        event.kind == .present ? Inline("Not resolved", .bad) : Inline(event.incident.ending ?? "")
      return [period, Inline(impact(of: event)), Inline(event.headline), ending]
    }
    if !smaller.isEmpty {
      let sum = Phrase.count(smaller.count, "smaller incident") + Self.impact(of: smaller)
      rows.append(["other times", Inline(sum), Inline(isWhole ? "see below" : "see --verbose"), ""])
    }
    let columns = ["period", "impact", "what failed", "how it ended"]
      .dropLast(rows.allSatisfy { row in row[3].isEmpty } ? 1 : 0)
    let state =
      answer.verdict == .recovered && isTicket
      ? (["Nothing is broken now."] + assessment.caveats).joined(separator: " ") : ""
    let table = Block.table(
      columns: Array(columns), rows: rows.map { row in Array(row.prefix(columns.count)) })
    return Block.paragraphs(state) + [table]
      + Block.paragraphs(story.interruptionsNote ?? "", .faint) + older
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

  var timeline: Section {
    let steps = story.steps.suffix(isWhole ? .max : room.steps)
    let days = Set(steps.map { step in Phrase.day(step.time) })
    let rows = steps.map { step -> [Inline] in
      let lines = (step.change?.rows ?? []).map { Inline(code: Wrapping.cut($0.text, width: 80)) }
      let time = days.count > 1 ? Phrase.zonedClock(step.time) : Phrase.zonedTime(step.time)
      return [
        Inline(time), Inline([Inline(step.text), Inline(lines, separator: " ")], separator: ": "),
      ]
    }
    let omitted = story.steps.count - steps.count
    return Section(
      "Deployments and edits", anchor: "timeline",
      [.table(columns: ["time", "event"], rows: rows)]
        + Block.paragraphs(omitted > 0 ? "--verbose lists \(omitted) earlier ones." : "", .faint))
  }

  /// The chart of all services, and the incidents in the order of time.
  var incidentSection: Section {
    var quoted = quotedLocations
    let events = isWhole ? Array(story.incidents.enumerated()) : ranked.listed
    var items = events.compactMap { index, event -> Item? in
      if isReview, !isWhole { return errorItem(of: event) }
      // The answer has all there is to say of a present fault without a period and errors.
      if event.kind == .present, event.outage == nil, event.errors.isEmpty { return nil }
      var item = item(of: event, link: "lines-\(index + 1)")
      if event.kind == .past {
        let cited = findings.groups(event.incident.cause.evidence)
        item.blocks +=
          quote(of: event) + [
            .paragraph(Inline(code: event.incident.sighting?.place ?? "")),
            .list(.bullets, cited.map { findings.citation($0, quoted: &quoted) }),
          ]
      }
      item.blocks += tables(of: event.errors)
      return item
    }
    // Beside a past incident, the timeline has the interruptions.
    if past.isEmpty { items += story.interruptions.map { event in item(of: event, link: nil) } }
    let table = UnnamedLog(in: report).labelled(report.activity)
    let figure = ActivityFigure(table: table, events: story.periods, isWhole: true)
    return Section(
      "What happened", anchor: "story",
      (isReview && !isWhole ? [] : [.figure(figure)]) + [.list(.bullets, items)])
  }

  private func item(of event: Story.Event, link: String?) -> Item {
    let title = [
      Inline(event.period, .strong, link: link),
      Inline(event.fault.map(headline(of:)) ?? event.headline),
    ]
    return Item(
      Inline(title, separator: "  "), at: event.id.map { [Inline(id: $0)] } ?? [],
      [.paragraph(Inline((event.size + event.details).joined(separator: ". ")))])
  }

  /// What the row of an incident lacks: its error, and where and how often that was logged.
  private func errorItem(of event: Story.Event) -> Item? {
    // The answer has told it.
    guard event.fault == nil else { return nil }
    let times = event.ownError.flatMap { error in
      let count = Phrase.count(error.extent.count, "time")
      return error.extent.count > 1 ? (error.isPartial ? " at least " : " ") + count : nil
    }
    let source = event.line.map { line in
      "\(UnnamedLog(in: report).label(of: line.service)) logged this\(times ?? "")"
    }
    let text = (event.details + [source].compactMap(\.self)).joined(separator: ". ")
    guard !text.isEmpty else { return nil }
    let references = [
      Inline(code: event.incident.sighting?.place ?? ""), Inline(id: event.id ?? ""),
    ]
    return Item(
      Inline([Inline(event.period, .strong), Inline(text)], separator: "  "),
      at: references.filter { reference in !reference.isEmpty }, quote(of: event))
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
    result.before = around.before.reversed().prefix { line in
      belongsToError(line) && interpreter.summary(of: line.text).errorKey == nil
    }.reversed()
    // The details of a background error follow it with the same timestamp.
    if let cut = around.before.dropLast(result.before.count).last?.text, cut.first?.isNumber == true
    {
      let stamp = cut.prefix { character in !character.isLetter || character == "T" }
      result.before.removeAll { line in line.text.hasPrefix(stamp) }
    }
    let below = max(room.linesAround / 2, room.linesAround - result.before.count)
    result.after = Array(around.after.prefix(below).prefix(while: belongsToError))
    result.before = result.before.suffix(room.linesAround - result.after.count)
    return result
  }

  /// The error of an incident, among the lines that an earlier report has kept with it.
  private func quote(of event: Story.Event) -> [Block] {
    guard var line = event.line?.evidence, let text = event.lineText(width: Self.quoteWidth)
    else { return [] }
    line.around = line.around.map(relatedLines)
    if line.around?.before.isEmpty == true, line.around?.after.isEmpty == true { line.around = nil }
    return [.quote(text, of: line)]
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
