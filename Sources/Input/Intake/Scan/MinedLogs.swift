import Redaction
import Rules
package import Templates

/// The templates of all records of the logs at some paths.
package struct MinedLogs {
  package let lines: MinedLines
  package let problems: [String]
  /// Why the filters leave no line.
  package let selectionError: AnalysisError?
  /// A redactor that knows the secrets in the settings beside the logs.
  private var redactor = Redactor()

  /// Reads all logs of some sources; read errors go to `problems`.
  package init(_ sources: [EvidenceSource], selection: LineSelection? = nil) {
    let (intake, paths) = (EvidenceIntake(sources), sources.map(\.name))
    let index = RuleLibrary.empty.index
    let (sets, _) = LogSet.all(of: intake.files)
    let choice = LogChoice(sets.map(\.name)) { _ in nil }
    let chosen = Set(choice.singles.map(\.log) + choice.combined)
    let wanted = sets.filter { chosen.contains($0.name) }
    let selected = selection.map { ChosenLogs($0, wanted, names: [:]) }
    let parts = wanted.map {
      LogPart.read($0, index, isMining: true, choice: selected?.records(of: $0.name))
    }
    let pass = LogPass(parts, index, selection: selected)
    selectionError = selected?.error(pass)
    lines = pass.allMined
    var problems = intake.problems + pass.problems
    if parts.isEmpty { problems.append("\(paths.joined(separator: ", ")): no logs found") }
    self.problems = problems
    intake.learn(into: &redactor)
    redactor.learn(logged: pass.secrets.all)
  }

  package mutating func redacted(_ text: String) -> String { redactor.redact(text) }

  package var warnings: String { problems.map { "warning: \($0)\n" }.joined() }
}
