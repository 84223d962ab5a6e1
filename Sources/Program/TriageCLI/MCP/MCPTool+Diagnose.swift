import Analysis
import Basics
import Diagnosis
import Docker
import Findings
import Intake
import Redaction
import Rendering
import ReportModel
import Viewing

extension MCPTool {
  static let diagnose = MCPTool("diagnose") { call in
    try ToolTarget(call["target"], call).read { reading in
      var answer = ToolAnswer(sections: [report(reading)], budget: 2800)
      answer.sections.append(fileLines(in: reading.report, missingFrom: answer.text))
      if let service = unexplainedService(in: reading.report.assessment) {
        answer.sections += [endOfRun(of: service, &reading)] + setUp(of: service, &reading)
      }
      if let cause = reading.report.assessment.causes.first, cause.confidence != .confirmed {
        answer.sections[0].title = "Not confirmed; compare it with the evidence"
        answer.sections.insert(symptoms(in: reading.report), at: 0)
      }
      answer.sections.append(
        .init(title: "Limits of this answer", items: reading.warnings, more: "logtriage prints all")
      )
      answer.notes = ["More: log_lines, stack and file; explain takes an ID in brackets."]
      if !reading.report.assessment.remedies.isEmpty {
        answer.notes.append("Call plan_fix before any repair: it has all steps and dangers.")
      }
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

  /// The marked and the changed lines that the short report has cut or left out.
  private static func fileLines(in report: TriageReport, missingFrom shown: String)
    -> ToolAnswer.Section
  {
    func isMissing(_ text: String) -> Bool {
      text.contains { !$0.isWhitespace } && !shown.contains(text.trimming(while: \.isWhitespace))
    }
    let places = report.decisive.flatMap(\.places).filter { isMissing($0.text) }.map {
      "\($0.file):\($0.line), named by the error: \($0.note)\n  | \($0.text)"
    }
    let changes = report.changes.filter { $0.lines.map(\.text).contains(where: isMissing) }.map {
      "changed: \($0.sentence)"
        + $0.lines.map { "\n  \($0.number) \($0.isAdded ? "+" : "-") \($0.text)" }.joined()
    }
    return .init(
      title: "More lines of the project's files", items: (changes + places).distinct(),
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

  /// How a service is set up, and the peers that its error names.
  private static func setUp(of service: String, _ reading: inout ToolTarget.Reading) -> [ToolAnswer
    .Section]
  {
    let outline = StackOutline(reading.bundle.intake)
    let assessment = reading.report.assessment
    let error = reading.report.decisive.first { $0.service == service }?.evidence.text ?? ""
    let words = Set(error.split { !$0.isAlphanumeric(or: "_-") }.map(String.init))
    let named = outline.services.keys.sorted().filter { $0 != service && words.contains($0) }
    // An error often has only an IP address, and a server's fault shows in its client.
    let needed = assessment.services.first { $0.name == service }?.dependsOn ?? []
    let clients = assessment.incidents.first { $0.root == service }?.affected ?? []
    let names = [service] + (named.isEmpty ? needed + clients : named).prefix(2)
    var facts = names.compactMap { name in
      outline.services[name].map { "\(name): " + $0.joined(separator: "; ") }
    }
    facts += (outline.connections + outline.mounts).filter { $0.services.contains(service) }.map(
      \.text)
    let running = ToolAnswer.Section(
      title: "Containers, connections and mounts", items: facts.map { reading.redactor.redact($0) },
      more: "call stack")
    return [running] + names.map { settings(of: $0, &reading, more: "call stack with `service`") }
  }

  /// The root of the first incident that has no confirmed cause with a ready repair.
  private static func unexplainedService(in assessment: Assessment) -> String? {
    let repairable = assessment.remedies.filter { $0.isApplicable || !$0.edits.isEmpty }
    let explained = assessment.causes.filter { cause in
      cause.confidence == .confirmed && repairable.contains { $0.cause == cause.id }
    }
    return assessment.incidents.map(\.root).first { root in
      !explained.contains { $0.incident ?? root == root }
    }
  }

  /// The records around the line that decides, or else the last ones of the run that failed.
  private static func endOfRun(of service: String, _ reading: inout ToolTarget.Reading)
    -> ToolAnswer.Section
  {
    let decisive = reading.bundle.outcome.report.decisive.first { $0.service == service }?.evidence
    var place = ServiceLines.Place()
    (place.line, place.path) = (decisive?.line, decisive?.line == nil ? nil : decisive?.source)
    if place.line == nil { place.end = reading.endOfFailedRun(of: service) }
    let excerpt = ServiceLines(reading.bundle.intake, reading.bundle.index)
      .excerpt(of: service, at: place, &reading.redactor)
    return ToolAnswer.Section(
      title: "The log of \(service) where it fails (\(FoldedRecords.legend))",
      items: excerpt.before.items + excerpt.after.items.prefix(8), keeps: .last,
      more: "call log_lines with `line`")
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

extension ToolTarget.Reading {
  /// When the last run of a crash loop ended, in nanoseconds; nil without a crash loop.
  func endOfFailedRun(of service: String) -> Int64? {
    guard
      report.assessment.services.contains(where: { $0.name == service && $0.basis == .crashLoop }),
      let state = bundle.outcome.containers.first(where: { $0.service == service })?.state,
      let finished = state.finished
    else { return nil }
    // The engine may stamp a last line after the exit, and waits at least 100 ms before a restart.
    return min(finished.nanoseconds, .max - 50_000_000) + 50_000_000
  }
}
