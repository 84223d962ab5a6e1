import Findings
import Health
import ReportModel

/// Sums up what each service has done lately, so that a wrong verdict still leaves the facts.
struct RecentActivity {
  private let services: [ServiceTimeline]
  private let outages: [Outage]
  /// Nil for logs without times, which are summed up whole.
  private let since: Timestamp?
  private let end: Timestamp?

  /// What people mean by "just now", in seconds.
  private static let period: Int64 = 300
  /// A line repeats if it came so often without a pause.
  private static let minRepeats = 8
  /// A line that has not come for so many seconds no longer repeats.
  private static let maxPause = 30.0
  /// The engine's start and a ready line within so many seconds are one start.
  private static let startSeconds = 15.0

  init(_ services: [ServiceTimeline], now: Timestamp?, health: StackHealth) {
    self.services = services.filter { $0.activity.hasRecords || $0.container != nil }
    outages = health.outages
    // The period begins with an interval of every log, so that its counts are exact.
    let length = services.map(\.activity.intervals.length).max() ?? 1
    let end = (services.map(\.log.end.time) + [now]).compactMap { $0 }.max()
    self.end = end
    let hasTimes = services.contains { !$0.activity.intervals.all.isEmpty }
    since = end.flatMap { end in
      let index = end.adding(seconds: -Self.period).index(ofLength: length)
      return hasTimes ? Timestamp(index: index, ofLength: length) : nil
    }
  }

  var table: ActivityTable {
    let begin = services.compactMap(\.log.start).min()
    let rows = services.map { service in
      var row = row(of: service, since: since)
      row.unit = service.activity.unit
      for timing in service.activity.routes.compactMap(\.timing) {
        row.durations.merge(timing.durations)
      }
      for start in service.starts.compactMap(\.last.time).sorted()
      where begin.map(start.seconds(since:)) ?? 0 > HealthPolicy.repairDelay
        && row.starts.last.map(start.seconds(since:)) ?? .infinity > Self.startSeconds
      {
        row.starts.append(start)
      }
      row.reloads = row.starts.filter(service.isReload)
      return row
    }
    return ActivityTable(rows: rows, since: since.map { max($0, begin ?? $0) })
  }

  private func row(of service: ServiceTimeline, since: Timestamp?) -> ActivityTable.Row {
    let activity = service.activity
    var row = ActivityTable.Row(service.name, intervals: activity.intervals)
    let isTimed = !activity.intervals.all.isEmpty
    let counts = isTimed ? activity.intervals.sum(since: since) : Self.totals(of: service)
    let scope = isTimed || since == nil || counts.records == 0 ? "" : " in its whole log"
    if counts.requests > 0 {
      row.summary =
        Phrase.count(counts.requests, activity.unit.rawValue) + scope + outcome(counts, activity)
      if activity.unit == .job, counts.errors > counts.failed {
        row.summary += ", " + Phrase.count(counts.errors, "error")
      }
      row.hasRemark = refusal(in: activity) != nil
      row.isNotable = counts.failed > 0 || row.hasRemark
    } else if let (kind, burst) = repeatedLine(of: service) {
      let start = burst.first.time.map { " since \(Phrase.clock($0).dropFirst(11))" } ?? ""
      let isAll =
        service.activity.recordsRead == service.log.end.record
        && burst.count == service.log.end.record - burst.first.record + 1
      row.summary =
        "\(Phrase.count(burst.count, "line")) like the one below\(isAll ? ", and no others," : "")\(start)"
      let isLast = burst.last.record == service.log.end.record
      row.line = (isLast ? service.log.lastLine : nil) ?? String(kind.text.prefix { $0 != "\n" })
      row.line = row.line.map(Self.withoutHeader)
      row.isNotable = true
    } else if counts.records > 0 {
      let errors = counts.errors > 0 ? Phrase.count(counts.errors, "error") : "no errors"
      row.summary =
        "\(Phrase.count(counts.records, "line"))\(scope)" + (isTimed ? ", " + errors : "")
      row.isNotable = counts.errors > 0
      if service.isPreparing { row.line = service.log.lastLine }
    }
    if row.line != nil { row.hasRemark = true }
    return row
  }

  /// The words after a level, if a logger's name and that level still stand before them.
  private static func withoutHeader(_ line: String) -> String {
    let level = [" - INFO - ", " - DEBUG - "].compactMap { line.firstRange(of: $0) }.first
    return level.map { String(line[$0.upperBound...]) } ?? line
  }

  private static func totals(of service: ServiceTimeline) -> IntervalCounts.Counts {
    var counts = IntervalCounts.Counts()
    counts.records = service.activity.recordsRead
    counts.requests = service.activity.requests
    counts.failed = service.activity.failures.count
    return counts
  }

  /// `, 3 failed; POST /login got 403 the last 6 times`.
  private func outcome(_ counts: IntervalCounts.Counts, _ activity: Activity) -> String {
    let failed = counts.failed > 0 ? "\(Phrase.number(counts.failed)) failed" : "none failed"
    let refused = counts.refused > 0 ? ", \(Phrase.number(counts.refused)) rejected (4xx)" : ""
    return refusal(in: activity).map { (counts.failed > 0 ? ", " + failed : "") + "; " + $0 }
      ?? ", \(failed)\(refused)"
  }

  /// The route with the most errors since its last success, if the last of them is recent.
  ///
  /// Every site is asked for logins and for pages that it lacks, so 401 and 404 are only counted.
  private func refusal(in activity: Activity) -> String? {
    // A job has no path, and no status to tell.
    let routes = activity.routes.filter { route in route.text.contains("/") }
    // The responses of 404 have an entry of their own.
    let entries = Dictionary(grouping: routes, by: \.text)
    let runs = routes.compactMap { route -> (count: Int, text: String)? in
      guard let burst = activity.openFailures(of: route) ?? route.openRefusals, isRecent(burst),
        !belongsToPastOutage(burst),
        let ending = route.responses(ending: burst, where: { $0.outcome != .done }),
        ![.loginRequired, .notFound].contains(ending.kind)
      else { return nil }
      let others = (entries[route.text] ?? []).flatMap { entry in
        entry.responses.filter { responses in responses.outcome != .done && responses != ending }
      }
      let last = others.reduce(ending) { latest, other in
        guard let time = other.last, let end = latest.last else { return latest }
        return time > end ? other : latest
      }
      let isUniform = others.allSatisfy { other in
        guard let time = other.last, let start = burst.first.time else { return false }
        return time < start
      }
      let times = isUniform && burst.count > 1 ? Phrase.count(burst.count, "time") : "time"
      let answer = last.outcome == .abandoned ? "no answer" : String(last.status)
      return (burst.count, "\(route.text) got \(answer) the last \(times)")
    }
    return runs.max { $0.count < $1.count }?.text
  }

  /// The kind of line that has filled most of the end of a log.
  private func repeatedLine(of service: ServiceTimeline) -> (Activity.Kind, Burst)? {
    // Probes and debug lines have no record numbers, and any of them may lie within a burst.
    let unnumbered = max(0, service.activity.recordsRead - service.log.end.record)
    let repeated = service.activity.kinds.compactMap { kind -> (Activity.Kind, Burst)? in
      guard let burst = kind.bursts.kept.last, burst.count >= Self.minRepeats, goesOn(burst),
        // Among lines with times, a burst without any goes on only if it ends the log.
        burst.last.time != nil || since == nil || burst.last.record == service.log.end.record,
        kind.text.contains(where: \.isLetter),
        burst.seconds ?? .infinity >= Double(Self.minRepeats),
        2 * burst.count > service.log.end.record - burst.first.record + unnumbered
      else { return nil }
      return (kind, burst)
    }
    return repeated.max { $0.1.count < $1.1.count }
  }

  private func goesOn(_ burst: Burst) -> Bool {
    burst.last.time.flatMap { end?.seconds(since: $0) } ?? 0 <= Self.maxPause
  }

  private func belongsToPastOutage(_ burst: Burst) -> Bool {
    outages.contains { $0.status != .ongoing && $0.overlaps(burst.last.time, nil, within: 0) }
  }

  private func isRecent(_ burst: Burst) -> Bool {
    guard let since, let time = burst.last.time else { return true }
    return time >= since
  }
}
