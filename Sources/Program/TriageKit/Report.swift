import Basics
import Diagnosis
import Findings
import Rendering
import ReportModel

/// The result of an analysis: the verdict, the causes with their fixes, and all of it as text.
public struct Report: Sendable {
  /// The state of the whole stack.
  public enum Verdict: String, Sendable {
    case faulty, recovered, healthy, unknown
  }

  /// How sure a cause is; logs alone give `likely` at most.
  public enum Confidence: String, Sendable {
    case possible, likely, confirmed
  }

  /// One explanation of what is broken.
  public struct Cause: Equatable, Sendable {
    /// An id that stays the same in all releases, such as `postgres/auth-failed`.
    public let id: String
    /// The headline.
    public let title: String
    /// What happens and why, in a few sentences.
    public let explanation: String
    /// How sure it is.
    public let confidence: Confidence
    /// The service at fault, where it is one.
    public let service: String?
    /// How to repair it, where that is known.
    public let fix: Fix?
  }

  /// The repair of one cause.
  public struct Fix: Equatable, Sendable {
    /// What the repair does, in one line.
    public let title: String
    /// What can be lost; show it wherever the steps are shown.
    public let danger: String?
    /// A unified diff of the project's files; it comes before the steps.
    public let diff: String?
    /// What to do, in order, each with its shell command where it has one.
    public let steps: [Step]
  }

  /// One step of a repair.
  public struct Step: Equatable, Sendable {
    /// What to do, as a sentence.
    public let action: String
    /// The shell command that does it.
    public let command: String?
  }

  /// The forms of `logtriage analyze --format`.
  public enum Format: Sendable {
    case terminal(columns: Int = 80)
    case markdown, json, html, sarif, junit
  }

  /// Inputs that were missing, unreadable or damaged: the report may be incomplete.
  public let problems: [String]
  /// Mistakes in pattern files, and other things that did not harm the analysis.
  public let warnings: [String]
  private let model: TriageReport
  private let lines: [OutageLines]?
  private let briefing: Briefing?

  init(
    _ model: TriageReport, lines: [OutageLines]?, briefing: Briefing?, problems: [String],
    warnings: [String]
  ) {
    self.model = model
    self.lines = lines
    self.briefing = briefing
    self.problems = problems
    self.warnings = warnings
  }

  /// The first word of the report.
  public var verdict: Verdict { Verdict(rawValue: model.assessment.verdict.rawValue) ?? .unknown }
  /// Whether something is broken or unexplained; the command line then exits with 1.
  public var isBroken: Bool { model.assessment.isBroken }
  /// The verdict as a sentence.
  public var summary: String { model.assessment.summary }

  /// The causes, the most probable first.
  public var causes: [Cause] {
    model.assessment.causes.map { cause in
      let remedy = model.assessment.remedies.first { $0.cause == cause.id }
      return Cause(
        id: cause.id, title: cause.title, explanation: cause.explanation,
        confidence: Confidence(rawValue: cause.confidence.rawValue) ?? .possible,
        service: cause.service,
        fix: remedy.map { remedy in
          Fix(
            title: remedy.title, danger: remedy.danger, diff: remedy.patch?.text,
            steps: remedy.steps.map { Step(action: $0.action, command: $0.command) })
        })
    }
  }

  /// The whole report as text.
  ///
  /// The JSON form holds everything; `logtriage schema` describes it.
  public func text(_ format: Format) -> String {
    switch format {
    case .terminal(let columns): TerminalRenderer(columns: max(40, columns)).render(model)
    case .markdown: MarkdownRenderer().render(model, briefing)
    case .json: JSONRenderer().render(model)
    case .html: HTMLRenderer().render(model, lines: lines, briefing)
    case .sarif: SARIFRenderer().render(model)
    case .junit: JUnitRenderer().render(model)
    }
  }
}
