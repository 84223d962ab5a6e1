import Analysis
import Collecting
import Docker
import Findings
import Intake
import Rendering
import ReportModel
import TestSupport
import Testing
import WeaviateTriage

/// On a generated day, each fault has one row with its own error, and there is no other row.
struct GeneratedDayTests {
  private let knowledge: TriageKnowledge

  /// 2026-03-09 10:00:00 UTC.
  private static let start = Timestamp(nanoseconds: 1_773_050_400 * 1_000_000_000)

  init() throws { knowledge = try TriageKnowledge([:], adding: []) }

  /// The report at the end of a day, with the history of the reports before it.
  private func report(of day: GeneratedDay) throws -> TriageReport {
    let state = try TemporaryFolder()
    let reports = try (day.plan.looks + [day.plan.end]).map { second in
      let files = day.files(at: second).sorted { left, right in left.key < right.key }
      var members = files.map { CollectedStack.Member(name: $0.key, bytes: Array($0.value.utf8)) }
      let keeper = try members.first { member in member.name == "inspect.json" }.map { member in
        HistoryKeeper(
          of: try ContainerInspection.list(json: member.bytes), ["XDG_STATE_HOME": state.path])
      }
      if let keeper {
        members.append(CollectedStack.Member(name: StackHistory.name, bytes: keeper.history().json))
      }
      let stack = CollectedStack(name: "shop", members: members, problems: [])
      let reading = try knowledge.analyze(
        [.collected(stack)], AnalysisOptions(), product: WeaviateAnalyzer())
      if let keeper, second < day.plan.end { #expect(keeper.keep(reading)) }
      return reading.outcome.report
    }
    return try withExtendedLifetime(state) { try #require(reports.last).answered() }
  }

  private static func meets(_ row: Story.Event, _ truth: GeneratedDay.Truth) -> Bool {
    guard let first = row.first?.seconds(since: start) else { return false }
    let last = row.last?.seconds(since: start) ?? .infinity
    return first < Double(truth.fault.period.upperBound)
      && Double(truth.fault.period.lowerBound) <= last
  }

  /// What is wrong with the rows of a day: one entry for each fault without its row, and for each other row.
  private static func mistakes(in rows: [Story.Event], of day: GeneratedDay) -> [String] {
    func describe(_ row: Story.Event) -> String { "\(row.period) \(row.headline)" }
    let others = rows.filter { row in !day.truths.contains { truth in meets(row, truth) } }
    let missed = day.truths.compactMap { truth -> String? in
      let (fault, own) = (truth.fault, rows.filter { row in meets(row, truth) })
      if own.count == 1, own[0].kind == .past, day.truths.count(where: { meets(own[0], $0) }) == 1,
        tells(own[0], truth)
      {
        return nil
      }
      let period = [fault.period.lowerBound, fault.period.upperBound].map(DayStack.clock)
      return "\(fault.kind) \(period) \(fault.error): \(own.map(describe))"
    }
    return missed + others.map { row in "no fault: " + describe(row) }
  }

  /// Whether a row has the root and the error of a fault, or no other's error where its own is lost.
  private static func tells(_ row: Story.Event, _ truth: GeneratedDay.Truth) -> Bool {
    let fault = truth.fault
    if fault.kind == .lowLimit { return row.headline.contains("429") }
    guard truth.keptErrors >= 3 else {
      return row.line?.service ?? "" != "db" && !row.isLineInHeadline
    }
    // A database that lacks a column works, and its client is the root.
    let isClientError = row.outage?.line?.failureClass == .databaseNotPrepared
    guard row.incident.root == fault.root || isClientError else { return false }
    if fault.error.isEmpty { return true }
    // A known cause is the title, and its error is quoted below the table.
    let quote = row.incident.cause.isTitle ? row.lineText(width: 400) ?? "" : ""
    return (row.headline + quote).contains(fault.error.split(separator: ": ").last ?? "")
  }

  @Test func nineteenOfTwentyFaultsHaveTheirRow() throws {
    var (faults, mistakes) = (0, [String]())
    for seed in 0..<Sweep.count(200, few: 3) {
      let day = GeneratedDay(seed: seed)
      let rows = try report(of: day).answer.story.incidents
      faults += day.truths.count
      mistakes += Self.mistakes(in: rows, of: day).map { mistake in "seed \(seed): \(mistake)" }
    }
    if Sweep.isComplete { print("Generated days: \(mistakes.count) mistakes for \(faults) faults") }
    #expect(20 * mistakes.count <= faults, "\(mistakes.joined(separator: "\n"))")
  }

  @Test func theTicketOfNineFaultsIsShortAndItsTitleHasTheSumOfItsRows() throws {
    let report = try report(of: GeneratedDay(seed: 1, faults: 9))
    let lines = MarkdownRenderer().render(report).split(
      separator: "\n", omittingEmptySubsequences: false)
    #expect(report.answer.story.past.count == 9 && lines.count <= 150)
    let counts = lines.compactMap { line in
      line.firstMatch(of: /^\|.* to [^|]*\| (?:At least )?(\d+)(?: of \d+)? requests failed/)
    }
    let sum = counts.compactMap { match in Int(match.1) }.reduce(0, +)
    #expect(sum > 0 && lines[0].contains("\(sum) failed requests"), "\(lines.prefix(20))")
  }
}
