import Basics
import Findings
package import ReportModel

/// Lays out the work and the errors of a report: as rows for a terminal, or as a section.
package struct ErrorTable {
  private let list: ErrorList
  private var unnamed: UnnamedLog?

  private static let maxTicketRows = 30

  package init(_ list: ErrorList) { self.list = list }

  init(of report: TriageReport) { (list, unnamed) = (report.errors, UnnamedLog(in: report)) }

  /// The page of `logtriage errors`, with every entry in full.
  package func text(columns: Int, usesColor: Bool) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    if list.entries.isEmpty { page.line("No errors or warnings.") }
    write(list.entries, on: &page)
    page.prose(omission, indent: 0, style: .faint)
    return page.text
  }

  /// The work, unless the chart also counts deleted logs, and the errors of no incident.
  func section(of story: Story, isWhole: Bool, isBroken: Bool) -> Section {
    let totals = list.entries.allSatisfy(\.remembered.isEmpty) ? work : nil
    let facts = [totals.map { $0 + "." } ?? "", omission].filter { !$0.isEmpty }
    let isBackground =
      !story.events.allSatisfy(\.errors.isEmpty)
      && story.background.allSatisfy { entry in entry.status != .current }
    // Beside a fault, warnings that are not folded are only counted.
    var table = blocks(
      of: story.background, isWhole: isWhole, listsWarnings: isBackground || !isBroken)
    if isBackground, !story.background.isEmpty {
      table = [.details(summary: "Errors and warnings outside the incidents", table)]
    }
    return Section(
      "Requests, jobs and errors", anchor: "errors",
      Block.paragraphs(facts.joined(separator: " ")) + table)
  }

  /// The table of some errors, and the number of those that it leaves out.
  func blocks(of entries: [ErrorList.Entry], isWhole: Bool, listsWarnings: Bool = true) -> [Block] {
    let all = isWhole ? Self.joiningRoutes(entries) : Self.folded(entries)
    let listed = all.filter { entry in isWhole || listsWarnings || !entry.isWarning }
    let rows = listed.prefix(isWhole ? .max : Self.maxTicketRows).map { entry -> [Inline] in
      let error = [
        Inline(Self.label(of: entry)), Inline(code: entry.error.text),
        Inline(code: entry.code?.location ?? ""),
      ]
      return [
        Inline(unnamed?.label(of: entry.service) ?? entry.service), Inline(Self.count(of: entry)),
        Inline(last(of: entry)),
        Inline(error, separator: " "),
      ]
    }
    let more =
      all.count > rows.count
      ? "--verbose lists \(all.count - rows.count) more errors or warnings." : ""
    let table = Block.table(columns: ["service", "count", "last", "error"], rows: rows)
    return (rows.isEmpty ? [] : [table]) + Block.paragraphs(more)
  }

  /// One sentence on the requests and jobs of the whole logs; nil without a container's log.
  var work: String? {
    // Of Compose's own output, only the lines that matter are kept as records.
    let isFromCompose = list.services == 1 && list.entries.contains(where: \.isFromCompose)
    guard list.records > 0, !isFromCompose else { return nil }
    let period = Phrase.period(list.first, list.last).map { " (\($0))" } ?? ""
    let fronts = list.work.filter { $0.countedIn == nil }
    var parts = fronts.prefix(2).map { work in
      let name = list.services == 1 ? "" : " in \(work.service)"
      return
        "\(Phrase.count(work.count, work.unit.rawValue))\(name), \(work.failed == 0 ? "none" : Phrase.number(work.failed)) failed"
    }
    if fronts.count > parts.count {
      parts.append("more in \(Phrase.count(fronts.count - parts.count, "other service"))")
    }
    parts += list.otherWork.phrases
    let idle = "\(Phrase.count(list.records, "record")), no requests or jobs"
    return parts.count > 1 ? parts.joined(separator: "; ") : (parts.first ?? idle) + period
  }

  private var omission: String {
    list.omitted == 0
      ? "" : "\(Phrase.count(list.omitted, "older record")) of rare kinds are not counted."
  }

  /// One row for the same response of a service on several routes.
  private static func joiningRoutes(_ entries: [ErrorList.Entry]) -> [ErrorList.Entry] {
    var responses = Dictionary(grouping: entries) { entry in
      "\(entry.responseStatus ?? 0) \(entry.service)"
    }
    return entries.compactMap { entry in
      guard let status = entry.responseStatus else { return entry }
      guard let routes = responses.removeValue(forKey: "\(status) \(entry.service)") else {
        return nil
      }
      guard routes.count > 1 else { return entry }
      var row = entry
      for other in routes.dropFirst() { row.extent.add(other.extent) }
      let busiest = routes.max { $0.extent.count < $1.extent.count }?.work.first ?? ""
      row.error.message = ErrorList.Entry.message(
        ofFailed: "\(busiest) and \(Phrase.count(routes.count - 1, "other route"))", status: status)
      return row
    }
  }

  /// One row for all errors of starts, for those of one type and place, and for those that services share.
  private static func folded(_ entries: [ErrorList.Entry]) -> [ErrorList.Entry] {
    func key(_ entry: ErrorList.Entry) -> [String?] {
      guard entry.status != .startup else { return [] }
      // Two services that log a failed request may have passed on the same one.
      guard entry.id != nil else { return [entry.service, entry.error.message] }
      return entry.code.map { [entry.error.type, $0.location, entry.isWarning ? entry.id : nil] }
        ?? [entry.id]
    }
    let entries = joiningRoutes(entries.filter { entry in !entry.isKnownNoise })
    let rows = Dictionary(grouping: entries, by: key)
    return entries.distinct(by: key).map { first in
      var row = first
      let all = (rows[key(first)] ?? []).filter { $0.isWarning == first.isWarning }
      for other in all.dropFirst() { row.extent.add(other.extent) }
      let (services, kinds) = (Set(all.map(\.service)).count, Set(all.map(\.id)).count)
      if services > 1 { row.service = "\(services) services" }
      if kinds > 1 {
        row.error = LoggedError(message: "\(kinds) different messages, such as: \(row.error.text)")
      }
      return row
    }
  }

  private static func count(of entry: ErrorList.Entry) -> String {
    Phrase.number(entry.extent.count) + (entry.isPartial ? "+" : "")
  }

  /// A report says what an error is new since; for `errors`, that may be the time of `--since`.
  private static func label(
    of entry: ErrorList.Entry, namesLevel: Bool = true, isInReport: Bool = true
  ) -> String {
    let words = [
      entry.isNew ? "new" : nil, entry.isWarning && namesLevel ? "warning" : nil,
      entry.isNew && isInReport ? "since the service last started" : nil,
    ].compactMap { $0 }
    return words.isEmpty ? "" : "(\(words.joined(separator: " ")))"
  }

  /// One error in a sentence: `api: TimeoutError (18 times, last at 01:58:30)`.
  func sentence(of entry: ErrorList.Entry, width: Int) -> String {
    let name = list.services == 1 ? "" : entry.service + ": "
    let times =
      entry.extent.count > 1
      ? "\(Self.count(of: entry)) times, last at " : entry.extent.last.time == nil ? "" : "at "
    let time = last(of: entry)
    let details = [entry.code?.location, time.isEmpty ? nil : times + time].compactMap(\.self)
    let end = details.isEmpty ? "" : " (\(details.joined(separator: "; ")))"
    let room = max(width / 2, width - DisplayWidth.of(name + end))
    return name + (entry.isWarning ? "warning: " : "") + DecidingWords.of(entry.error, width: room)
      + end
  }

  /// The time of day, with the date unless the logs end on that day; without a time, the line.
  private func last(of entry: ErrorList.Entry) -> String {
    let last = entry.extent.last
    guard let clock = last.time.map(Phrase.clock) else {
      return last.line > 0 ? "line \(last.line)" : ""
    }
    let isLastDay = list.last.map(Phrase.clock)?.prefix(10) == clock.prefix(10)
    return String(isLastDay ? clock.dropFirst(11) : clock.dropFirst(5).dropLast(3))
  }

  private func write(_ entries: [ErrorList.Entry], on page: inout TerminalPage) {
    guard !entries.isEmpty else { return }
    let hasErrors = !entries.allSatisfy(\.isWarning)
    let cells =
      [[hasErrors ? "Errors" : "Warnings", "count", "last at"]]
      + entries.map { entry in
        let name = list.services == 1 ? "" : entry.service
        return [
          "  " + Wrapping.cut(name, width: page.columns / 5), Self.count(of: entry),
          last(of: entry),
        ]
      }
    let widths = (0..<3).map { column in cells.map { DisplayWidth.of($0[column]) }.max() ?? 0 }
    let fronts = cells.map { row in
      row[0] + blanks(widths[0] + widths[1] + 1 - DisplayWidth.of(row[0]) - row[1].count) + row[1]
        + "  " + row[2]
    }
    let column = widths.reduce(5, +)
    // A narrow window has the message below its numbers.
    let hang = page.columns - column < 36 ? 4 : column
    page.line(fronts[0], .strong)
    for (entry, front) in zip(entries, fronts.dropFirst()) {
      let label = Self.label(of: entry, namesLevel: hasErrors, isInReport: false)
      let work = entry.id != nil ? entry.work.filter { !$0.isEmpty } : []
      let details = [
        entry.code?.location, work.isEmpty ? nil : "fails " + Phrase.list(work, max: 3),
      ].compactMap { $0 }
      let text =
        "\(label) \(entry.error.text) "
        + (details.isEmpty ? "" : "(\(details.joined(separator: "; ")))")
      page.labelled(
        front, entry.status == .current ? .bad : .faint, text, hang: hang,
        gap: column - DisplayWidth.of(front))
    }
  }
}
