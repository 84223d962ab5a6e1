import Basics
import ComposeChecks
import ComposeFile
import Findings
import Collecting
import StackModel
import WeaviateTriage

/// `logtriage compose check`: what is wrong or fragile in a compose file.
struct ComposeCheckCommand: Command {
  static let syntax = CommandSyntax(
    "compose", "check", operands: .paths("FILE", 0...1), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--format", value: .choice("FORMAT", ["terminal", "json"]), summary: "output format"),
    OptionSyntax(
      name: "--file", short: "f", value: .file,
      summary: "a compose file; later ones override earlier ones", isRepeatable: true),
    .envFile,
    OptionSyntax(name: "--all", summary: "also show neutral notes, such as secrets in plain text"),
    OptionSyntax(name: "--no-redact", summary: "do not hide passwords and keys"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    var files = words.operands + words.all("--file")
    if files.isEmpty { files = ComposeFiles.found(commandContext.environment) }
    guard !files.isEmpty else {
      return usageError("no compose file is in this folder or above it; name one")
    }
    if let file = files.first(where: { (try? commandContext.readFile($0)) == nil }) {
      return ExitStatus.incomplete.error("\(file): cannot be read")
    }
    let (project, readFile) = try ComposeFiles(files).project(
      environmentFiles: words.all("--env-file"), commandContext)
    let mounted = EditableFiles(project: project, folder: ComposeFiles(files).folder + ".").all
    // A file is listed once for each service that mounts it.
    let paths = mounted.map(\.path).distinct()
    var input = InputFiles(paths: paths, isComplete: true, readFile: readFile)
    input.addListing(of: project, in: ComposeFiles(files).folder + ".")
    let findings = CheckList.all.findings(in: Stack(project, files: input)).all
    let output =
      words["--format"] == "json"
      ? ComposeCheckJSON.text(findings) : text(findings, in: project, showsAll: words.has("--all"))
    let isFound = findings.contains { $0.severity >= .warning }
    return (output, "", (isFound ? ExitStatus.found : .nothingFound).rawValue)
  }

  /// The findings as text, worst first, each with its location, reason and fix.
  private static func text(
    _ findings: [Finding], in project: ComposeProject, showsAll: Bool
  ) -> String {
    let ordered = findings.sorted { $0.severity > $1.severity }
    let shown = ordered.filter { showsAll || $0.severity != .neutral }
    let hidden = ordered.count - shown.count
    let note = hidden == 0 ? "" : "\(hidden.counting("neutral note")) (--all)\n"
    if shown.isEmpty { return "nothing to report\n" + note }
    return shown.map { entry($0, project) }.joined(separator: "\n")
      + (note.isEmpty ? "" : "\n" + note)
  }

  private static func entry(_ finding: Finding, _ project: ComposeProject) -> String {
    let position = finding.samples.first?.location ?? ""
    let service = finding.subject.map { " (\($0.name))" } ?? ""
    var lines = ["\(position): \(finding.severity.rawValue): \(finding.title)\(service)"]
    lines.append("    \(finding.id)")
    if !finding.proves.isEmpty { lines.append("    \(finding.proves)") }
    let sampleText = finding.samples.first?.text ?? ""
    if finding.samples.count > 1 || !(sampleText.hasSuffix(":") || sampleText == finding.title) {
      lines += finding.samples.map { "    \($0.location)  \($0.text)" }
    }
    for fix in finding.fixes { lines.append("    " + Self.text(fix, project)) }
    return lines.map { $0 + "\n" }.joined()
  }

  /// Describes a change; for a secret, only its location is printed.
  private static func text(_ fix: SettingChange, _ project: ComposeProject) -> String {
    let setting = "\(fix.service).\(fix.path)"
    guard let value = fix.value else { return "remove \(setting)" }
    let shown = ComposeCheckJSON.shown(value, fix.path)
    guard shown != value else { return "set \(setting) to \(value)" }
    for service in project.services {
      let same = service.settings.first { $0.value == value }
      if let same {
        return "set \(setting) to that of \(service.name).\(same.path), in \(same.origin)"
      }
    }
    return "set \(setting) to \(shown)"
  }
}
