import Analysis
import Findings
import Intake
import Rules

/// `logtriage scan`: summarises some of a stack's logs for a later `merge`.
enum ScanCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "scan", operands: .paths("PATH", 1...Int.max), wanted: "a log file, or a folder with logs",
    options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--output", short: "o", value: .file,
      summary: "the part file to write, or - for standard output"),
    OptionSyntax(name: "--partial", value: .file, summary: "the same as --output"),
    OptionSyntax(
      name: "--root", value: .folder, summary: "make paths in the report relative to this folder"),
    OptionSyntax(
      name: "--range", value: .text("START-END"),
      summary: "read only this byte range of one log, adjusted to record boundaries"),
    .patterns,
    OptionSyntax(name: "--no-redact", summary: "do not hide passwords and keys in the part file"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    guard let output = words["--output"] ?? words["--partial"] else {
      return ExitStatus.usage.error("--output FILE is missing")
    }
    let knowledge = try TriageKnowledge(commandContext.environment, adding: words.all("--patterns"))
    let (paths, range, index) = (words.operands, words["--range"], knowledge.index)
    let intake = EvidenceIntake(
      words.sources, root: words["--root"], takesPastesApart: range == nil)
    var problems = intake.problems
    let parts =
      try range.map { [try ScanRange.part($0, of: intake, index)] }
      ?? LogSet.all(of: intake.files).sets.map { LogPart.read($0, index) }
    if parts.isEmpty { problems.append("\(paths.joined(separator: ", ")): no logs found") }
    let refused = intake.refused.map(PartFile.UnusedInput.init)
    var file = PartFile(
      parts, patterns: knowledge.library.digest, refused: refused,
      problems: intake.problems)
    problems += parts.flatMap(\.files).compactMap { file in
      file.failure.map { "\(file.path): \($0)" }
    }
    let redaction = PartRedaction(intake, parts: parts)
    try file.noteSecrets(of: redaction)
    let bytes = try file.bytes(words.has("--no-redact") ? nil : redaction)
    return OutputFile.deliver(
      String(decoding: bytes, as: UTF8.self), errors: (knowledge.problems + problems).warningLines,
      problems.isEmpty ? .nothingFound : .incomplete, to: output)
  }
}
