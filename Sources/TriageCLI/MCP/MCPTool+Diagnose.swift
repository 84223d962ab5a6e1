import Analysis
import Diagnosis
import Findings
import Redaction
import Rendering
import ReportModel
import WeaviateTriage

extension MCPTool {
  static let diagnose = MCPTool(
    name: "diagnose",
    description: "Says what is broken in a Docker stack, why, and what repairs it. The first word "
      + "is FAULTY, RECOVERED, HEALTHY or UNKNOWN. Where no cause is confirmed, it adds the end of "
      + "the failing run, the service's settings and what changed. Call this first.",
    parameters: [target]
  ) { call in
    try ToolTarget(call["target"], call).read { reading in
      var answer = ToolAnswer(sections: [report(reading)])
      if let service = unexplainedService(in: reading.report.assessment) {
        answer.sections += [
          endOfRun(of: service, &reading),
          settings(of: service, &reading, more: "call stack with `service`"),
        ]
      }
      answer.sections.append(
        .init(title: "Limits of this answer", items: reading.warnings, more: "logtriage prints all")
      )
      answer.notes = ["More: log_lines and stack show a service; explain takes an ID in brackets."]
      if !reading.report.assessment.remedies.isEmpty {
        answer.notes.append("Call plan_fix before any repair: it has all steps and dangers.")
      }
      return answer
    }
  }

  static let explain = MCPTool(
    name: "explain",
    description: "Explains an ID that diagnose shows in brackets: what it means, what counts as "
      + "evidence, and what to be careful about. It reads no logs.",
    parameters: [
      Parameter(name: "id", isRequired: true, description: "Such as postgres/auth-failed.")
    ]
  ) { call in
    let patterns = call.options.all("--patterns").flatMap { ["--patterns", $0] }
    let words = try CommandWords(patterns + ["--", call["id"] ?? ""], of: ExplainCommand.syntax)
    let outcome = try ExplainCommand.run(words, call.commandContext)
    var redactor = Redactor()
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
    return ToolAnswer.Section(items: faults, more: "call diagnose with one container as target")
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

  /// The records around the line that decides, or else the last ones.
  private static func endOfRun(of service: String, _ reading: inout ToolTarget.Reading)
    -> ToolAnswer.Section
  {
    let decisive = reading.bundle.outcome.report.decisive.first { $0.service == service }?.evidence
    var place = ServiceLines.Place()
    (place.line, place.path) = (decisive?.line, decisive?.line == nil ? nil : decisive?.source)
    let excerpt = ServiceLines(reading.bundle, product: WeaviateAnalyzer())
      .excerpt(of: service, at: place, &reading.redactor)
    return ToolAnswer.Section(
      title: "The log of \(service) where it fails (\(FoldedRecords.legend))",
      items: excerpt.before.items + excerpt.after.items.prefix(3), keeps: .last,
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
