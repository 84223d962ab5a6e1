import Findings
@testable import Rendering
@testable import ReportModel
import Testing

@Suite struct TroubleChartTests {
  private static let start: Int64 = 1_790_000_000

  /// Errors of `db` in the first minute, and warnings of `web` in the fourth.
  private static let troubles = [
    series("web", .warning, 200..<210), series("db", .error, 0..<30),
  ]

  private static func series(
    _ service: String, _ severity: Severity, _ seconds: Range<Int64>
  ) -> TriageReport.Troubles {
    var histogram = TroubleHistogram()
    for second in seconds {
      histogram.add(severity, at: Timestamp(nanoseconds: (start + second) * 1_000_000_000))
    }
    return TriageReport.Troubles(service: service, histogram: histogram)
  }

  private static var report: TriageReport {
    var report = TriageReport.splitCluster
    report.troubles = troubles
    return report
  }

  @Test(arguments: [8, 30, 400])
  func itKeepsToItsColumns(columns: Int) throws {
    let chart = try #require(TroubleChart(Self.troubles, columns: columns))
    #expect(chart.lanes.allSatisfy { $0.bars.count <= columns })
    #expect(Set(chart.lanes.map(\.bars.count)).count == 1)
    #expect(chart.lanes.map(\.service) == ["db", "web"])
    #expect(chart.lanes.map(\.counts) == ["30 errors", "10 warnings"])
  }

  @Test func aSingleBarIsNoChart() {
    #expect(TroubleChart([Self.series("db", .error, 0..<1)], columns: 60) == nil)
    #expect(TroubleChart([], columns: 60) == nil)
  }

  @Test func aTerminalShowsABarForEachService() {
    let text = TerminalRenderer(detail: .verbose).render(Self.report)
    #expect(text.contains("ERRORS OVER TIME"))
    #expect(text.contains("█"))
    #expect(text.contains("30 errors"))
    let lines: [Substring] = text.split(separator: "\n")
    #expect(lines.filter { $0.contains("█") }.allSatisfy { $0.count <= 80 })
    #expect(!TerminalRenderer(detail: .verbose).render(.splitCluster).contains("ERRORS OVER TIME"))
  }

  @Test func barsHaveTheColourOfTheWorstInThem() {
    let text = TerminalRenderer(usesColor: true, detail: .verbose).render(Self.report)
    let lines: [Substring] = text.split(separator: "\n")
    #expect(lines.contains { $0.contains("30 errors") && $0.contains("\u{1b}[1;31m") })
    #expect(lines.contains { $0.contains("10 warnings") && $0.contains("\u{1b}[1;33m") })
  }

  @Test func aPageDescribesWhatItDraws() {
    let html = HTMLRenderer().render(Self.report)
    #expect(html.contains("aria-label=\"db: 30 errors, most of them from "))
    #expect(html.contains("<rect class=\"warning\""))
    #expect(!HTMLRenderer().render(.splitCluster).contains("<rect class=\"warning\""))
  }

  @Test func aTicketHasTheSameBars() {
    #expect(
      MarkdownRenderer(isVerbose: true).render(Self.report).contains(
        "<summary>Errors over time</summary>"))
    #expect(!MarkdownRenderer(isVerbose: true).render(.splitCluster).contains("Errors over time"))
  }
}
