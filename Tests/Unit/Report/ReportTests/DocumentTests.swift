import Analysis
@testable import Diagnosis
import Findings
@testable import Rendering
@testable import ReportModel
import Testing

/// One tree, printed by the three writers.
struct DocumentTests {
  enum Form: CaseIterable {
    case terminal, markdown, html

    func text(of document: Document) -> String {
      switch self {
      case .terminal: document.text(columns: 200)
      case .markdown: document.markdown(budget: .max)
      case .html: document.html
      }
    }
  }

  private static func document(_ sections: [Section]) -> Document {
    Document(answers: [Section("FAULTY", subject: "api fails", [])], sections: sections)
  }

  /// Each kind of block with a text in it.
  private static func blocks(holding text: String) -> [Block] {
    let item = Item(label: (text, .bad), "\(text) \(code: text)", at: [Inline(id: text)])
    let kinds: [Block.ListKind] = [.bullets, .steps, .cards, .entries, .places]
    let others: [Block] = [
      .paragraph(Inline(text)), .notice(label: "Note", .caution, text), .grid([text], [[text]]),
      .command(text), .diff("+" + text), .quote(text, of: Evidence(source: "a", text: text)),
      .details(summary: text, [.bullets([text])]),
    ]
    return others + kinds.map { .list($0, [item]) }
  }

  @Test(arguments: Form.allCases)
  func everyKindOfBlockIsWritten(form: Form) {
    for block in Self.blocks(holding: "needle") {
      let text = form.text(of: Self.document([Section("Title", [block])]))
      #expect(text.contains("needle"), "\(block)")
    }
  }

  @Test(arguments: Form.allCases)
  func aSectionWithoutContentIsLeftOut(form: Form) {
    let empty: [Block] = [.paragraph(""), .bullets([]), .grid(["a"], [])]
    #expect(!form.text(of: Self.document([Section("Ghost", empty)])).lowercased().contains("ghost"))
  }

  @Test func noBlockLetsMarkupOfTheInputThrough() {
    let blocks = Self.blocks(holding: "<img src=x> @bob ``` [a](http://b) \u{1b}[2J")
    let nested = Block.list(.bullets, [Item("outer", blocks)])
    let document = Self.document([Section("Title", blocks + [nested])])
    #expect(MarkdownRendererTests.problems(Form.markdown.text(of: document)) == [])
    #expect(!Form.html.text(of: document).contains("<img"))
    #expect(Form.allCases.allSatisfy { !$0.text(of: document).contains("\u{1b}") })
  }

  @Test func theLastSectionIsShortenedFirst() {
    let lines = (1...100).map { "line \($0)" }
    let sections = ["a", "b"].map { name in Section(name, [.bullets(lines.map { name + $0 })]) }
    let text = Self.document(sections).markdown(budget: 1_500)
    #expect(text.contains("aline 100") && text.contains("bline 6\n") && text.contains("94 more"))
  }

  @Test(arguments: [600, 900, 1_200, 1_500, 4_000])
  func stepsAreShownAllOrNotAtAllAndNeverWithoutTheirDanger(budget: Int) {
    let steps = (1...30).map { Item("step \(String($0))", [.command("run \($0)")]) }
    let fix = Section(
      "Fix", rank: .essential, [.notice(label: "Danger", .bad, "keep it"), .list(.steps, steps)])
    let text = Self.document([fix]).markdown(budget: budget)
    #expect(text.utf8.count <= budget && text.contains("keep it"))
    #expect([0, 30].contains(text.ranges(of: "run ").count))
  }

  @Test(arguments: Form.allCases)
  func everyFormOfAReportHasItsCauseItsFixAndItsInputs(form: Form) {
    var report = TriageReport.splitCluster
    report.assessment.causes[0].absent = ["weaviate/never-logged"]
    report.assessment.risks[0].command = "docker compose up -d node9"
    let text = form.text(of: ReportPage(report.answered()).document)
    for part in [
      "weaviate/never-logged", "up -d node9", "Nothing is lost yet", "silently lost", "NUL bytes",
      "http://localhost:8081", "no docker events were saved", "gossip works",
    ] {
      #expect(text.contains(part), "\(part)")
    }
  }

  @Test(arguments: [true, false])
  func onlyANamedMessageIsCalledMisleading(isNamed: Bool) {
    var report = TriageReport.splitCluster
    let message = "entering leader state"
    report.assessment.ruledOut = [
      RuledOutCause(
        id: "a/b", title: "b", because: "\"\(message)\" is routine.",
        evidence: ["weaviate/entering-leader-state"], misleadingMessage: isNamed ? message : nil)
    ]
    #expect(
      report.answered().answer.faults[0].facts.contains { $0.hasPrefix("Not the cause") } == isNamed
    )
  }
}
