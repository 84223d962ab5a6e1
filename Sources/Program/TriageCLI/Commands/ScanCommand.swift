import Analysis
import Findings
import Intake
import ReportModel
import Rules

/// `logtriage scan`: summarises some of a stack's logs for a later `merge`.
enum ScanCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "scan", summary: "read logs into a part file for logtriage merge",
    operands: .paths("PATH", 1...Int.max), wanted: "a log file, or a folder with logs",
    options: [
      OptionSyntax(
        "--output", short: "o", .file, summary: "the part file to write, or - for standard output"),
      OptionSyntax("--partial", .file, summary: "the same as --output"),
      OptionSyntax(
        "--root", .folder, summary: "make paths in the report relative to this folder"),
      OptionSyntax(
        "--range", .text("START-END"),
        summary: "read only this byte range of one log, adjusted to record boundaries"),
      OptionSyntax.patterns,
      OptionSyntax("--no-redact", summary: "do not hide passwords and keys in the part file"),
    ],
    discussion: [
      "Scan different logs, or ranges of one log, then combine the part files with logtriage "
        + "merge. You can merge in any order and in any number of steps. The report is the same "
        + "as from a single run, except that hidden values are not numbered (<password>). Later "
        + "releases can still read the part files."
    ],
    examples: [
      "logtriage scan samples/quorum-lost -o quorum.part",
      "logtriage scan big.log --range 0-500000000 -o 0.part",
    ],
    statuses: [
      .init(.nothingFound, "the part was written"), .init(.usage, "usage error"),
      .init(.incomplete, "an input was missing, unreadable or damaged"),
    ])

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
      try range.map { [try ScanRange($0, intake).part(index)] }
      ?? LogSet.all(of: intake.files).sets.map { LogPart.read($0, index) }
    if parts.isEmpty { problems.append("\(paths.joined(separator: ", ")): no logs found") }
    let refused = intake.refused.map { input in
      PartFile.UnusedInput(
        path: input.path, format: input.format, note: input.note ?? "", bytes: input.bytes)
    }
    let file = PartFile(
      parts, patterns: knowledge.library.digest, refused: refused,
      problems: intake.problems)
    problems += parts.flatMap(\.files).compactMap { file in
      file.failure.map { "\(file.path): \($0)" }
    }
    let bytes = try file.bytes(words.has("--no-redact") ? nil : PartRedaction(intake))
    return OutputFile.deliver(
      String(decoding: bytes, as: UTF8.self), errors: (knowledge.problems + problems).warningLines,
      problems.isEmpty ? .nothingFound : .incomplete, to: output)
  }
}
