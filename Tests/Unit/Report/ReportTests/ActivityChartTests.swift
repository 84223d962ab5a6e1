import Diagnosis
@testable import Findings
@testable import Rendering
@testable import ReportModel
import Testing

struct ActivityChartTests {
  private static func time(_ second: Int64) -> Timestamp {
    Timestamp(nanoseconds: (1_790_000_000 + second) * 1_000_000_000)
  }

  /// Four minutes of requests, of which those in `failing` get 500.
  private static func row(_ service: String, failing: Range<Int64> = 0..<0) -> ActivityTable.Row {
    var intervals = IntervalCounts()
    for second in 0..<Int64(240) {
      intervals.add(at: time(second), status: failing.contains(second) ? 500 : 200)
    }
    var row = ActivityTable.Row(service, intervals: intervals)
    row.isNotable = !failing.isEmpty
    return row
  }

  private static func report(_ rows: [ActivityTable.Row]) -> TriageReport {
    var report = TriageReport.splitCluster
    report.activity = ActivityTable(rows: rows, since: time(0))
    return report
  }

  private static let rows = [row("db"), row("web", failing: 30..<60)]

  @Test(arguments: [8, 30, 400])
  func allLanesShareOneAxisAndLoseNothing(width: Int) throws {
    let chart = try #require(ActivityChart(Self.rows, width: width))
    #expect(chart.count <= width && chart.lanes.allSatisfy { $0.columns.count == chart.count })
    #expect(chart.lanes.map { $0.columns.reduce(0) { $0 + $1.failed } } == [0, 30])
  }

  @Test(arguments: [("web", true), ("other", false)])
  func aSlowRouteIsChartedBelowItsService(service: String, isCharted: Bool) throws {
    let ends = [30, 60].map { Occurrence(record: 0, line: 0, time: Self.time($0)) }
    var burst = Burst(first: ends[0], last: ends[1], count: 1)
    burst.spent = TimeSpent(seconds: 4)
    var outage = Outage(front: "web", failures: burst)
    outage.slowWork = [.init(service: service, route: "GET /<b>", bursts: [burst], usual: 0.1)]
    var incident = Incident(root: "web", affected: [], since: nil)
    incident.outage = outage
    let event = Story.Event(kind: .past, incident: incident, headline: "")
    let chart = try #require(ActivityChart(Self.rows, width: 60))
    let html = HTMLActivity(chart: chart, events: [event], folded: nil).html
    #expect(html.contains("GET /&lt;b&gt; took 4.0s") == isCharted)
    #expect(html.contains("class=\"warning\"") == isCharted)
  }

  @Test func logsWithoutTimesHaveNoChart() {
    #expect(ActivityChart([ActivityTable.Row("db", intervals: IntervalCounts())], width: 60) == nil)
  }

  @Test func onlyTheFailingServiceHasBars() {
    let lines = TerminalRenderer(detail: .verbose).renderAnswer(Self.report(Self.rows)).split(
      separator: "\n")
    let barred = lines.filter { $0.contains("█") }
    #expect(barred.count == 1 && barred.allSatisfy { $0.contains("web") && $0.count <= 80 })
  }

  @Test func aTicketHasTheChartAsText() {
    #expect(MarkdownRenderer().renderAnswer(Self.report(Self.rows)).contains("█"))
    #expect(!MarkdownRenderer().renderAnswer(Self.report([Self.row("db")])).contains("█"))
  }

  @Test(arguments: [(4.0, true), (0.03, false)])
  func slowWorkIsMarkedWithoutAnyFailure(seconds: Double, isMarked: Bool) throws {
    var intervals = IntervalCounts()
    for second in 0..<Int64(240) {
      intervals.add(at: Self.time(second), status: 200, seconds: second > 180 ? seconds : 0.02)
    }
    let report = Self.report([ActivityTable.Row("web", intervals: intervals)])
    #expect(MarkdownRenderer().renderAnswer(report).contains("·~~") == isMarked)
  }

  @Test(arguments: [(true, "240 requests, 9 failed"), (false, "lately")])
  func theNumbersBesideAChartCoverItsPeriod(hasChart: Bool, shown: String) {
    var row = Self.row("web", failing: 0..<9)
    row.summary = "lately"
    let figure = ActivityFigure(table: ActivityTable(rows: [row]), events: [], isWhole: hasChart)
    #expect(figure.lines(width: 80)[1].plain.hasSuffix(shown))
  }

  @Test(arguments: [200, nil]) func anErrorIsARedBarOnlyInALogWithoutWork(status: Int?) throws {
    var intervals = IntervalCounts()
    for second in 0..<Int64(60) {
      intervals.add(at: Self.time(second), status: status, trouble: .error)
    }
    let chart = try #require(
      ActivityChart([ActivityTable.Row("web", intervals: intervals)], width: 60))
    #expect((chart.highest > 0) == (status == nil))
  }

  @Test func aPageDescribesWhatItDraws() {
    let html = HTMLRenderer().renderAnswer(Self.report(Self.rows))
    #expect(html.contains("aria-label=\"web: 30 failed requests and 0 errors in all\""))
  }

  @Test(arguments: [(3, false), (12, true)])
  func quietServicesAreFoldedWhereThereAreMany(count: Int, isFolded: Bool) {
    let rows = (0..<count).map { Self.row("quiet\($0)") } + [Self.row("web", failing: 0..<9)]
    let figure = ActivityFigure(table: ActivityTable(rows: rows), events: [])
    let text = figure.lines(width: 100).map(\.plain).joined(separator: "\n")
    #expect(text.contains("web") && text.contains("services without recent errors") == isFolded)
  }
}
