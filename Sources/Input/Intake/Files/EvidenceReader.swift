import FileMismatches
package import StackModel
import Basics
package import ComposeFile
package import Docker
import EvidenceFiles
package import Findings
import LogStream

/// Reads all files of an input but its logs: engine records, the compose project, API responses.
package struct EvidenceReader {
  private let intake: EvidenceIntake

  /// The size limit of one compose, engine or API file.
  package static let maxFileBytes = 32 << 20
  /// The bytes of compose's own output that are searched for unrecognised failures.
  private static let maxOutputBytes = 256 << 10

  package init(_ intake: EvidenceIntake) { self.intake = intake }

  /// Reads the files, and hands the saved API responses to a product.
  package func evidence(for product: inout some ResponseReader) -> (StackEvidence, ProjectFolders) {
    var (evidence, folders) = evidence()
    let names = StackFacts.serviceNames(evidence.engine.inspections.values, evidence.project)
    let files = responseFiles(&evidence.inputs, &evidence.problems)
    let read = product.read(responses: files) { name, path in
      folders.service(name, in: path) { names[$0] }
    }
    evidence.inputs += read.inputs
    evidence.problems += read.problems
    return (evidence, folders)
  }

  /// Reads all files but the API responses.
  package func evidence() -> (StackEvidence, ProjectFolders) {
    var evidence = StackEvidence()
    (evidence.inputs, evidence.problems) = (intake.refused, intake.problems)
    evidence.readFile = fileReader
    evidence.readLog = logReader
    evidence.paths = intake.files.map(\.path)
    let (engine, folders) = engineRecords(&evidence.inputs, &evidence.problems)
    evidence.now = intake.engineTime
    evidence.failedBuild = intake.files.firstResult(\.failedBuild)
    evidence.composeOutput = intake.files(.composeOutput).compactMap { file in
      if let error = file.failedBuild?.error {
        return (file.path, Array(repeating: 0x0A, count: (error.line ?? 1) - 1) + error.text.utf8)
      }
      return (try? file.contents(limit: Self.maxOutputBytes)).map { contents in
        // A build writes colour codes even into a pipe.
        let text = EngineMessage.withoutColours(String(decoding: contents.bytes, as: UTF8.self))
        return (file.path, Array(text.utf8))
      }
    }
    evidence.workspace = workspace
    evidence.history = history(&evidence.notices) ?? StackHistory(evidence.workspace?.history ?? [])
    evidence.inputs += intake.files(.workspace).map { used($0, $0.entry.size) }
    let labels = ProjectLabels(engine.inspections.values, planned: evidence.workspace?.planned)
    evidence.writtenProject = writtenProject(labels, &evidence.inputs, &evidence.notices)
    // The user has asked about a log, which was written with variables that are not known here.
    if evidence.workspace?.isOfSavedLog == true { evidence.notices = [] }
    evidence.project = evidence.writtenProject.flatMap { $0.services.isEmpty ? nil : $0 }
    let saved = SavedSite(intake, evidence.workspace)
    (evidence.site, evidence.described) = (saved.site, saved.described)
    if let text = saved.described?.text {
      evidence.readFile = { $0 == DescribedProject.source ? text : fileReader($0) }
    }
    let home =
      evidence.project?.mainFiles.first.flatMap(folders.project)
      ?? HomeProject.name(engine.inspections.values, evidence.project)
    evidence.engine = engine.separatingProjects(home: home)
    return (evidence, folders)
  }

  /// What was seen in the project folder; nil beside the bundles of several projects.
  private var workspace: Workspace? {
    let files = intake.files(.workspace).filter { file in
      file.path.lastPathPart != StackHistory.name
    }
    guard files.count == 1, let bytes = try? files[0].contents(limit: Self.maxFileBytes).bytes
    else { return nil }
    return Workspace(json: bytes)
  }

  /// What earlier looks have kept; nil without that file, and beside the bundles of several projects.
  private func history(_ notices: inout [String]) -> StackHistory? {
    let files = intake.files(.workspace).filter { file in
      file.path.lastPathPart == StackHistory.name
    }
    guard files.count == 1 else { return nil }
    let bytes = try? files[0].contents(limit: Self.maxFileBytes).bytes
    if let history = bytes.flatMap(StackHistory.init(json:)) { return history }
    notices.append(
      "\(files[0].path) is damaged, so earlier incidents may be missing; collect the bundle again")
    return nil
  }

  /// The files that hold saved API responses; that of a readiness request is empty.
  package func responseFiles(_ inputs: inout [InputSummary], _ problems: inout [String])
    -> [(path: String, bytes: [UInt8])]
  {
    let empty = intake.files(.empty).filter { file in
      file.path.split(separator: "/").dropLast().contains("api")
    }
    return (intake.files(.apiResponse) + empty).compactMap { file in
      contents(file, &inputs, &problems).map { (file.path, $0) }
    }
  }

  private func contents(
    _ file: EvidenceFile, _ inputs: inout [InputSummary], _ problems: inout [String]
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
      let why = error.reason
      // Each line is an event of its own, so those before the damage count.
      if file.kind == .events, let source = try? file.entry.open() {
        problems.append(EvidenceIntake.damaged(file.path, why))
        return source.readableBytes(limit: Self.maxFileBytes).bytes
      }
      problems.append("\(file.path): \(why)")
      inputs.append(EvidenceIntake.unused(file.path, file.kind.format, why))
      return nil
    }
  }

  private func used(_ file: EvidenceFile, _ bytes: Int) -> InputSummary {
    InputSummary(path: file.path, format: file.kind.format, bytes: bytes)
  }

  package func engineRecords(
    _ inputs: inout [InputSummary], _ problems: inout [String]
  ) -> (records: EngineRecords, folders: ProjectFolders) {
    var folders = ProjectFolders()
    var records = EngineRecords()
    for file in intake.files
    where file.kind.isEngineResponse || [.composeOutput, .checks].contains(file.kind) {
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
        problems.append("\(file.path): \(why); it is skipped")
        inputs.append(EvidenceIntake.unused(file.path, file.kind.format, why, bytes: bytes.count))
      }
    }
    return (records, folders)
  }

  /// Adds engine or compose output, and returns the numbers of the skipped lines.
  private func take(
    _ bytes: [UInt8], _ file: EvidenceFile, into records: inout EngineRecords
  ) throws -> [Int] {
    if file.kind == .inspect {
      guard let output = try file.inspected?.get() else { throw EngineInputError.notJSON }
      records.inspections.values += output.containers
      records.inspections.source = file.path
      return output.ignoredLines
    }
    let response = file.kind.isEngineResponse ? EngineResponse(bytes) : nil
    let bytes = response?.bytes ?? bytes
    switch file.kind {
    case .events:
      records.events.values += ContainerEvent.list(lines: bytes).events
      records.events.source = file.path
    case .checks:
      let checks = try file.checks ?? ChecksFile(json: bytes).containers
      records.checks = .init(records.checks.values + checks, source: file.path)
    case .containerList:
      records.listed = .init(ListedContainer.list(bytes), source: file.path)
    case .composeOutput where file.failedBuild != nil: break
    default:
      records.messages = .init(EngineMessage.list(output: bytes), source: file.path)
    }
    return response?.ignoredLines ?? []
  }

  private func logReader(_ path: String, count: Int) -> [UInt8]? {
    guard let file = intake.files.first(where: { $0.path == path }),
      file.entry.size <= 2 * Self.maxFileBytes
    else { return nil }
    return try? file.tail(count, within: 2 * Self.maxFileBytes)
  }

  /// Reads a file beside the compose file, for env files, includes and mounted scripts.
  private func fileReader(_ path: String) -> [UInt8]? {
    guard let file = intake.files.first(where: { $0.path == path }) else { return nil }
    return try? file.contents(limit: 4 << 20).bytes
  }

  /// What the labels of the input's containers say about their project.
  package var labels: ProjectLabels {
    ProjectLabels(intake.containers, planned: workspace?.planned)
  }

  /// What stands in for the project at a site without files.
  package var described: DescribedProject? { SavedSite(intake, workspace).described }

  /// The files that the compose project names, mounts or builds with.
  package var projectFiles: [ProjectFile] {
    let built = (workspace?.buildFiles ?? []).map { path in
      ProjectFile(path: path, name: path, role: .built, isSecret: false)
    }
    return (composeFiles + built).distinct(by: \.path)
  }

  private var composeFiles: [ProjectFile] {
    guard !intake.files(.composeFile).isEmpty else {
      return described.map { ProjectFile.all(of: $0.project, paths: intake.files.map(\.path)) }
        ?? []
    }
    var (inputs, problems): ([InputSummary], [String]) = ([], [])
    guard let project = writtenProject(labels, &inputs, &problems) else { return [] }
    return ProjectFile.all(of: project, paths: intake.files.map(\.path))
  }

  package func composeProject(
    _ labels: ProjectLabels, _ inputs: inout [InputSummary], _ problems: inout [String]
  ) -> ComposeProject? {
    writtenProject(labels, &inputs, &problems).flatMap { $0.services.isEmpty ? nil : $0 }
  }

  private func writtenProject(
    _ labels: ProjectLabels, _ inputs: inout [InputSummary], _ problems: inout [String]
  ) -> ComposeProject? {
    let files = intake.files(.composeFile)
    guard !files.isEmpty else { return nil }
    let found = Self.projectFiles(files.map(\.path))
    let folder = found.first?.folderPrefix ?? ""
    let invocation = labels.name == nil ? nil : labels.invocation
    func paths(_ files: [String]) -> [String?] {
      labels.paths(of: files, in: folder) { fileReader($0) != nil }
    }
    let labelled = paths(invocation?.files ?? [])
    let chosen = labelled.isEmpty || labelled.contains(nil) ? found : labelled.compactMap { $0 }
    // Compose did not read `.env` if it was given other files, so that is no substitute for them.
    let named = invocation == nil ? workspace?.environmentFiles : invocation?.environmentFiles
    let variables = named.map { names in
      zip(names, paths(names)).map { $1 ?? ProjectEnvironmentFiles.namesake(of: $0, in: intake) }
    }
    for (name, path) in zip(named ?? [], variables ?? []) where path == nil {
      problems.append(ProjectEnvironmentFiles.notice(ofMissing: name))
    }
    let project = labels.project(
      files: chosen, environmentFiles: variables?.compactMap { $0 }, folder: folder.lastPathPart,
      readFile: fileReader)
    for file in files {
      let isUsed = project.files.contains(file.path)
      inputs.append(
        InputSummary(
          path: file.path, format: file.kind.format, bytes: file.entry.size, used: isUsed,
          note: isUsed
            ? nil
            : "another compose file is taken for the stack's: \(chosen.joined(separator: ", "))"))
    }
    for file in intake.files(.environmentFile) { inputs.append(used(file, file.entry.size)) }
    // The missing file may have set any variable.
    let hasVariables = variables?.contains(nil) != true
    let overridden = linesSetByShell(in: project)
    let warnings = project.warnings.filter {
      $0.kind != .variable || hasVariables && overridden[$0.file]?.contains($0.line) != true
    }
    problems += warnings.prefix(20).map(\.description)
    return project
  }

  /// The lines with an unset variable for which a container has another value, by their file.
  private func linesSetByShell(in project: ComposeProject) -> [String: Set<Int>] {
    let containers = Dictionary(intake.containers.map { ($0.service, $0) }) { first, _ in first }
    var lines: [String: Set<Int>] = [:]
    for service in project.services {
      let given = Dictionary(containers[service.name]?.assignments ?? []) { $1 }
      for variable in service.environment where !variable.unsetVariables.isEmpty {
        guard let value = given[variable.name], value != variable.value else { continue }
        lines[variable.origin.file, default: []].insert(variable.origin.line)
      }
    }
    return lines
  }

  /// The file that compose itself would take, with its override; else the first one.
  package static func projectFiles(_ paths: [String]) -> [String] {
    let shallow = paths.sorted {
      ($0.split(separator: "/").count, $0) < ($1.split(separator: "/").count, $1)
    }
    func name(_ path: String) -> String { path.lastPathPart ?? path }
    let base = shallow.first { ProjectFiles.names.contains(name($0)) } ?? shallow.first
    guard let base else { return [] }
    let folder = base.dropLast(name(base).count)
    let overrides = shallow.filter {
      name($0).contains(".override.") && $0.dropLast(name($0).count) == folder
    }
    return [base] + overrides.prefix(1)
  }
}
