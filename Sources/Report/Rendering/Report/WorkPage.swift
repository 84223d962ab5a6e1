import Basics
package import Findings
import JSON
import ReportModel

/// The table of work, as text and as JSON.
package struct WorkPage {
  /// What `--sort` orders the rows by, the highest first.
  package enum Order: String, CaseIterable, Sendable {
    case count, failures, duration

    fileprivate func value(of row: WorkTable.Row) -> Double {
      switch self {
      case .count: Double(row.count)
      case .failures: Double(row.failures.count)
      case .duration: row.timing.durations.percentile(95) ?? -1
      }
    }

    fileprivate var phrase: String {
      switch self {
      case .count: "highest count first"
      case .failures: "most failures first"
      case .duration: "highest p95 first"
      }
    }
  }

  private let table: WorkTable
  private let order: Order?
  private let field: String
  private let rows: [WorkTable.Row]
  private let omitted: Int

  /// The newest periods that the text has below a row.
  private static let maxPeriods = 4

  /// Each service gets at most `limit` rows, and with an order the place of its first one.
  ///
  /// Without an order, a slow row is never left out for a larger one.
  package init(_ table: WorkTable, by field: String, limit: Int, order: Order? = nil) {
    (self.table, self.field, self.order) = (table, field, order)
    let valued = table.rows.map { row in
      (row: row, value: order?.value(of: row) ?? (Self.isNotable(row) ? 1 : 0))
    }
    let all = valued.sorted { left, right in left.value > right.value }.map(\.row)
    let byService = Dictionary(grouping: all, by: \.service)
    let services = order == nil ? byService.keys.sorted() : all.map(\.service).distinct()
    rows = services.flatMap { service in byService[service, default: []].prefix(limit) }
    omitted = all.count - rows.count
  }

  package var hasDurations: Bool { rows.contains { row in row.timing.durations.median != nil } }

  private static func isNotable(_ row: WorkTable.Row) -> Bool {
    row.failures.count > 0 || row.name == nil || !row.slowBursts.isEmpty
  }

  // MARK: Text

  package func text(columns: Int, usesColor: Bool) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    let head = Self.aligned(["count", "failed", "median", "p95"])
    let room = max(12, page.columns - head.count - 2)
    let longest = rows.flatMap { [Self.name(of: $0), $0.service] }.map { DisplayWidth.of($0) }.max()
    let names = min(longest ?? 0, max(12, room - 20))
    let lanes = (rows.map(\.intervals) + [table.records]).map {
      ActivityTable.Row("", intervals: $0)
    }
    let chart = ActivityChart(lanes, width: min(60, room - names))
    func padded(_ text: String) -> String {
      let cut = Wrapping.cut(SanitizedText.line(text), width: names)
      return cut + blanks(names - DisplayWidth.of(cut))
    }
    let period = Phrase.period(table.period?.lowerBound, table.period?.upperBound)
    let title = ["Work by \(field)", order?.phrase, period].compactMap(\.self)
    page.prose(title.joined(separator: ", "), indent: 0)
    for (index, row) in rows.enumerated() {
      if index == 0 || rows[index - 1].service != row.service {
        page.blank()
        page.line([(padded(row.service), .strong), (head, .faint)], indent: 0)
      }
      var name = Self.name(of: row)
      if DisplayWidth.of(name) > names { page.prose(exchange(&name, with: ""), indent: 0) }
      let bars = chart.map { [("  ", .plain)] + Self.bars(of: $0.lanes[index]) } ?? []
      page.line([(padded(name) + Self.numbers(of: row), .plain)] + bars, indent: 0)
      for remark in remarks(on: row) { page.prose(remark, indent: 4, style: .faint) }
    }
    page.blank()
    let legend = chart == nil ? "" : "Bars are the count over time; x marks failures, ~ slow work. "
    let rest = omitted > 0 ? "--top shows the other \(Phrase.count(omitted, "row"))." : ""
    if rows.contains(where: { $0.category == .query }) {
      page.prose(
        "A database may log only slow queries, so their median need not be the usual duration.",
        indent: 0, style: .faint)
    }
    page.prose(legend + rest, indent: 0, style: .faint)
    return page.text
  }

  private static func name(of row: WorkTable.Row) -> String {
    SanitizedText.line(row.name.map { $0.isEmpty ? "(none)" : $0 } ?? "(all others)")
      + (row.category == .outgoing ? " (outgoing)" : "")
  }

  private static func aligned(_ cells: [String]) -> String {
    zip(cells, [10, 8, 8, 8]).map { cell, width in blanks(max(1, width - cell.count)) + cell }
      .joined()
  }

  private static func numbers(of row: WorkTable.Row) -> String {
    let failed = row.failures.count
    let percent = min((200 * failed / row.count + 1) / 2, failed < row.count ? 99 : 100)
    let times = [50, 95].map { row.timing.durations.percentile($0).map(Phrase.elapsed) ?? "-" }
    return aligned(
      [Phrase.number(row.count), percent == 0 && failed > 0 ? "<1%" : "\(percent)%"] + times)
  }

  private static func bars(of lane: ActivityChart.Lane) -> [(text: String, style: TextStyle)] {
    let (highest, slow) = (lane.columns.map(\.requests).max() ?? 0, lane.slowColumns)
    return lane.columns.enumerated().map { index, counts in
      // A stray failure in each column of a busy route would hide its traffic.
      if counts.failed * 20 > counts.requests { return ("x", .bad) }
      if slow.contains(index) { return ("~", .caution) }
      return (String(WatchTable.bar(counts.requests, of: highest)), .note)
    }
  }

  /// When the work of a row failed, was slow or did not come, in the order of time.
  private func remarks(on row: WorkTable.Row) -> [String] {
    var all = row.failures.kept.map { burst in
      (first: burst.first.time, last: burst.last.time, text: "\(Phrase.number(burst.count)) failed")
    }
    if all.count > Self.maxPeriods {
      all = [(all[0].first, all[all.count - 1].last, "\(Phrase.number(row.failures.count)) failed")]
    }
    all += row.slowBursts.suffix(Self.maxPeriods).map { burst in
      let mean = Phrase.elapsed(burst.spent?.mean ?? 0)
      return (
        burst.first.time, burst.last.time, "\(Phrase.number(burst.count)) slow, \(mean) on average"
      )
    }
    let pause = row.name?.contains("/") == true ? "no requests" : "no requests or jobs"
    all += pauses(of: row).suffix(Self.maxPeriods).map { first, last in
      (first, last, last == nil ? "the last one, although the log continues" : pause)
    }
    let showsDay = table.period.map { Phrase.day($0.lowerBound) != Phrase.day($0.upperBound) }
    return all.compactMap { first, last, text in
      Phrase.period(first, last, showsDay: showsDay == true).map { "\($0): \(text)" }
    }.sorted()
  }

  /// A client or a status that does not occur for a while has not paused.
  private func pauses(of row: WorkTable.Row) -> [(first: Timestamp, last: Timestamp?)] {
    ["route", "job", "replica", "service"].contains(field)
      ? row.pauses(until: table.period?.upperBound) : []
  }

  // MARK: JSON

  package var json: String {
    JSONOutput.members([
      "by": .string(field), "first": .time(table.period?.lowerBound),
      "last": .time(table.period?.upperBound), "rows": .array(rows.map(object)),
      "omitted": .integer(omitted), "unread": .integer(table.unread),
    ]).indented
  }

  private func object(_ row: WorkTable.Row) -> JSONOutput {
    func seconds(_ value: Double?) -> JSONOutput {
      value.map { .verbatim("\(($0 * 1e6).rounded() / 1e6)") } ?? .null
    }
    func period(_ burst: Burst) -> JSONOutput {
      .members([
        "first": .time(burst.first.time), "last": .time(burst.last.time),
        "count": .integer(burst.count), "mean": seconds(burst.spent?.mean),
      ])
    }
    let intervals = row.intervals.all.map { interval in
      JSONOutput.members([
        "start": .time(row.intervals.start(of: interval)),
        "count": .integer(interval.counts.requests),
        "failed": .integer(interval.counts.failed), "mean": seconds(interval.counts.spent.mean),
      ])
    }
    return .members([
      "service": .string(row.service), "name": .optional(row.name), "count": .integer(row.count),
      "category": .string(row.category.rawValue),
      "failed": .integer(row.failures.count), "refused": .integer(row.refused),
      "median": seconds(row.timing.durations.median),
      "p95": seconds(row.timing.durations.percentile(95)),
      "first": .time(row.first), "last": .time(row.last),
      "failures": .array(row.failures.kept.map(period)),
      "slow": .array(row.slowBursts.map(period)),
      "pauses": .array(
        pauses(of: row).map { .members(["first": .time($0.first), "last": .time($0.last)]) }),
      "intervalSeconds": .integer(Int(row.intervals.length)), "intervals": .array(intervals),
    ])
  }
}
