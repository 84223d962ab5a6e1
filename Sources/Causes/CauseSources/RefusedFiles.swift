import Builds
import StackModel
import FileMismatches
import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Remedies

/// Finds the line for which compose refuses a project's files.
struct RefusedFiles: CauseSource {
  private struct Mistake {
    var origin: (file: String, line: Int)
    /// The part of the line that is wrong; empty for its start.
    var marked: String
    var message: String
    var correction: String
    /// Nil where no edit is certain.
    var edit: FileCorrection?
  }

  let stack: ObservedStack
  let inputs: [InputSummary]

  /// The findings of the compose checks that make compose refuse the files.
  private static let refusing: Set<String> = [
    "compose/volume-undeclared", "compose/network-undeclared", "compose/secret-undeclared",
    "compose/depends-on-unknown", "compose/depends-on-inactive", "compose/depends-on-cycle",
    "compose/image-unset", "compose/container-name-twice",
  ]

  /// The refusal is the failure where it left no container, and else a risk.
  func candidates(besideIncidentsOf roots: [String]) -> [Candidate] {
    guard var refusal = candidate else { return [] }
    let reason = refusal.finding.flatMap { finding in
      finding.samples.first.map { "\($0.location): \(finding.title)" }
    }
    refusal.link = stack.evidence.engine.inspections.isEmpty ? .observed : nil
    if stack.workspace?.isOfSavedLog == true {
      // A saved log is either the refusal itself, or that of a stack that Compose has started.
      if stack.workspace?.refusal == nil {
        refusal.link = nil
      } else {
        refusal.cause.incident = roots.first
      }
    }
    refusal.risk = Risk(
      pending: refusal.cause.id,
      "Compose refuses the files, so no edit takes effect: \(reason ?? refusal.cause.facts.joined())",
      command: nil)
    return [refusal]
  }

  /// The cause; nil if compose accepts the files, or nothing shows that it does not.
  var candidate: Candidate? {
    let workspace = stack.workspace
    // Beside saved logs, or in a paste, a compose file may be an excerpt.
    let isFileAlone = inputs.filter(\.used).allSatisfy { input in
      ["compose-file", "env-file"].contains(input.format) && !input.path.contains("#")
    }
    guard workspace != nil || isFileAlone, workspace?.isAccepted != true,
      let project = stack.evidence.writtenProject ?? stack.project
    else { return workspace?.refusal.map(Self.unlocated) }
    // Only the project's own machine has the variables of the shell and all files.
    let mistake = parserMistake(project) ?? (workspace == nil ? nil : otherMistake(project))
    guard let mistake else { return workspace?.refusal.map(Self.unlocated) }
    var candidate = Candidate(.fileRefused, "Compose refuses \(mistake.origin.file)")
    let line = stack.line(mistake.origin.line, of: mistake.origin.file)
    candidate.mark(mistake.marked, in: line, mistake.message)
    candidate.advise(stack.advice.correct(String(mistake.correction.trimming { $0 == "." })))
    if let edit = mistake.edit { candidate.repair = .corrected(edit, service: nil) }
    return candidate
  }

  private static func unlocated(_ refusal: String) -> Candidate {
    var candidate = Candidate(.fileRefused, "Compose refuses the project's files")
    candidate.cause.facts = [refusal]
    return candidate
  }

  private func parserMistake(_ project: ComposeProject) -> Mistake? {
    let tolerated: [ComposeWarning.Kind] = [.notRead, .variable, .fileMissing]
    let refused = project.warnings.first { warning in
      !tolerated.contains(warning.kind)
        && (stack.workspace != nil || warning.kind != .reference)
    }
    guard let warning = refused else { return nil }
    if stack.workspace != nil, let use = project.unsetVariable(causing: warning) {
      return Mistake(
        origin: (warning.file, warning.line), marked: use.name,
        message: "\(use.name) is not set, so this value is invalid",
        correction:
          "Set \(use.name) in \(project.environmentFiles.first ?? ".env") or in the shell",
        edit: MissingEnvironment(stack: stack).correction)
    }
    let advice = warning.detail.map { $0.prefix(1).uppercased() + $0.dropFirst() }
    let text = stack.line(warning.line, of: warning.file).text
    let marked = text.trimmingBlanks.trimmingPrefix("- ").prefix { $0 != ":" }
    return Mistake(
      origin: (warning.file, warning.line), marked: warning.kind == .unreadable ? "" : "\(marked)",
      message: warning.problem,
      correction: warning.wanted.map { "Write \($0) there" }
        ?? (warning.remedy.isEmpty ? advice : warning.remedy)
          ?? "Correct line \(warning.line) of \(warning.file)",
      edit: RefusalEdits(project, readFile: stack.evidence.readFile).correction(of: warning))
  }

  /// Whether the project has a file of nearly that name, which may hold the user's values.
  private func isMisspelt(_ path: String) -> Bool {
    stack.model.files.listing.files.contains { file in Spelling.isTypingError(path, for: file) }
  }

  private func otherMistake(_ project: ComposeProject) -> Mistake? {
    let refusal = stack.workspace?.refusal
    for use in project.variables {
      guard case .required(let reason) = use.outcome, refusal?.contains(use.name) == true else {
        continue
      }
      return Mistake(
        origin: (use.origin.file, use.origin.line), marked: "${" + use.name,
        message: "\(use.name) is required and has no value" + (reason.isEmpty ? "" : ": \(reason)"),
        correction:
          "Set \(use.name) in \(project.environmentFiles.first ?? ".env") or in the shell",
        edit: MissingEnvironment(stack: stack).correction
      )
    }
    let files = project.services.filter(\.isActive).flatMap(\.environmentFiles)
    let missing = files.first { file in
      file.isRequired && !file.exists && refusal?.contains(file.path.lastPathPart ?? "") == true
    }
    if let file = missing {
      return Mistake(
        origin: (file.origin.file, file.origin.line), marked: file.path,
        message: "this file does not exist",
        correction: "Create \(file.path), or correct its name under env_file",
        edit: isMisspelt(file.path) ? nil : MissingEnvironment(stack: stack).correction)
    }
    let refusing = stack.findings.all.filter { finding in Self.refusing.contains(finding.id) }
    let named = refusing.first { finding in
      refusal?.contains("\"\(finding.service ?? "")\"") == true
    }
    guard refusal != nil, let finding = named ?? refusing.first,
      let sample = finding.samples.first, let line = sample.line
    else { return nil }
    let edits = RefusalEdits(project, readFile: stack.evidence.readFile)
    let renaming = finding.values["wanted"]?.first.flatMap { name in
      edits.renaming(to: name, at: line, of: sample.source)
    }
    let key = ["compose/volume-undeclared": "volumes", "compose/network-undeclared": "networks"][
      finding.id]
    return Mistake(
      origin: (sample.source, line), marked: "", message: finding.title,
      correction: finding.correction ?? "Correct line \(line) of \(sample.source)",
      edit: renaming ?? key.flatMap(edits.declaration))
  }
}
