import Basics
import Analysis
import Findings
import Intake
import LogStream
import Redaction
import ReportModel
import Rules
import WeaviateTriage

/// `logtriage merge`: the report of logs that were scanned in parts.
struct MergeCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "merge", operands: .paths("PART", 1...Int.max), wanted: "part files written by logtriage scan",
    options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    OptionGroup.report + [
      OptionSyntax(name: "--output", short: "o", value: .file, summary: "write the report to FILE"),
      OptionSyntax(name: "--compose", value: .file, summary: "the compose file of the stack"),
      OptionSyntax(
        name: "--saved", value: .folder,
        summary: "a folder of saved API responses, docker inspect output and similar files; "
          + "logs in it are ignored"),
      OptionSyntax(
        name: "--partial", value: .file, summary: "write one merged part file instead of a report"),
      .patterns,
    ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let knowledge = try TriageKnowledge(commandContext.environment, adding: words.all("--patterns"))
    return try MergeCommand(words: words, knowledge: knowledge).run(commandContext.terminal)
  }

  private let words: CommandWords
  private let knowledge: TriageKnowledge
  private var index: RuleIndex { knowledge.index }

  /// The size limit of a part file; no valid part reaches it.
  private static let maxPartBytes = 1 << 30

  private func run(_ terminal: Terminal) throws -> Outcome {
    var read: [PartFile] = []
    var problems: [String] = []
    var notices: [String] = []
    for path in words.operands {
      do {
        let file = try part(path)
        read.append(file)
        notices += file.losses(index, patterns: knowledge.library.digest).map { "\(path): \($0)" }
      } catch {
        problems.append("\(path): \(error)")
      }
    }
    guard !read.isEmpty else { throw AnalysisError.noEvidence(problems) }
    let cover = PartCover.checked(
      read.flatMap { $0.logs(index) }, areAll: words["--partial"] == nil)
    problems += cover.problems
    let refused = Set(read.flatMap(\.refused))
    let scanProblems = Set(read.flatMap(\.problems)).sorted()
    let secrets = read.flatMap(\.secrets).sorted { $0.key.lexicographicallyPrecedes($1.key) }
    if let output = words["--partial"] {
      let here = knowledge.library.digest
      let patterns = read.map(\.patterns).first { $0 != here } ?? here
      let file = PartFile(
        cover.parts, patterns: patterns, refused: refused.sorted { $0.path < $1.path },
        problems: scanProblems, secrets: secrets)
      let bytes = try file.bytes(words.has("--no-redact") ? nil : PartRedaction(hiding: secrets))
      return OutputFile.deliver(
        String(decoding: bytes, as: UTF8.self),
        errors: (knowledge.problems + problems + notices).warningLines,
        problems.isEmpty ? .nothingFound : .incomplete, to: output)
    }
    var reading = reading(cover.parts, refused, (scanProblems + problems, notices))
    reading.learnOtherSecrets = { [index = PartSecretIndex(secrets)] redactor in
      redactor.secretsOfParts = index
    }
    return ReportDelivery(options: ReportOptions(words), output: words["--output"])
      .outcome(reading, knowledge, terminal)
  }

  private func part(_ path: String) throws -> PartFile {
    let bytes = try DescriptorSource(path: path).bytes(limit: Self.maxPartBytes + 1)
    guard bytes.count <= Self.maxPartBytes else {
      throw PlainError("larger than \(Self.maxPartBytes) bytes")
    }
    return try PartFile(bytes: bytes)
  }

  private func reading(
    _ parts: [LogPart], _ refused: Set<PartFile.UnusedInput>,
    _ messages: (problems: [String], notices: [String])
  ) -> BundleReading {
    let paths = [words["--compose"], words["--saved"]].compactMap { $0 }
    let intake = EvidenceIntake(paths: paths)
    var run = TriageRun(intake, knowledge, product: WeaviateAnalyzer())
    run.earlierProblems = messages.problems
    var outcome = run.run(parts)
    outcome.notices += messages.notices
    outcome.report.notes += messages.notices
    let known = Set(outcome.report.inputs.map(\.path))
    outcome.report.inputs += refused.filter { !known.contains($0.path) }.map { input in
      EvidenceIntake.unused(input.path, input.format, input.note, bytes: input.bytes)
    }
    outcome.report.inputs.sort { $0.path < $1.path }
    return BundleReading(intake: intake, outcome: outcome)
  }
}
