import Analysis
@testable import Diagnosis
import Findings
@testable import Redaction
@testable import Rendering
@testable import ReportModel
import Foundation
import Testing

struct RedactedReportTests {
  /// Every form of a report, in which no secret may stand.
  static let forms: [(name: String, render: @Sendable (TriageReport) -> String)] = [
    ("terminal", { TerminalRenderer(columns: 200, detail: .verbose).render($0) }),
    ("json", { JSONRenderer().render($0) }),
    ("markdown", { MarkdownRenderer(budget: 1_000_000, isVerbose: true).render($0) }),
    ("html", { HTMLRenderer().render($0) }),
    ("sarif", { SARIFRenderer().render($0) }),
    ("junit", { JUnitRenderer().render($0) }),
    ("annotations", { AnnotationRenderer().render($0) }),
  ]

  /// A report with a text in every place that can hold one.
  private static func report(holding text: String) -> TriageReport {
    let sample = Evidence(source: "logs/a.log", line: 1, text: text)
    var past = Incident(root: "api")
    (past.cause.id, past.cause.text) = ("app/e", text)
    return TriageReport(
      toolVersion: "1", patternsDigest: "x",
      assessment: Assessment(
        judgement: Judgement(.faulty, text),
        causes: [
          FoundCause(
            id: "app/x", confidence: .likely, title: text, explanation: text,
            subjects: [.service("api")], supporting: ["app/f"], absent: ["app/f"],
            missing: [text],
            rivals: [FoundCause.Rival(id: "app/y", separatedBy: text)])
        ],
        ruledOut: [RuledOutCause(id: "app/z", title: text, because: text)],
        risks: [Risk(id: "app/r", explanation: text)],
        recovered: [past],
        remedies: [
          Remedy(
            cause: "app/x", title: text, danger: text,
            steps: [Remedy.Step(text, why: text, command: text, verify: text)])
        ],
        nextCheck: NextCheck(command: text, separates: [], why: text),
        effects: [Effect(text: text, table: Effect.Table(columns: [text], rows: [[text]]))],
        timeline: [
          TimelineEntry(
            first: Timestamp(nanoseconds: 0), last: Timestamp(nanoseconds: 0), finding: "app/f",
            title: text, subject: .service("api"), severity: .error, count: 1, role: .cause)
        ], onset: Onset(firstError: "app/f", role: .cause, text: text)),
      findings: [
        Finding(
          id: "app/f", kind: .log, severity: .error, title: text, proves: text,
          subject: .service("api"), samples: [sample], values: ["line": [text]])
      ],
      unexplained: [
        TriageReport.Unexplained(template: text, count: 1, severity: .error, sample: sample)
      ],
      coverage: [Coverage("x", .notObservable(why: text))],
      inputs: [
        InputSummary(path: "a.log", format: "plain", bytes: 1, used: false, note: text)
      ]
    ).listing(text, of: "api")
  }

  /// A home folder stays, because a command of this report needs it.
  @Test(arguments: RedactorTests.planted.indices.filter { RedactorTests.planted[$0].kind != .user })
  func noPlantedSecretIsInAnyForm(index: Int) {
    let (text, secret, _) = RedactorTests.planted[index]
    let original = Self.report(holding: text)
    var redactor = Redactor(keeping: original.meaningfulNames)
    let redacted = original.redacted(by: &redactor)
    #expect(redacted.isRedacted)
    #expect(redacted.redacted.values.reduce(0, +) >= 1)
    // Secrets of two or three letters stand in ordinary words; they are tested by the redactor.
    guard secret.utf8.count > 3 else { return }
    for form in Self.forms where form.render(redacted).contains(secret) {
      Issue.record("\(form.name) shows \(secret)")
    }
  }

  @Test func aSecretThatASettingNamesIsHiddenInEarlierText() {
    var report = Self.report(holding: "start with Tr0ub4dor&3 failed")
    report.inputs[0].note = "DB_PASSWORD=Tr0ub4dor&3"
    var redactor = Redactor()
    let redacted = report.redacted(by: &redactor)
    #expect(redacted.assessment.summary == "start with <password-1> failed")
    #expect(redacted.redacted == ["password": 1])
  }

  @Test(arguments: [
    ("mysql -pWalnut49c shop", false), ("ls /srv/app.db", true), ("ls /home/maria/app.db", true),
  ])
  func aCommandIsWholeOrLeftOut(command: String, isKept: Bool) {
    var redactor = Redactor()
    let assessment = Self.report(holding: command).redacted(by: &redactor).assessment
    #expect(assessment.remedies[0].steps[0].command == (isKept ? command : nil))
    #expect((assessment.nextCheck != nil) == isKept)
  }

  @Test func anEditShowsNoPartOfAPassword() {
    var report = Self.report(holding: "x")
    report.assessment.remedies[0].edits = [
      Remedy.Edit(
        file: "compose.yaml", line: 3, text: "DB_PASSWORD: Tr0ub&first",
        replacement: "DB_PASSWORD: Tr0ub&second", note: "differs")
    ]
    var redactor = Redactor()
    let edit = report.redacted(by: &redactor).assessment.remedies[0].edits[0]
    #expect([edit.old, edit.new] == ["<password-1>", "<password-2>"])
  }

  @Test func aCapturedValueIsJudgedByItsName() {
    var report = Self.report(holding: "x")
    report.findings[0].values = ["password": ["abc"], "user": ["app"]]
    var redactor = Redactor()
    let values = report.redacted(by: &redactor).findings[0].values
    #expect(values == ["password": ["<password-1>"], "user": ["app"]])
  }
}
