import LogStream
import Essentials
import Analysis
import Diagnosis
import Intake
import ReportModel
import EvidenceFiles
import Findings
import Fixing
import Live
import Collecting
import Platform

/// `logtriage collect`: a support bundle of running containers.
enum CollectCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "collect", operands: .words("CONTAINER", 0...200), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    [
      OptionSyntax(
        name: "--output", short: "o", value: .file,
        summary: "the archive to write (default logtriage-TIME.tar.gz)"),
      OptionSyntax(name: "--all", summary: "include the containers of all projects"),
      OptionSyntax(
        name: "--label", value: .text("KEY=VALUE"), summary: "only containers with this label",
        isRepeatable: true),
      OptionSyntax(
        name: "--compose", value: .file,
        summary: "the compose file (default: the path in the container labels)", isRepeatable: true),
      OptionSyntax(
        name: "--since", value: .text("TIME"),
        summary: "only logs and events since TIME (as in docker logs --since)"),
      OptionSyntax(
        name: "--log-size", value: .integer("MB", 1...2000),
        summary: "size limit for each log; keeps the newest lines (default 20)"),
      .exec,
      OptionSyntax(
        name: "--no-source", summary: "leave out all source code and scripts"),
      OptionSyntax(name: "--no-redact", summary: "leave passwords and keys in the bundle"),
    ] + OptionGroup.project + [.keyFile, .noContainerKey]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let (options, environment) = (ProjectChoice.Options(words), commandContext.environment)
    let selected = try options.project(environment)
    guard selected == nil || !words.has("--all") else {
      return usageError("--all cannot be combined with -f, --env-file or --profile")
    }
    let choice = ContainerChoice(
      project: selected?.nameInEngine(environment) ?? options.name, labels: words.all("--label"))
    let since = words.engineSince(environment)
    guard DockerInvocation.events(choice, since: since, until: nil).arguments != nil else {
      return usageError("invalid value for --project, --label or --since; use docker's syntax")
    }
    let source = LiveEvidence(
      environment: environment, composeFiles: words.all("--compose"), profiles: options.profiles
    ).using(try ClusterKeyOptions(words, commandContext))
    let folder = FileManager.default.currentDirectoryPath
    let isChosen = words.has("--all") || !words.operands.isEmpty || choice != ContainerChoice()
    var collection = SupportBundle(
      source, choice: choice,
      project: isChosen ? nil : ProjectChoice(from: folder, environment),
      names: words.operands,
      since: since, logLimit: (words["--log-size"].flatMap(Int.init) ?? 20) << 20,
      isRedacted: !words.has("--no-redact"))
    collection.allowsExec = words.has("--exec")
    collection.includesSource = !words.has("--no-source")
    try collection.read(progress: commandContext.terminal.showProgress)
    commandContext.terminal.showProgress("")
    let terminal = commandContext.terminal
    let knowledge = try TriageKnowledge(environment, adding: [], inputs: [])
    var live = try? knowledge.analyze([.collected(collection.original)], terminal: terminal)
    let repair = live?.trackRepair(environment)
    if let open = repair?.unverified { collection.addUnverifiedRepair(open) }
    live?.withholdRecovery(for: repair)
    if let wayBack = live?.wayBack(environment) {
      collection.add(wayBack)
      live?.outcome.report.add(wayBack)
    }
    var quoted: [String] = []
    if let live, live.outcome.report.hasErrors, collection.includesSource {
      quoted = collection.addExcerpts(of: live.briefing())
    }
    return try write(collection, quoting: quoted, to: words["--output"] ?? defaultName()) { path in
      try readBack(path, of: collection, like: live?.outcome, knowledge, terminal)
    }
  }

  private static func defaultName() -> String {
    let time = Date().ISO8601Format().filter { $0.isNumber || $0 == "T" }
    return "logtriage-\(time).tar.gz"
  }

  private static func write(
    _ collection: SupportBundle, quoting sources: [String], to path: String,
    readBack: (_ path: String) throws -> (damage: [String], warnings: [String])
  ) throws -> Outcome {
    let isPacked = path.hasSuffix(".gz") || path.hasSuffix(".tgz")
    // An earlier bundle in a mounted folder is looked at like any file there.
    if !isPacked, !path.hasSuffix(".tar"), WatchedFiles.wasRead(path) {
      return usageError(OutputFile.refusal(path))
    }
    let plain = isPacked ? path + ".part" : path
    if isPacked { TemporaryFiles.add(plain) }
    defer { TemporaryFiles.forget(plain) }
    let archive = try TarWriter(path: plain, time: Int(Date().timeIntervalSince1970))
    for member in collection.members { try archive.add("logtriage/\(member.name)", member.bytes) }
    try archive.finish()
    var errors = ""
    var writtenPath = plain
    if isPacked {
      if let problem = pack(plain, to: path) {
        errors += "warning: \(problem); the bundle is not compressed\n"
        if FileSystem.kind(of: path) == .file {
          errors += "warning: \(path) is not the new bundle; send \(plain)\n"
        }
      } else {
        writtenPath = path
      }
    }
    let problems = collection.problems
    errors += problems.warningLines
    let size = collection.members.reduce(0) { $0 + $1.bytes.count }
    var text =
      "\(writtenPath): \(collection.members.count) files, \(size) bytes before compression\n"
    for file in collection.members.compactMap({ Evidence.logFile(at: $0.name) }) {
      text += "includes the end of \(file.path), which \(file.service) writes to a mount\n"
    }
    if !sources.isEmpty {
      let list = SanitizedText.line(sources.joined(separator: ", "))
      text += "quotes lines of \(list) (disable with --no-source)\n"
    }
    for omission in collection.omissions { text += SanitizedText.line(omission.sentence) + "\n" }
    if !collection.leftOut.isEmpty {
      let others = collection.leftOut.sorted { $0.key < $1.key }.map { project, count in
        "\(project.isEmpty ? "no project" : project) (\(count))"
      }
      text +=
        "left out because they are not in this folder's project: "
        + "\(others.joined(separator: ", ")); use --all to include them\n"
    }
    let (damage, warnings) = try readBack(writtenPath)
    errors += warnings.warningLines
    errors += damage.map { "error: \(writtenPath) cannot be read back: \($0)\n" }.joined()
    if !damage.isEmpty || !warnings.isEmpty {
      errors += "Send the report with the bundle: logtriage -o report.md\n"
    }
    let status: ExitStatus = problems.isEmpty && damage.isEmpty ? .nothingFound : .incomplete
    return (text, errors, status.rawValue)
  }

  /// Analyses the written bundle as its receiver will, and compares that with the stack itself.
  private static func readBack(
    _ path: String, of collection: SupportBundle, like live: TriageRun.Outcome?,
    _ knowledge: TriageKnowledge, _ terminal: Terminal
  )
    throws -> (damage: [String], warnings: [String])
  {
    // What went into a pipe or a device is gone, so the members stand for it.
    let written = CollectedStack(name: path, members: collection.members, problems: [])
    let isFile = FileSystem.kind(of: path) == .file
    let saved = try knowledge.analyze(
      [isFile ? .path(path) : .collected(written)], terminal: terminal)
    var damage = collection.damagedMembers(in: saved.intake).map { "\($0) is damaged" }
    if collection.problems.isEmpty { damage += saved.outcome.problems }
    guard let live else { return (damage, []) }
    let warnings = zip(answer(of: live.report), answer(of: saved.outcome.report)).filter {
      $0 != $1
    }.map {
      "the stack \($0), but without its secrets and data the bundle \($1)"
    }
    return (damage, warnings)
  }

  /// What a bundle has to agree on with its stack: the verdict with its cause, and the counts.
  private static func answer(of report: TriageReport) -> [String] {
    let cause = report.assessment.causes.first.map { " [\($0.id)]" } ?? ""
    let work = report.errors.work
    return [
      "reads as \(report.assessment.verdict.rawValue)\(cause)",
      "has \(work.map(\.failed).reduce(0, +)) of \(work.map(\.count).reduce(0, +)) requests and jobs failed",
    ]
  }

  /// Compresses a file with gzip and removes it; returns an error message on failure.
  ///
  /// An earlier file at `path` is replaced only once the new one is complete.
  private static func pack(_ plain: String, to path: String) -> String? {
    guard let output = try? NewFile(path: path, isPrivate: true) else {
      return "\(path): cannot be written"
    }
    do {
      let packed = try ProgramSource(
        program: "gzip", arguments: ["-c"], inputPath: plain, limit: .max)
      while case let chunk = try packed.bytes(limit: 1 << 18), !chunk.isEmpty {
        try output.write(chunk)
      }
      try output.finish()
      try? FileManager.default.removeItem(atPath: plain)
      return nil
    } catch {
      return "gzip: \(error)"
    }
  }
}
