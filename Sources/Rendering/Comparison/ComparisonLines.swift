import Findings
import Diagnosis
import ReportModel

/// The text of a comparison, shared by the terminal and Markdown output.
struct ComparisonLines {
  /// A line with the sign of what happened: `+` new, `-` gone, `~` changed, `=` as before.
  struct Line {
    var sign: String
    var text: String
    /// A caveat or a detail, if any.
    var note: String?
    var id: String?
  }

  let comparison: ReportComparison

  var verdicts: [(name: String, run: ComparedRun, text: String)] {
    [("BEFORE", comparison.before), ("AFTER", comparison.after)].map { name, run in
      let assessment = run.report.assessment
      return (name, run, "\(assessment.verdict.rawValue): \(assessment.sentence)")
    }
  }

  var causes: [Line] {
    comparison.causes.map { cause in
      switch (cause.before, cause.after) {
      case (let old?, nil):
        Line(sign: "-", text: "\(old.title) (was \(Self.rating(old)))", id: cause.id)
      case (nil, let new?):
        Line(sign: "+", text: "\(new.title) (\(Self.rating(new)))", id: cause.id)
      case (let old?, let new?):
        old.confidence == new.confidence
          ? Line(sign: "=", text: "\(new.title) (\(Self.rating(new)))", id: cause.id)
          : Line(
            sign: "~", text: "\(new.title) (\(Self.rating(old)) -> \(Self.rating(new)))",
            id: cause.id)
      case (nil, nil): Line(sign: "=", text: cause.title, id: cause.id)
      }
    }
  }

  var observations: [Line] {
    comparison.observations.map { change in
      switch (change.before, change.after) {
      case (let old?, nil):
        return Line(
          sign: "-", text: "\(old.severity.rawValue): \(old.title)\(Phrase.bracket(old))",
          note: change.reservation.map { "perhaps not gone (\($0))" }, id: change.id)
      case (nil, let new?):
        return Line(
          sign: "+", text: "\(new.severity.rawValue): \(new.title)\(Phrase.bracket(new))",
          id: change.id)
      case (let old?, let new?):
        return Line(
          sign: "~", text: "\(new.severity.rawValue): \(new.title)",
          note: Self.difference(old, new), id: change.id)
      case (nil, nil): return Line(sign: "~", text: change.title, id: change.id)
      }
    }
  }

  var settings: [Line] {
    comparison.settings.map { setting in
      let sign = setting.before == nil ? "+" : setting.after == nil ? "-" : "~"
      let values = [setting.before, setting.after].compactMap { $0 }.map(Self.shown)
      let origin = setting.isRunning ? "as the container runs" : setting.origin
      return Line(
        sign: sign,
        text: "\(setting.service).\(setting.path): \(values.joined(separator: " -> "))",
        note: origin)
    }
  }

  private static func rating(_ cause: CauseScore) -> String {
    "\(cause.confidence.rawValue), \(Phrase.percent(cause.probability))"
  }

  private static func difference(_ old: FindingGroup, _ new: FindingGroup) -> String {
    var parts: [String] = []
    if old.severity != new.severity { parts.append("was \(old.severity.rawValue)") }
    if old.count != new.count {
      parts.append("\(Phrase.number(old.count))x -> \(Phrase.number(new.count))x")
    }
    let lost = Set(old.subjects).subtracting(new.subjects).sorted()
    let gained = Set(new.subjects).subtracting(old.subjects).sorted()
    if !gained.isEmpty { parts.append("now also \(Phrase.names(gained))") }
    if !lost.isEmpty { parts.append("no more \(Phrase.names(lost))") }
    return parts.joined(separator: "; ")
  }

  private static func shown(_ value: String) -> String {
    value.isEmpty ? "\"\"" : Wrapping.cut(value, width: 120)
  }
}
