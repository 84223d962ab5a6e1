import Analysis
import Basics
import Diagnosis
import Findings
import Redaction
import ReportModel

extension MCPTool {
  static let stack = MCPTool("stack") { call in
    try ToolTarget(call["target"], call).read { reading in
      let outline = StackOutline(reading.bundle.intake)
      let statuses = reading.bundle.outcome.report.assessment.services
      // Beside a compose file, any other text in the folder may have been read as a log.
      let logged = statuses.filter {
        !outline.hasProject || [.failing, .suspect].contains($0.state)
      }
      let names = Set(logged.map(\.name)).union(outline.services.keys).sorted()
      let wanted = call["service"]
      guard wanted.map(names.contains) ?? true else {
        throw ToolCall.Failure("`service` must be one of: \(names.listed(max: 40))")
      }
      func section(_ title: String, _ lines: [StackOutline.Line]) -> ToolAnswer.Section {
        let chosen = lines.filter { wanted.map($0.services.contains) ?? true }
        return .init(
          title: title, items: chosen.map { reading.redactor.redact($0.text) },
          more: wanted == nil ? "call again with `service`" : "the compose file has all")
      }
      let services = names.map { name in
        let state = statuses.first { $0.name == name }?.state ?? .unknown
        let facts =
          [state.rawValue] + (outline.services[name] ?? ["known only as the name of a log"])
        return StackOutline.Line(
          services: [name], text: "\(name): " + facts.joined(separator: "; "))
      }
      var answer = ToolAnswer(sections: [
        section("Services", services), section("Connections", outline.connections),
        section("Mounts", outline.mounts),
        section("Mismatches and risks", mismatches(in: reading.bundle.outcome.report)),
      ])
      if let wanted {
        answer.sections.append(
          settings(of: wanted, &reading, more: "the command logtriage compose show prints all"))
      }
      if !outline.hasProject {
        answer.notes = ["No compose file was read, so connections and mismatches may be missing."]
      }
      return answer
    }
  }

  /// What the checks of the settings have found, the worst first.
  private static func mismatches(in report: TriageReport) -> [StackOutline.Line] {
    let findings = report.findings.filter { $0.kind == .compose && $0.severity >= .warning }
    return findings.sorted { $0.severity > $1.severity }.map { finding in
      let place = finding.samples.first.map { "  # \($0.location)" }
      return StackOutline.Line(
        services: finding.subject.map { [$0.name] } ?? [],
        text: (finding.subject.map { $0.name + ": " } ?? "")
          + "\(finding.title) [\(finding.id)]\(place ?? "")")
    }
  }
}
