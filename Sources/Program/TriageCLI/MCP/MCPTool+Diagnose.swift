import Analysis
import Basics
import Diagnosis
import Docker
import Findings
import Intake
import Redaction
import Rendering
import ReportModel

extension MCPTool {
  static let diagnose = MCPTool("diagnose") { call in
    try ToolTarget(call["target"], call).read(awaitsStart: true) { reading in
      var answer = ToolAnswer(sections: [report(reading)], budget: 2800)
      answer.sections.append(changes(in: reading.report, missingFrom: answer.text))
      if let cause = reading.report.assessment.causes.first, cause.confidence != .confirmed {
        answer.sections[0].title = "Not confirmed; compare it with the evidence"
        answer.sections.insert(symptoms(in: reading.report), at: 0)
      }
      answer.sections.append(
        .init(title: "Limits of this answer", items: reading.warnings, more: "logtriage prints all")
      )
      if needsBriefing(reading.report) {
        answer.sections += briefing(&reading, tokens: answer.freeTokens)
      }
      answer.notes = ["More: log_lines, stack and file; explain takes an ID in brackets."]
      if !reading.report.assessment.remedies.isEmpty {
        answer.notes.append("Call plan_fix before any repair: it has all steps and dangers.")
      }
      answer.addRepairStatus(of: &reading)
      return answer
    }
  }

  static let explain = MCPTool("explain") { call in
    let patterns = call.options.all("--patterns").flatMap { ["--patterns", $0] }
    let words = try CommandWords(patterns + ["--", call["id"] ?? ""], of: ExplainCommand.syntax)
    let outcome = try ExplainCommand.run(words, call.commandContext)
    var redactor = Redactor(isNumbered: false)
    let text = outcome.status == 0 ? outcome.output : redactor.redact(outcome.errors)
    return ToolAnswer(
      sections: [.init(text: text, more: "the command logtriage explain prints all")],
      isData: false, isError: outcome.status != 0)
  }

  private static func report(_ reading: ToolTarget.Reading) -> ToolAnswer.Section {
    var renderer = TerminalRenderer(columns: 100)
    renderer.fixCommand = "plan_fix"
    // A fault is shown whole or not at all, so that no fix comes without its danger.
    let word = reading.report.assessment.verdict.rawValue.uppercased()
    var faults: [String] = []
    for line in ToolAnswer.lines(of: renderer.render(reading.report)) where !line.isEmpty {
      if line.hasPrefix(word) || faults.isEmpty {
        faults.append(line)
      } else {
        faults[faults.count - 1] += "\n" + line
      }
    }
    return ToolAnswer.Section(
      items: faults, more: "call diagnose with one container as target", hasPriority: true)
  }

  /// The changed lines that the short report has cut or left out.
  private static func changes(in report: TriageReport, missingFrom shown: String)
    -> ToolAnswer.Section
  {
    func isMissing(_ text: String) -> Bool {
      text.contains { !$0.isWhitespace } && !shown.contains(text.trimming(while: \.isWhitespace))
    }
    let changes = report.changes.filter { $0.lines.map(\.text).contains(where: isMissing) }.map {
      "changed: \($0.sentence)"
        + $0.lines.map { "\n  \($0.number) \($0.isAdded ? "+" : "-") \($0.text)" }.joined()
    }
    return .init(
      title: "More lines of the project's files", items: changes,
      more: "call file")
  }

  /// The verdict with what was observed, and no cause.
  private static func symptoms(in report: TriageReport) -> ToolAnswer.Section {
    let troubled = report.assessment.incidents.flatMap { [$0.root] + $0.affected }
    let states = report.assessment.services.filter { troubled.contains($0.name) }.map {
      "\($0.name) " + ($0.faultTitle == nil ? $0.reason : "is \($0.state.rawValue)")
    }
    let headline =
      report.assessment.verdict.rawValue.uppercased() + "  " + states.joined(separator: "; ")
    return .init(
      items: [headline] + report.decisive.map { "\($0.service) | \($0.evidence.text)" },
      more: "call log_lines")
  }

  /// Whether an error is listed that has no confirmed cause with a ready repair.
  private static func needsBriefing(_ report: TriageReport) -> Bool {
    let assessment = report.assessment
    guard !assessment.incidents.isEmpty else { return report.hasErrors }
    let repairable = assessment.remedies.filter { $0.isApplicable || !$0.edits.isEmpty }
    let explained = assessment.causes.filter { cause in
      cause.confidence == .confirmed && repairable.contains { $0.cause == cause.id }
    }
    return assessment.incidents.map(\.root).contains { root in
      !explained.contains { $0.incident ?? root == root }
    }
  }

  /// The best excerpts that fit into some tokens.
  private static func briefing(_ reading: inout ToolTarget.Reading, tokens: Int) -> [ToolAnswer
    .Section]
  {
    let briefing = reading.bundle.modelBriefing(budget: max(0, 2 * tokens)).redacted(
      by: &reading.redactor)
    // A token has two to three bytes.
    let attempts = stride(from: 3 * tokens, to: 0, by: -400).lazy.map { bytes in
      briefing.fitted(to: bytes).map { excerpt in
        ToolAnswer.Section(
          title: excerpt.quotesFile ? "\(excerpt.title) (\(excerpt.reason))" : excerpt.title,
          items: excerpt.numberedLines, more: "logtriage --format prompt prints more")
      }
    }
    let fitting = attempts.first { sections in
      sections.flatMap { section in [section.title] + section.items }.map(ToolAnswer.tokens).reduce(
        0, +) <= tokens
    }
    return (fitting ?? []) + [ToolAnswer.Section(items: briefing.notes, more: "")]
  }

  /// What the container runs with, or else what the compose file sets.
  static func settings(of service: String, _ reading: inout ToolTarget.Reading, more: String)
    -> ToolAnswer.Section
  {
    let outcome = reading.bundle.outcome
    let written = (outcome.composeSettings ?? []).filter { $0.service == service }
    let paths = Set(written.map(\.path))
    let running = (outcome.runningSettings ?? []).filter { $0.service == service }
    let items = (written.isEmpty ? running : written).filter { !$0.value.isEmpty }.map { setting in
      let name = setting.path.split(separator: ".").last ?? ""
      // The setting's own name lets the redactor recognise a secret.
      let text = reading.redactor.redact("\(name): \(setting.value)")
      let origin = paths.isEmpty ? "" : "  # \(reading.redactor.redact(setting.origin))"
      return setting.path.dropLast(name.count) + text + origin
    }
    return ToolAnswer.Section(
      title: "Settings of \(service)", items: items, more: more)
  }
}
