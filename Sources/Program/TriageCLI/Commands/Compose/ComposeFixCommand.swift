import Basics
import ComposeFile
import ComposePatch
import EvidenceFiles
import Findings
import Intake
import Redaction

/// `logtriage compose fix`: prints a diff that corrects settings; it writes no file.
struct ComposeFixCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "compose", "fix", operands: .paths("FILE", 1...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--set", value: .text("SERVICE.KEY=VALUE"), summary: "add or edit a setting",
      isRepeatable: true),
    OptionSyntax(
      name: "--unset", value: .text("SERVICE.KEY"), summary: "remove a setting", isRepeatable: true),
    OptionSyntax(
      name: "--no-redact", summary: "print the diff even if it shows a password or a key"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let wanted = words.options.filter { $0.name != "--no-redact" }
    guard !wanted.isEmpty else { return usageError("nothing to change; use --set or --unset") }
    let parsed = ComposeFiles(words.operands)
    let files = SeenFiles(commandContext.readFile)
    let read: ComposeProject.FileReader = { path in
      let fullPath = path.hasPrefix("/") ? path : parsed.folder + path
      guard let bytes = try? files.read(fullPath) else { return nil }
      // A diff applies to the original bytes, so compose files are not converted.
      return parsed.names.contains(path) ? bytes : PlainText.utf8(bytes)
    }
    let variables = try parsed.environmentFilesOfShell(commandContext)
    let project = ComposeProject(files: parsed.names, environmentFiles: variables, readFile: read)
    var changes: [SettingChange] = []
    for option in wanted {
      guard let change = change(option, in: project) else {
        return ("", message(for: option, project), project.services.isEmpty ? 3 : 2)
      }
      changes.append(change)
    }
    let patch = try ComposePatch(
      changes, files: parsed.names, environmentFiles: variables, readFile: read)
    let notes = patch.notes.map { "note: \($0)\n" }.joined()
    guard !patch.files.isEmpty else { return ("", "nothing to change\n", 0) }
    guard !words.has("--no-redact") else { return (patch.diff.text, notes, 0) }
    return redacted(patch.diff, notes, changes, files)
  }

  /// The diff with its context cut around secrets; one that changes a secret is left out, because
  /// it could not be applied with a pseudonym in it.
  private static func redacted(
    _ diff: UnifiedDiff, _ notes: String, _ changes: [SettingChange], _ files: SeenFiles
  ) -> Outcome {
    var redactor = Redactor()
    files.learn(into: &redactor)
    for change in changes { redactor.learn("\(change.path)=\(change.value ?? "")") }
    if let shown = diff.hiding(redactor.holdsSecret) { return (shown.text, notes, 0) }
    let settings = changes.map { "\($0.service).\($0.path)" }.joined(separator: ", ")
    let why =
      "error: the diff of \(settings) changes a line with a secret, so it is not printed; use "
      + "--no-redact to print it\n"
    return ("", notes + why, ExitStatus.incomplete.rawValue)
  }

  private static func change(
    _ option: (name: String, value: String), in project: ComposeProject
  ) -> SettingChange? {
    if option.name == "--unset" { return project.change(of: option.value, to: nil) }
    return option.value.assignment.flatMap { name, value in project.change(of: name, to: value) }
  }

  private static func message(
    for option: (name: String, value: String), _ project: ComposeProject
  ) -> String {
    guard !project.services.isEmpty else {
      return project.warnings.map { "error: \($0)\n" }.joined()
    }
    let names = project.services.map(\.name).joined(separator: ", ")
    let form = option.name == "--set" ? "SERVICE.KEY=VALUE" : "SERVICE.KEY"
    return "error: \(option.name) \(option.value): expected \(form); the services are \(names)\n"
  }
}
