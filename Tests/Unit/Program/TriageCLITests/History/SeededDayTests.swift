import Analysis
import Collecting
import Diagnosis
import Docker
import Findings
import Intake
import ReportModel
import TestSupport
import Testing
import WeaviateTriage

/// A report after deployments says what it would say if the engine had kept every log.
struct SeededDayTests {
  private let state: TemporaryFolder

  init() throws { state = try TemporaryFolder() }

  /// Analyses the stack at the end of a period, in which the log of the application was written.
  private func look(
    at day: SeededDay, _ api: SeededDay.Container, logged period: Range<Int>, remembers: Bool = true
  ) throws -> Assessment {
    let environment = ["XDG_STATE_HOME": remembers ? state.path : ""]
    let inspection = day.inspection(with: api)
    let keeper = HistoryKeeper(of: try ContainerInspection.list(json: inspection), environment)
    let files = [
      ("inspect.json", inspection), (StackHistory.name, keeper.history().json),
      ("logs/api.log", day.log(of: "api", in: period)),
      ("logs/proxy.log", day.log(of: "proxy", in: 0..<period.upperBound)),
    ]
    let members = files.map { name, bytes in CollectedStack.Member(name: name, bytes: bytes) }
    let stack = CollectedStack(name: "shop", members: members, problems: [])
    let reading = try TriageKnowledge([:], adding: []).analyze(
      [.collected(stack)], AnalysisOptions(), product: WeaviateAnalyzer())
    #expect(keeper.keep(reading))
    return reading.outcome.report.assessment
  }

  private func rows(_ incidents: [Incident]) -> [String] {
    incidents.map { incident in
      let period = Phrase.period(incident.since, incident.until, showsDay: false) ?? ""
      return
        "\(period) \(incident.outage?.failedRequests ?? 0) \(incident.root): \(incident.cause.text)"
    }.sorted()
  }

  @Test func aFaultAfterAPauseIsItsOwnIncidentAlthoughTheEarlierLogWasCutOff() throws {
    let day = SeededDay(
      faults: [
        ("the stock table is not loaded", 40..<80), ("the rates are out of date", 105..<145),
      ],
      deployedAt: 80)
    let (first, last) = (day.containers[0], day.containers[1])
    _ = try look(at: day, first, logged: first.period.dropLast(3))
    let rows = try look(at: day, last, logged: last.period).recovered
    #expect(rows.reversed().map(\.outage?.failedRequests) == day.failures)
  }

  @Test(
    arguments: [
      "the stock table is not loaded",
      "Error -2 connecting to cache:6379. Name or service not known.",
      "cannot connect to 10.2.0.9:5432: Connection refused",
    ], [9, 13, 18, 27, 40])
  func aFaultThatAReportSawKeepsItsRowHoweverSoonItIsRolledBack(error: String, seconds: Int) throws
  {
    let day = SeededDay(rolledBack: error, after: seconds)
    let (bad, last) = (day.containers[1], day.containers[2])
    try #require(try look(at: day, bad, logged: bad.period).verdict == .faulty)
    let later = try look(at: day, last, logged: last.period)
    #expect(
      later.recovered.map(\.root) == ["api"], "\(rows(later.recovered + later.interruptions))")
    #expect(later.recovered.first?.outage?.line?.evidence.text.contains(error) == true)
  }

  /// With an odd seed, each log goes on unseen for some seconds after its last look.
  @Test(arguments: 0..<4) func deletedLogsChangeNoIncidentAndNoCount(seed: Int) throws {
    let day = SeededDay(seed: seed)
    let last = try #require(day.containers.last)
    for api in day.containers.dropLast() {
      _ = try look(at: day, api, logged: api.period.dropLast(seed % 2 * 18))
    }
    let remembered = try look(at: day, last, logged: last.period)
    let complete = try look(at: day, last, logged: 0..<day.end, remembers: false)

    #expect(remembered.verdict == .recovered)
    #expect(rows(remembered.recovered) == rows(complete.recovered))
    let outages = remembered.recovered.reversed().map(\.outage)
    #expect(outages.map(\.?.failedRequests) == day.failures)
    for (outage, fault) in zip(outages, day.faults) {
      #expect(outage?.line?.evidence.text.contains(fault.error) == true)
    }
    #expect(
      remembered.interruptions.compactMap(\.outage?.failedRequests).reduce(0, +) == day.interrupted)
  }
}
