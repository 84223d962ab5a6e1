import Analysis
import Basics
@testable import Diagnosis
import Findings
@testable import Rendering
@testable import ReportModel
import Testing
import TestSupport

extension TriageReport {
  /// Two incidents: a wrong password that blocks a proxy, and a worker with an unknown error.
  static let twoIncidents: TriageReport = {
    let loginFailure = Evidence(
      source: "logs/api.log", line: 23,
      text: "2026-11-23 00:21:28,667 ERROR shop.storage.pool.ConnectionBroken: connection to "
        + "server at \"db\" (172.28.0.2), port 5432, attempt 5 of 5, pool primary, failed: FATAL: "
        + "password authentication failed for user \"orders\"")
    var cause = FoundCause(
      id: "postgres/auth-failed", confidence: .confirmed,
      title: "The password for PostgreSQL is wrong", explanation: "The server refuses the login.",
      subjects: [.service("api"), .service("db")],
      supporting: ["postgres/auth-failed", "compose/credentials-differ"], objects: ["orders"])
    cause.service = "api"
    cause.incident = "api"
    cause.error = DecisiveLine(service: "api", evidence: loginFailure).id
    var assessment = Assessment(
      judgement: Judgement(.faulty, cause.title + "."), causes: [cause],
      remedies: [
        Remedy(
          cause: cause.id, title: "Give api the password of db", danger: "Keep the volume.",
          steps: [
            .init("Copy the value of line 9 to line 23"),
            .init("Recreate api", command: "docker compose up -d api"),
          ])
      ], nextCheck: NextCheck(command: "docker ps", separates: [cause.id], why: "lists them"))
    assessment.services = [
      ServiceStatus(
        name: "api", state: .failing, reason: "keeps crashing: 3 restarts, exit status 1",
        since: Timestamp(rfc3339: "2026-11-23T00:21:28Z"), dependsOn: ["db"]),
      ServiceStatus(name: "db", state: .healthy, reason: "runs"),
      ServiceStatus(name: "proxy", state: .blocked, reason: "answers 502", dependsOn: ["api"]),
      ServiceStatus(name: "worker", state: .failing, reason: "exited with 3", dependsOn: ["db"]),
    ]
    assessment.incidents = [Incident(root: "api", affected: ["proxy"]), Incident(root: "worker")]
    let unknown = Evidence(source: "logs/worker.log", line: 2, text: "E4012 ledger is behind")
    var report = TriageReport(
      toolVersion: "1.0.0", patternsDigest: "sha256:1f2e3d4c", assessment: assessment,
      findings: [
        Finding(
          id: "postgres/auth-failed", kind: .log, severity: .error, title: "A password is wrong",
          subject: .service("api"), count: 37, samples: [loginFailure]),
        Finding(
          id: "compose/credentials-differ", kind: .compose, severity: .error,
          title: "DB_PASSWORD differs from line 9", subject: .service("api"),
          samples: [
            Evidence(source: "compose.yaml", line: 23, text: "DB_PASSWORD: <password-2>"),
            Evidence(source: "compose.yaml", line: 9, text: "POSTGRES_PASSWORD: <password-1>"),
          ]),
      ],
      unexplained: [
        Unexplained(template: "E4012 ledger is behind", count: 1, severity: .error, sample: unknown)
      ], isRedacted: true)
    report.decisive = [
      DecisiveLine(service: "api", evidence: loginFailure),
      DecisiveLine(service: "worker", evidence: unknown),
    ]
    return report
  }()
}

/// The short terminal report.
struct TerminalAnswerTests {
  private static func text(_ change: (inout TriageReport) -> Void = { _ in }) -> String {
    var report = TriageReport.twoIncidents
    change(&report)
    return TerminalRenderer().renderAnswer(report)
  }

  @Test(arguments: TerminalRenderer.Detail.allCases)
  func twoIncidentsAreAsRecorded(detail: TerminalRenderer.Detail) throws {
    try expectGolden(
      TerminalRenderer(detail: detail).renderAnswer(.twoIncidents),
      at: "Tests/Unit/Report/ReportTests/Goldens/two-incidents.\(detail.rawValue).txt")
  }

  @Test(arguments: [
    (Confidence.confirmed, "FAULTY  api: the password"),
    (.likely, "FAULTY  api: probably the password"), (.possible, "FAULTY  api keeps crashing"),
  ])
  func theFirstLineShowsTheConfidence(confidence: Confidence, start: String) {
    #expect(Self.text { $0.assessment.causes[0].confidence = confidence }.hasPrefix(start))
  }

  @Test func aCauseWithoutAnIncidentStillNamesItsService() {
    let text = Self.text { report in
      report.assessment.incidents = []
      report.assessment.causes[0].service = nil
    }
    #expect(text.hasPrefix("FAULTY  api: the password"))
  }

  @Test func theMarkStandsUnderTheValue() throws {
    let lines = Self.text().split(separator: "\n")
    let index = try #require(lines.firstIndex { $0.contains("DB_PASSWORD: <") })
    #expect(lines[index].prefix { $0 != "<" }.count == lines[index + 1].prefix { $0 != "^" }.count)
    #expect(lines[index + 1].count { $0 == "^" } == "<password-2>".count)
  }

  @Test(arguments: [(Confidence.confirmed, false), (.likely, true)])
  func aCheckIsOfferedOnlyWhileTheCauseIsOpen(confidence: Confidence, isOffered: Bool) {
    let text = Self.text { report in
      report.assessment.causes[0].confidence = confidence
      report.assessment.nextCheck?.separates.append("postgres/other")
    }
    #expect(text.contains("docker ps") == isOffered)
  }

  @Test func aCheckIsNotShownBelowAnotherFault() {
    var report = TriageReport.twoIncidents
    report.assessment.incidents.reverse()
    report.assessment.remedies = []
    #expect(
      report.answered().answer.faults.map { fault in fault.check?.command } == [nil, "docker ps"])
  }

  @Test(arguments: [("cp -a data backup", true), ("for f in *; do cp $f b; done", false)])
  func noCommandIsShownIfAnEarlierOneIsLeftOut(backup: String, isShown: Bool) {
    let text = Self.text { $0.assessment.remedies[0].steps[0].command = backup }
    #expect(text.contains("docker compose up -d api") == isShown)
    #expect(text.contains("--verbose") == !isShown)
  }

  @Test(arguments: [(2, true), (9, false)])
  func theDangerIsWholeWhereStepsAreListed(steps: Int, isWhole: Bool) {
    let text = Self.text { report in
      report.assessment.remedies[0].caution =
        String(repeating: "Keep the volume. ", count: 20) + "Finally."
      report.assessment.remedies[0].steps = (0..<steps).map { .init("Step \($0)") }
    }
    #expect(text.contains("danger: Keep the volume."))
    #expect(text.contains("Finally.") == isWhole && text.contains("Step 0") == isWhole)
  }

  @Test(arguments: [("dbb", true), ("", false)])
  func aReplacedValueIsMarkedAndAnAddedLineIsADiff(old: String, isMarked: Bool) {
    let text = Self.text { report in
      report.assessment.remedies[0].edits = [
        .init(file: ".env", line: 4, text: "HOST=dbb", old: old, new: "db", note: "no such service")
      ]
      report.assessment.remedies[0].patch = UnifiedDiff(
        ".env", from: "\n\n\n", to: "\n\n\nHOST=db\n")
    }
    #expect(text.contains("|      ^^^ no such service; change this to db\n") == isMarked)
    #expect(text.contains("  .env:4\n  +HOST=db\n") == !isMarked)
  }

  @Test(arguments: [true, false], [true, false])
  func applyIsOfferedForAnAutomaticFixOfARunningStack(isAutomatic: Bool, isRunning: Bool) {
    var report = TriageReport.twoIncidents
    report.assessment.remedies[0].isApplicable = isAutomatic
    var renderer = TerminalRenderer()
    (renderer.fixCommand, renderer.canApply) = ("logtriage fix shop", isRunning)
    let text = renderer.renderAnswer(report)
    #expect(text.contains("logtriage fix shop --apply") == (isAutomatic && isRunning))
    #expect(text.contains("danger: Keep the volume."))
  }

  @Test func aNoteFollowsTheEvidenceAndTheFix() {
    let lines = Self.text { $0.notes = ["db.log is damaged"] }.split(separator: "\n")
    #expect(lines.last == "note: db.log is damaged")
  }

  @Test func theRestOfTheSummaryIsANote() {
    let text = Self.text { $0.assessment.caveats = ["The API of db refused access."] }
    #expect(text.contains("\nnote: The API of db refused access.\n"))
    #expect(!Self.text().contains("note: "))
  }

  @Test func aHealthyStackTakesAtMostThreeLines() {
    var report = TriageReport.healthy
    report.assessment.services = (1...5).map {
      ServiceStatus(name: "s\($0)", state: .healthy, reason: "runs", notes: ["cannot resolve x"])
    }
    let lines = TerminalRenderer().renderAnswer(report).split(separator: "\n")
    #expect(
      lines.dropFirst() == [
        "note: s1 cannot resolve x", "note: s2 cannot resolve x (and 3 more with --verbose)",
      ])
  }

  @Test(arguments: [true, false])
  func aLocationIsALinkOnlyWithColour(usesColor: Bool) {
    var renderer = TerminalRenderer(usesColor: usesColor)
    renderer.writesLinks = true
    renderer.links = ["logs/api.log": "file:///srv/logs/api.log"]
    #expect(renderer.renderAnswer(.twoIncidents).contains("\u{1b}]8;;file:///srv/") == usesColor)
  }

  @Test(arguments: [40, 60, 100])
  func aLongLineIsCutToTheWordsThatDecide(width: Int) {
    let line = TriageReport.twoIncidents.decisive[0].evidence.text
    let cut = DecidingWords.of(line, keywords: ["password", "authentication"], width: width)
    #expect(cut.contains("password authentication") && DisplayWidth.of(cut) <= width)
  }

  @Test func theErrorOfAClientIsCutToTheAnswerOfItsServer() {
    let line =
      "StatusError: Object was not added! Unexpected status code: 422, with response body: "
      + "{'error': [{'message': 'shard count is 2'}]}."
    #expect(DecidingWords.of(line, keywords: [], width: 70) == "…shard count is 2")
  }

  @Test func aWrappedErrorKeepsItsEnd() {
    let line =
      "ERROR index failed: health check of the search service: rpc error: code = 14: "
      + "dial tcp 10.0.0.2:50051: connect: connection refused"
    #expect(DecidingWords.of(line, keywords: [], width: 70).hasSuffix("connection refused"))
  }

  @Test(arguments: [true, false])
  func onlyTheStartOfAContainerJoinsTheSentenceOfAChange(isStart: Bool) {
    let text = Self.text { report in
      if isStart { report.assessment.remedies[0].steps[1].kind = .automatic }
    }
    #expect(text.contains("fix: Copy the value of line 9 to line 23; then recreate api") == isStart)
    #expect(text.contains("2. Recreate api") == !isStart)
  }

  @Test(arguments: [("cause-proven", false), ("crash-loop", true)])
  func aStateThatOnlyTheCauseGivesIsNotRepeated(rule: String, isShown: Bool) {
    let text = Self.text { $0.assessment.services[0].rule = rule }
    #expect(text.contains("api keeps crashing") == isShown)
  }

  @Test(arguments: [("api", true), ("proxy", false)])
  func theServiceToChangeDoesNotFailBecauseOfAnother(service: String, isShown: Bool) {
    let text = Self.text { $0.assessment.causes[0].service = service }
    #expect(text.contains("proxy fails because of api") == isShown)
  }

  @Test(arguments: [
    ("2026-01-01 10:00:00.000 UTC [7] FATAL:  no", "[7] FATAL: no"),
    ("404 is what it got", "404 is what it got"), ("10:00:00", "10:00:00"),
  ])
  func aShortLineLosesOnlyItsTime(line: String, quoted: String) {
    #expect(DecidingWords.of(line, keywords: [], width: 80) == quoted)
  }
}
