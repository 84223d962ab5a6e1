import EvidenceFiles
import Compose
import Diagnosis
import Docker
import Failures
import Findings
import LogStream
import Report
import Signatures
import Templates
import Weaviate
import YAML

/// One analysis from inputs to report: the whole data flow in one place.
struct TriageRun {
  let intake: EvidenceIntake
  let library: SignatureLibrary
  /// The signatures of the library, compiled.
  let index: SignatureIndex
  let causes: Lazy<CauseLibrary>
  var failures = Lazy(made: FailureKnowledge())
  /// The cause whose arithmetic is asked for.
  var explained: String?
  /// What `--ignore` names.
  var ignored: [String] = []
  /// What a good run wrote, to compare with.
  var baseline: TemplateBaseline?
  /// How many threads read logs.
  var threads = 1
  /// Which lines of the logs are wanted; nil for all.
  var selection: LineSelection?
  /// How many lines are shown around those that the report quotes.
  var linesAround = 0
  /// Is told how much of the logs was read.
  var progress: ReadingProgress?
  /// What was lost before this run, such as a part that cannot be read; one message each.
  var earlierProblems: [String] = []

  /// What a run gives: the report, and messages for standard error.
  struct Outcome {
    var report: TriageReport
    /// Missing, unreadable or damaged input: the answer may be incomplete.
    var problems: [String]
    /// Worth knowing, without harm to the answer.
    var notices: [String]
    /// The arithmetic of the cause that was asked for, as lines.
    var explanation: [String] = []
    /// Why the lines that were asked for are none.
    var refusal: (reason: String, status: ExitStatus)?
    var logs: [ServiceLog] = []
    /// The findings that are over.
    var ended = FindingSet()
    /// The kinds of evidence that were there.
    var kinds: Set<String> = []
    /// What the compose file sets; nil without one.
    var composeSettings: [ComparedRun.Setting]?
    /// What the containers run with; nil without `docker inspect`.
    var runningSettings: [ComparedRun.Setting]?
  }

  /// Bytes of one compose, engine or API file that are read at most.
  private static let maxFileBytes = 32 << 20
  /// Of compose's own output so much is searched for failures that have no known form.
  private static let maxOutputBytes = 256 << 10

  /// Reads and concludes; where the logs were read before, their parts are given and the logs of the
  /// intake are left alone.
  func run(_ parts: [LogPart]? = nil) -> Outcome {
    var evidence = StackEvidence(
      inputs: intake.refused, problems: intake.problems, readFile: fileReader)
    evidence.paths = intake.files.map(\.path)
    let (engine, folders) = engineRecords(&evidence.inputs, &evidence.problems)
    evidence.engine = engine
    evidence.now = intake.engineTime
    evidence.composeOutput = intake.files(.composeOutput).compactMap { file in
      (try? file.contents(limit: Self.maxOutputBytes)).map { (file.path, $0.bytes) }
    }
    evidence.project = composeProject(
      ProjectLabels(evidence.engine.inspections.values), &evidence.inputs, &evidence.notices)
    let home =
      evidence.project?.mainFiles.first.flatMap(folders.project)
      ?? HomeProject.name(evidence.engine.inspections.values, evidence.project)
    evidence.engine = evidence.engine.separatingProjects(home: home)
    let inspections = evidence.engine.inspections.values
    let names = StackFacts.serviceNames(inspections, evidence.project)
    evidence.answers = apiResponses(&evidence.inputs, &evidence.problems).map { answer in
      var answer = answer
      answer.service =
        folders.service(answer.service, in: answer.source) { names[$0] } ?? answer.service
      return answer
    }
    let (pass, chosen) = logs(parts, inspections, evidence.project, folders)
    let novelty = baseline.map { LogNovelty(pass, against: $0) }
    evidence.selection = chosen?.selection(in: pass)
    evidence.notices += chosen?.notices ?? []
    var outcome = TriageConclusion(
      library: library, causes: causes, failures: failures, explained: explained, ignored: ignored
    )
    .outcome(of: evidence, pass, novelty)
    outcome.refusal = chosen?.refusal(pass)
    outcome.problems += earlierProblems
    outcome.report.markIncomplete(by: outcome.problems)
    intake.noteSkippedText(in: &outcome.report.inputs)
    if linesAround > 0 {
      SurroundingLines(files: intake.files, count: linesAround).add(to: &outcome.report)
    }
    return outcome
  }

  // MARK: Reading

  func contents(
    _ file: EvidenceFile, _ inputs: inout [TriageReport.Input], _ problems: inout [String]
  ) -> [UInt8]? {
    do {
      let (bytes, isCut) = try file.contents(limit: Self.maxFileBytes)
      guard !isCut else {
        let why = "larger than \(Self.maxFileBytes) bytes, so it was not read"
        problems.append("\(file.path): \(why)")
        inputs.append(
          EvidenceIntake.unused(file.path, file.kind.format, why, bytes: file.entry.size))
        return nil
      }
      return bytes
    } catch {
      // Each line is an event of its own, so those before the damage count.
      if file.kind == .events, let source = try? file.tree.open(file.entry) {
        problems.append(EvidenceIntake.damaged(file.path, EvidenceIntake.words(error)))
        return source.readableBytes(limit: Self.maxFileBytes).bytes
      }
      problems.append("\(file.path): \(EvidenceIntake.words(error))")
      inputs.append(
        EvidenceIntake.unused(file.path, file.kind.format, EvidenceIntake.words(error)))
      return nil
    }
  }

  private func used(_ file: EvidenceFile, _ bytes: Int) -> TriageReport.Input {
    TriageReport.Input(path: file.path, format: file.kind.format, bytes: bytes)
  }

  func engineRecords(
    _ inputs: inout [TriageReport.Input], _ problems: inout [String]
  ) -> (records: EngineRecords, folders: ProjectFolders) {
    var folders = ProjectFolders()
    var records = EngineRecords()
    for file in intake.files {
      switch file.kind {
      case .inspect, .events, .containerList, .composeOutput, .checks: break
      default: continue
      }
      guard let bytes = contents(file, &inputs, &problems) else { continue }
      do {
        let known = records.inspections.values.count
        let ignored = try take(bytes, file, into: &records)
        folders.add(Array(records.inspections.values[known...]), at: file.path)
        var input = used(file, bytes.count)
        if let line = ignored.first {
          let more = ignored.count > 1 ? " and \(ignored.count - 1) more" : ""
          input.note = "left out as no JSON: line \(line)\(more)"
        }
        inputs.append(input)
      } catch {
        let reason =
          error as? EngineInputError == .notJSON ? "its JSON is damaged or cut off" : "\(error)"
        let why = "cannot be read as \(file.kind.format): \(reason)"
        problems.append("\(file.path): \(why); the rest is analysed without it")
        inputs.append(EvidenceIntake.unused(file.path, file.kind.format, why, bytes: bytes.count))
      }
    }
    return (records, folders)
  }

  /// Adds what the engine or compose said, and returns the numbers of the lines that were left out.
  private func take(
    _ bytes: [UInt8], _ file: EvidenceFile, into records: inout EngineRecords
  ) throws -> [Int] {
    let response = file.kind.isEngineResponse ? EngineResponse(bytes) : nil
    let bytes = response?.bytes ?? bytes
    switch file.kind {
    case .inspect:
      let values = response?.values ?? []
      guard !values.isEmpty else { throw EngineInputError.notJSON }
      let list = try values.flatMap { try ContainerInspection.list(json: Array(bytes[$0])) }
      records.inspections.values += list
      records.inspections.source = file.path
    case .events:
      records.events.values += ContainerEvent.list(lines: bytes).events
      records.events.source = file.path
    case .checks:
      let checks = try ChecksFile(json: bytes).containers
      records.checks = .init(records.checks.values + checks, source: file.path)
    case .containerList:
      records.listed = .init(ListedContainer.list(bytes), source: file.path)
    default:
      records.messages = .init(EngineMessage.list(output: bytes), source: file.path)
    }
    return response?.ignoredLines ?? []
  }

  /// Reads a file beside the compose file, for env files, includes and mounted scripts.
  private func fileReader(_ path: String) -> [UInt8]? {
    guard let file = intake.files.first(where: { $0.path == path }) else { return nil }
    return try? file.contents(limit: 4 << 20).bytes
  }

  func composeProject(
    _ labels: ProjectLabels, _ inputs: inout [TriageReport.Input], _ problems: inout [String]
  ) -> ComposeProject? {
    let files = intake.files(.composeFile)
    guard !files.isEmpty else { return nil }
    let chosen = Self.projectFiles(files.map(\.path))
    let folder = chosen.first?.lastIndex(of: "/").map { String(chosen[0][...$0]) } ?? ""
    let project = ComposeProject(
      files: chosen,
      environmentFiles: labels.environmentFiles(in: folder) { fileReader($0) != nil },
      folder: labels.name ?? folder.split(separator: "/").last.map(String.init),
      readFile: fileReader)
    for file in files {
      let isUsed = project.files.contains(file.path)
      inputs.append(
        TriageReport.Input(
          path: file.path, format: file.kind.format, bytes: file.entry.size, used: isUsed,
          note: isUsed
            ? nil
            : "another compose file is taken for the stack's: \(chosen.joined(separator: ", "))"))
    }
    for file in intake.files(.environmentFile) { inputs.append(used(file, file.entry.size)) }
    for warning in project.warnings.prefix(20) { problems.append("\(warning)") }
    return project.services.isEmpty ? nil : project
  }

  /// The file that compose itself would take, with its override; else the first one.
  private static func projectFiles(_ paths: [String]) -> [String] {
    let standard = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"]
    let shallow = paths.sorted { left, right in
      let (one, other) = (left.split(separator: "/").count, right.split(separator: "/").count)
      return one == other ? left < right : one < other
    }
    func name(_ path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }
    let base = shallow.first { standard.contains(name($0)) } ?? shallow.first
    guard let base else { return [] }
    let folder = base.dropLast(name(base).count)
    let overrides = shallow.filter { path in
      path.hasPrefix(folder) && name(path).contains(".override.")
        && path.dropLast(name(path).count) == folder
    }
    return [base] + overrides.prefix(1)
  }

  private func logs(
    _ parts: [LogPart]?, _ inspections: [ContainerInspection], _ project: ComposeProject?,
    _ folders: ProjectFolders
  ) -> (pass: LogPass, chosen: ChosenLogs?) {
    var names = Self.names(inspections, project)
    names.projects = folders
    let (sets, doubled) = LogSet.all(of: intake.files)
    names.services = ContainerServices.joined(
      names.services, logs: parts.map { $0.map(\.name) } ?? sets.map(\.name))
    if let parts { return (LogPass(parts, index, names: names), nil) }
    let choice = LogChoice(sets.map(\.name), projects: folders) { names.services[$0] }
    let best = Set(choice.singles.map(\.log) + choice.combined)
    let selected = selection.map { selection in
      ChosenLogs(selection, sets.filter { best.contains($0.name) }, names: names.services)
    }
    let wanted = Set(
      choice.singles.filter { selected?.isWanted($0.service) ?? true }.map(\.log)
        + choice.combined)
    var reading = LogReading(
      index: index, progress: progress, isMining: baseline != nil, threads: threads)
    if let selected { reading.choice = { selected.records(of: $0) } }
    let read = reading.parts(of: sets.filter { wanted.contains($0.name) })
    let unread = sets.filter { !wanted.contains($0.name) }.map { LogPart.unread($0, index) }
    let pass = LogPass(
      read + unread, index, names: names, doubled: doubled, selection: selected)
    return (pass, selected)
  }

  /// What compose file and inspect tell of the names and images of services.
  static func names(
    _ inspections: [ContainerInspection], _ project: ComposeProject?
  ) -> LogPass.Names {
    var names = LogPass.Names(services: StackFacts.serviceNames(inspections, project))
    for service in project?.services ?? [] {
      if let image = service.image?.value { names.images.append((service.name, image)) }
    }
    names.images += inspections.map { ($0.service, $0.ownImage) }
    return names
  }
}
