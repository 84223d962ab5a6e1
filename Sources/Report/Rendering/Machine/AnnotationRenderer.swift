import Findings
package import ReportModel

/// Writes causes and risks as GitHub workflow commands, so that a run shows them beside the file.
package struct AnnotationRenderer: Sendable {
  /// GitHub shows at most ten annotations of a kind per step.
  private static let maxAnnotations = 10

  package init() {}

  /// Returns one command per line; empty where nothing is wrong.
  package func render(_ report: TriageReport) -> String {
    let disclosures = report.disclosures.map { text in
      "::notice title=verdict/limited::\(Self.data(text))\n"
    }
    return disclosures.joined() + annotations(of: report)
  }

  private func annotations(of report: TriageReport) -> String {
    report.problems.prefix(Self.maxAnnotations).map { problem in
      let command = problem.level == .note ? "notice" : problem.level.rawValue
      var properties: [String] = []
      if let location = problem.locations.first(where: \.isCompose)?.evidence {
        properties.append("file=\(Self.property(location.source))")
        if let line = location.line { properties.append("line=\(line)") }
      }
      properties.append(
        "title=\(Self.property("\(problem.id): \(Wrapping.cut(problem.title, width: 120))"))")
      return "::\(command) \(properties.joined(separator: ","))::\(Self.data(problem.text))\n"
    }.joined()
  }

  /// Text after the second `::`: no line break may end the command early.
  private static func data(_ text: String) -> String {
    let lines = SanitizedText.block(text).map {
      $0.replacing("%", with: "%25").replacing("\t", with: " ")
    }
    return lines.joined(separator: "%0A")
  }

  private static func property(_ text: String) -> String {
    data(SanitizedText.line(text)).replacing(":", with: "%3A").replacing(",", with: "%2C")
  }
}
