import Diagnosis
import Findings
import ReportModel

/// The incidents of a ticket: in its title, on its first screen, and each with its errors.
extension ReportPage {
  private static let maxOverviewRows = 12
  private static let overviewLineWidth = 130
  private static let quoteWidth = 400

  private var past: [Story.Event] { story.incidents.filter { event in event.kind == .past } }

  /// The title that names the gravest incident, given the headline of the present state.
  func title(for headline: String) -> String {
    guard let gravest = past.max(by: { $0.gravity < $1.gravity }) else { return headline }
    let others = past.count > 1 ? " (and \(Phrase.count(past.count - 1, "other incident")))" : ""
    // Without a cause, the damage says more than the way in which it ended.
    let isUnexplained =
      gravest.incident.sighting?.line == nil && gravest.incident.basis == .restarted
    let earlier =
      (isUnexplained ? gravest.size.first ?? gravest.headline : gravest.headline) + others
    guard answer.verdict != .recovered else { return earlier }
    let presentRank = story.incidents.filter { event in event.kind == .present }.map(\.gravity.rank)
      .max()
    let isGraver = gravest.gravity.rank > (answer.verdict == .faulty ? presentRank ?? .max : 0)
    return isGraver
      ? "\(headline.hasSuffix(".") ? headline : headline + ".") Earlier: \(earlier)" : headline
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
        ? Inline("It goes on", .bad)
        : Inline(event.incident.ending ?? "No restart or edit is known")
      return [period, Inline(affected(by: event)), cause(of: event), ending]
    }
    let state = answer.verdict == .recovered ? answer.headline : ""
    let omitted = story.incidents.count - rows.count
    let more = omitted > 0 ? "\(Phrase.count(omitted, "smaller incident")) follow below." : ""
    return Block.paragraphs(state) + [
      .table(columns: ["period", "affected", "cause", "end"], rows: rows)
    ]
      + Block.paragraphs(more, .faint) + Block.paragraphs(story.interruptionsNote ?? "", .faint)
      + older
  }

  private func affected(by event: Story.Event) -> String {
    guard event.size.isEmpty else { return event.size.joined(separator: ". ") }
    return event.incident.root.isEmpty
      ? "the stack" : Phrase.list(event.incident.services.sorted(), max: 4)
  }

  private func cause(of event: Story.Event) -> Inline {
    let line = event.lineText(width: Self.overviewLineWidth) ?? ""
    let isInHeadline =
      event.headline.contains(event.outage?.line?.evidence.text ?? line)
      || event.headline.contains(line)
    let slowRoute = event.outage?.slowWork.first?.comparison("took") ?? ""
    let change = event.incident.sighting?.change ?? event.fault?.blamedChanges.first
    let parts: [Inline] = [
      Inline(event.headline), Inline(code: isInHeadline ? "" : line),
      Inline(line.isEmpty ? slowRoute : ""),
      change.map { event.headline.contains($0.place) ? "" : "changed before: \(code: $0.place)" }
        ?? "",
    ]
    return Inline(parts, separator: " · ")
  }

  /// The chart of all services, the incidents in the order of time, and then the interruptions.
  func incidentSection(_ errors: IncidentErrors) -> Section {
    var quoted = quotedLocations
    var number = 0
    let items = (story.incidents + story.interruptions).compactMap { event -> Item? in
      var blocks = [Block.paragraph(Inline((event.size + event.details).joined(separator: ". ")))]
      var link: String?
      if event.kind != .interruption {
        if event.kind == .past { blocks += evidence(of: event, quoted: &quoted) }
        blocks += tables(of: errors.byIncident[number])
        number += 1
        link = "lines-\(number)"
        // The answer has all there is to say of a present fault without a period and errors.
        if event.kind == .present, event.outage == nil, errors.byIncident[number - 1].isEmpty {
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

  /// The errors of an incident; warnings are folded, unless the first row is one.
  private func tables(of entries: [ErrorList.Entry]) -> [Block] {
    let table = ErrorTable(of: report)
    let shown = entries.prefix(1) + entries.dropFirst().filter { entry in !entry.isWarning }
    let warnings = table.blocks(of: entries.dropFirst().filter(\.isWarning), isWhole: isWhole)
    return table.blocks(of: Array(shown), isWhole: isWhole)
      + (warnings.isEmpty ? [] : [.details(summary: "Warnings", warnings)])
  }

  /// The line of a past incident, and what an earlier report has kept of it.
  private func evidence(of event: Story.Event, quoted: inout Set<String>) -> [Block] {
    var blocks: [Block] = []
    if var line = event.line?.evidence, let text = event.lineText(width: Self.quoteWidth) {
      let context = Block.details(
        summary: "The lines around it",
        [.quote(line.around?.marked.map { logged in LogExcerpt.of(logged) } ?? text, of: line)])
      let hasContext = line.around.take() != nil
      blocks = [.quote(text, of: line)] + (hasContext ? [context] : [])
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
