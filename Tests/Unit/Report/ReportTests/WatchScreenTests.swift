import ReportModel
@testable import Diagnosis
import Findings
@testable import Redaction
@testable import Rendering
import Testing

/// The screen of a watch, as lines.
struct WatchScreenTests {
  private static func snapshot(_ count: Int = 4) -> WatchSnapshot {
    var snapshot = WatchSnapshot()
    snapshot.title = "shop: \(count) of \(count) services"
    snapshot.clock = "10:27:03 UTC"
    snapshot.services = (0..<count).map { number in
      WatchSnapshot.Service(
        name: "service-\(number)",
        state: number == 1 ? .failing : .healthy, restarts: number == 1 ? 7 : 0,
        errors: number == 1 ? [0, 2, 8] : [0, 0, 0], cpu: "0.1%", memory: "1MiB / 64MiB")
    }
    var redactor: Redactor?
    let assessment = Assessment(
      judgement: Judgement(.faulty, String(repeating: "A password is wrong. ", count: 20)))
    snapshot.diagnosis = WatchDiagnosis(
      assessment, failureSummaries: ["service-1 ends with 3, 7 times"], isTakenDown: false,
      time: nil,
      since: Timestamp(rfc3339: "2026-01-02T10:12:03Z"), &redactor)
    snapshot.findings = (0..<40).map { number in
      WatchFinding(
        Finding(
          id: "a/\(number)", kind: .log, severity: .error, title: "Fault \(number)",
          subject: .service("service-\(number % count)"),
          samples: [
            Evidence(source: "logs/a.log", line: 1, text: "line \(number) of them\u{1b}[2J")
          ]),
        &redactor)
    }
    snapshot.lines = (0..<90).map { "2026-01-02T10:12:03Z line \($0) of them\u{1b}[2J" }
    return snapshot
  }

  @Test(arguments: [(80, 24), (160, 50), (40, 12), (20, 5), (300, 100), (1, 1)])
  func aFrameFitsTheWindow(columns: Int, rows: Int) {
    for isOpen in [false, true] {
      var screen = WatchScreen(usesColor: false)
      if isOpen { _ = screen.press(.open, Self.snapshot()) }
      let lines = screen.frame(Self.snapshot(), columns: columns, rows: rows)
      #expect(lines.count == rows)
      let wide = lines.filter { DisplayWidth.of($0) > max(20, columns) }
      #expect(wide.isEmpty)
      #expect(!lines.contains { $0.contains("\u{1b}") })
    }
  }

  @Test func itShowsServicesDiagnosisAndFindings() {
    var screen = WatchScreen(usesColor: false)
    let text = screen.frame(Self.snapshot(), columns: 100, rows: 30).joined(separator: "\n")
    for part in ["failing", "FAULTY since 10:12:03", "7 times", "Fault 0", "▂█ 8", "0.1%"] {
      #expect(text.contains(part), "\(part)\n\(text)")
    }
  }

  @Test func aPickedServiceStaysInSight() {
    var screen = WatchScreen(usesColor: false)
    let snapshot = Self.snapshot(60)
    for _ in 0..<41 { _ = screen.press(.down, snapshot) }
    #expect(screen.selected == "service-40")
    #expect(screen.frame(snapshot, columns: 80, rows: 24).contains { $0.hasPrefix("> service-40") })
  }

  @Test func aServiceShowsTheLinesAroundItsFinding() {
    var screen = WatchScreen(usesColor: false)
    let snapshot = Self.snapshot()
    _ = screen.press(.open, snapshot)
    _ = screen.press(.next, snapshot)
    let lines = screen.frame(snapshot, columns: 80, rows: 24)
    #expect(lines.contains { $0.hasPrefix("> ") && $0.contains("line 4 of them") })
    #expect(lines.contains { $0.contains("line 5 of them") })
    _ = screen.press(.back, snapshot)
    #expect(!screen.isOpen)
  }

  @Test func aQuestionMarkListsTheKeysUntilTheNextKey() {
    var screen = WatchScreen(usesColor: false)
    for (key, isListed) in [(WatchKey.all(in: "?".utf8)[0], true), (.down, false)] {
      _ = screen.press(key, Self.snapshot())
      let lines = screen.frame(Self.snapshot(), columns: 80, rows: 24)
      #expect(lines.contains { $0.hasSuffix("scroll by a page") } == isListed)
    }
  }

  @Test func aNoticeLeavesTheKeysInSight() {
    var screen = WatchScreen(usesColor: false)
    var snapshot = Self.snapshot()
    snapshot.notice = "api was restarted"
    let lines = screen.frame(snapshot, columns: 80, rows: 24)
    #expect(lines[22] == snapshot.notice && lines[23].hasSuffix("q quit"))
  }

  @Test func scrollingEndsAtBothEnds() {
    var screen = WatchScreen(usesColor: false)
    let snapshot = Self.snapshot()
    for key in [WatchKey.end, .pageDown, .pageDown] { _ = screen.press(key, snapshot) }
    #expect(screen.frame(snapshot, columns: 80, rows: 24).contains { $0.contains("Fault 39") })
    for _ in 0..<50 { _ = screen.press(.pageUp, snapshot) }
    #expect(screen.frame(snapshot, columns: 80, rows: 24).contains { $0.contains("Fault 0") })
  }

  @Test(
    arguments: [
      ("\u{1b}[A", [.up]), ("\u{1b}OB", [.down]), ("\u{1b}", [.back]), ("q", [.quit]),
      ("\u{1b}[5~\u{1b}[6~r", [.pageUp, .pageDown, .report]), ("\r", [.open]),
      ("\u{1b}[200~x", []), ("xyz", []), ("\u{1b}[", []), ("", []),
    ] as [(String, [WatchKey])])
  func keysAreRead(text: String, keys: [WatchKey]) {
    #expect(WatchKey.all(in: text.utf8) == keys)
  }
}
