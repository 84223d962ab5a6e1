package import Findings
import LogStream

/// A line selection applied to the available logs.
package struct ChosenLogs {
  package let selection: LineSelection
  package private(set) var since: Timestamp?
  package private(set) var until: Timestamp?
  /// The first and the last time of all logs.
  package private(set) var first: Timestamp?
  package private(set) var last: Timestamp?
  private var starts: [LogName: Timestamp] = [:]
  private var clocks: [LogName: [String: LogTimes.Clock]] = [:]
  private let logs: [LogName]
  /// Each requested service with all its aliases.
  private let services: [(requested: String, names: Set<String>)]

  /// Creates the selection; `names` maps containers to services.
  package init(_ selection: LineSelection, _ sets: [LogSet], names: [String: String]) {
    self.selection = selection
    logs = sets.map(\.name)
    services = selection.services.map { name in
      let plain = ContainerName.service(from: name)
      return (name, Set([name, names[name], plain, names[plain]].compactMap { $0 }))
    }
    guard selection.hasTimes else { return }
    for set in sets {
      let times = LogTimes(set)
      (starts[set.name], clocks[set.name]) = (times.first, times.clocks)
      first = [first, times.first].compactMap { $0 }.min()
      last = [last, times.last].compactMap { $0 }.max()
    }
    guard let end = selection.now ?? last else { return }
    since = selection.since?.time(end: end)
    until = selection.until?.times(end: end).upperBound
    // A time of day shortly after the last line is not that of the day before.
    if let bound = selection.until, case .clock = bound, let start = since ?? first,
      let stop = until, stop < start
    {
      let nextDay = bound.times(end: end, daysLater: 1).upperBound
      if nextDay.nanoseconds - end.nanoseconds < TimeBound.day / 2 { until = nextDay }
    }
  }

  /// Whether `--service` selects the log of a service.
  package func isWanted(_ service: String) -> Bool {
    services.isEmpty || services.contains { $0.names.contains(service) }
  }

  /// The record filter for a log; nil for all records.
  package func records(of log: LogName) -> RecordChoice? {
    guard selection.hasTimes || !selection.words.isEmpty else { return nil }
    return RecordChoice(
      since: since, until: until, words: selection.words, start: starts[log])
  }

  /// The selection as shown in the report; nil if nothing was filtered out.
  package func selection(in pass: LogPass) -> SelectionSummary? {
    var summary = summary(of: pass)
    if let until, let last { summary.end = min(until, last) }
    return summary.otherRecords == 0 && summary.otherServices.isEmpty ? nil : summary
  }

  private func summary(of pass: LogPass) -> SelectionSummary {
    SelectionSummary(
      since: since, until: until, services: selection.services, words: selection.words,
      records: pass.chosen, otherRecords: pass.leftOut,
      otherServices: pass.services.filter { !isWanted($0) }.sorted())
  }

  /// Logs that are kept whole because their lines have no time.
  package var notices: [String] {
    guard selection.hasTimes else { return [] }
    return logs.filter { starts[$0] == nil }.map {
      "\($0.first): its lines have no timestamps with a full date, so --since and --until keep all of them"
    }
  }

  /// A message if the period has left out a whole log that it may hold in another time zone.
  package func zoneProblem(_ pass: LogPass) -> String? {
    let all = clocks.values.flatMap(\.values)
    let isEndDoubtful =
      selection.now == nil && selection.since?.fixedTimes == nil
      && all.contains { $0.withoutZone?.upperBound == last?.nanoseconds }
    func isChosen(_ span: ClosedRange<Int64>?, within slack: Int64) -> Bool {
      guard let span else { return false }
      return span.upperBound &+ slack >= since?.nanoseconds ?? .min
        && span.lowerBound &- slack <= until?.nanoseconds ?? .max
    }
    let doubtful = pass.emptied.filter { log, container, _ in
      guard let clock = clocks[log]?[container], !isChosen(clock.withZone, within: 0),
        !isChosen(clock.withoutZone, within: 0)
      else { return false }
      return isChosen(clock.withoutZone, within: Self.maxZoneOffset)
        || isEndDoubtful && isChosen(clock.withZone, within: Self.maxZoneOffset)
    }
    guard !doubtful.isEmpty else { return nil }
    let names = Phrase.list(Set(doubtful.map(\.service)).sorted(), max: 3)
    return "The period has no line of \(SanitizedText.line(names)), but times without a zone were "
      + "read as UTC, which is wrong if a container sets TZ; add -t to docker logs"
  }

  private static let maxZoneOffset: Int64 = TimeBound.day * 14 / 24

  /// The error for a selection that leaves nothing to analyse; nil otherwise.
  package func error(_ pass: LogPass) -> AnalysisError? {
    guard !pass.services.isEmpty else {
      return .noEvidence(["there are no logs to filter"])
    }
    if let missing = missingService(among: pass.services) { return missing }
    guard pass.chosen == 0 else { return nil }
    if selection.hasTimes, first == nil {
      return .noEvidence(["no log line has a timestamp; use docker logs -t to add them"])
    }
    if let since, let until, since > until {
      return .invalidSelection(
        "--since \(Phrase.instant(since)) is later than --until \(Phrase.instant(until))")
    }
    return .noEvidence([
      "no log line \(summary(of: pass).condition); \(pass.leftOut) lines were filtered out\(extent)"
        + (selection.syntaxHint.map { "; " + $0 } ?? "")
    ])
  }

  /// The times of the logs as the end of a sentence; empty if they are not known.
  package var extent: String {
    guard let first, let last else { return "" }
    return "; the logs go from \(Phrase.instant(first)) to \(Phrase.instant(last))"
  }

  /// The error for a `--service` that has no log.
  package func missingService(among logged: Set<String>) -> AnalysisError? {
    guard let missing = services.first(where: { $0.names.isDisjoint(with: logged) }) else {
      return nil
    }
    let known = logged.sorted()
    // Names in a log are untrusted.
    let names = SanitizedText.line(known.prefix(20).joined(separator: ", "))
    let more = known.count > 20 ? " and \(known.count - 20) more" : ""
    let hint = Spelling.hint(missing.requested, among: known)
    return .invalidSelection(
      "--service \(missing.requested): no such log\(hint); available: \(names)\(more)")
  }
}
