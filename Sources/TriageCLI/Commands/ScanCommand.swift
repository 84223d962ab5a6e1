import Analysis
import ReportModel
import Rules

/// `logtriage scan`: summarises some of a stack's logs for a later `merge`.
package struct ScanCommand: Command {
  package static let redactsItself = true

  package static let syntax = CommandSyntax(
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
      OptionSyntax(
        "--patterns", .folder, isRepeatable: true,
        summary: "add signatures and causes; later folders override earlier ones"),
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

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    guard let output = words["--output"] ?? words["--partial"] else {
      return ("", "error: --output FILE is missing\n", ExitStatus.usage.rawValue)
    }
    do throws(PatternSources.Missing) {
      let knowledge = try TriageKnowledge(
        commandContext.terminal.environment, adding: words.all("--patterns"))
      return ScanCommand(words, knowledge).write(to: output)
    } catch {
      return ("", "error: \(error.message)\n", ExitStatus.usage.rawValue)
    }
  }

  private let paths: [String]
  private let root: String?
  private let range: String?
  private let isRedacted: Bool
  private let knowledge: TriageKnowledge
  private let index: SignatureIndex

  private init(_ words: CommandWords, _ knowledge: TriageKnowledge) {
    paths = words.operands
    root = words["--root"]
    range = words["--range"]
    isRedacted = !words.has("--no-redact")
    self.knowledge = knowledge
    index = knowledge.index
  }

  private func write(to output: String) -> CommandLineProgram.Outcome {
    let intake = EvidenceIntake(paths: paths, root: root, takesPastesApart: range == nil)
    var problems = intake.problems
    let parts: [LogPart]
    do throws(ScanRange.Refusal) {
      if let range {
        parts = [try ScanRange(range, intake).part(index)]
      } else {
        parts = LogSet.all(of: intake.files).sets.map { LogPart.read($0, index) }
      }
    } catch {
      return ("", "error: \(error.reason)\n", ExitStatus.usage.rawValue)
    }
    if parts.isEmpty { problems.append("\(paths.joined(separator: ", ")): no logs found") }
    let refused = intake.refused.map { input in
      PartFile.Refusal(
        path: input.path, format: input.format, note: input.note ?? "", bytes: input.bytes)
    }
    let file = PartFile(
      parts, index, patterns: knowledge.library.digest, refused: refused,
      problems: intake.problems)
    let failures = parts.flatMap(\.files).compactMap { file in
      file.failure.map { "\(file.path): \($0)" }
    }
    problems += failures
    let status: ExitStatus = problems.isEmpty ? .nothingFound : .incomplete
    let errors = (knowledge.problems + problems).map { "warning: \($0)\n" }.joined()
    do throws(PartFile.Unreadable) {
      let text = String(
        decoding: try file.bytes(isRedacted ? PartRedaction(intake) : nil), as: UTF8.self)
      return OutputFile.deliver(text, errors: errors, status, to: output == "-" ? nil : output)
    } catch {
      return ("", "error: \(error.reason)\n", ExitStatus.incomplete.rawValue)
    }
  }
}
