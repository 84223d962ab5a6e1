package import Analysis
import Basics
import Builds
import ComposeFile
import Docker
import FileMismatches
package import Findings
import Intake
import Platform
package import Redaction
import StackModel

/// The piped output of a project's last failed builds, for builders that keep no history.
///
/// An output counts only while the files are the same, and no later build has succeeded.
package struct FailedBuildStore {
  private struct Entry: Codable {
    var folder: String
    var service: String
    var time: Timestamp
    /// The hash of the files from which the service is built.
    var files: UInt64
    var output: String
  }

  private let file: StateFile
  private let folder: ProjectFolder
  private let environment: [String: String]

  private static let memberName: String = Evidence.rememberedBuild
  private static let maxEntries = 4
  private static let maxOutputBytes = 64 << 10
  private static let maxSeconds = 86_400.0

  /// Nil if nothing is to be remembered.
  package init?(of folder: String, _ environment: [String: String]) {
    guard MemoryStore.active(environment) != nil, let state = StateFolder.path(environment) else {
      return nil
    }
    self.folder = ProjectFolder(folder)
    self.environment = environment
    file = StateFile("\(state)/builds/\(String(FNV.hash(self.folder.path.utf8), radix: 16)).json")
  }

  private var entries: [Entry] {
    let all: [Entry] = file.value() ?? []
    return all.filter { entry in Timestamp.systemTime.seconds(since: entry.time) < Self.maxSeconds }
  }

  /// Keeps the end of an output without its secrets, if it shows a failed build of this project.
  package func keep(_ output: [UInt8], redactor: Redactor, at time: Timestamp = .systemTime) {
    guard let failure = FailedBuild(output, source: Self.memberName),
      let project = ProjectChoice(from: folder.path, environment)?.project(environment),
      case let input = InputFiles(readFile: { [folder] path in
        folder.bytes(of: path, limit: 256 << 10)
      }),
      let service = BuildDiagnosis(failure, in: Stack(project, files: input)).service,
      let files = hash(of: service, in: project)
    else { return }
    var redactor = redactor
    let scanned = redactor.learn(logs: [output])
    let text = redactor.redact(log: scanned[0]).suffix(Self.maxOutputBytes)
    let entry = Entry(
      folder: folder.path, service: service, time: time, files: files,
      output: String(decoding: text, as: UTF8.self))
    // A report does not depend on its own memory.
    try? file.write(json: Array(([entry] + entries).distinct(by: \.files).prefix(Self.maxEntries)))
  }

  /// The output that still explains why a service has no image, or only an older one.
  func member(for project: ComposeProject, _ workspace: Workspace) -> CollectedStack.Member? {
    let entry = entries.first { entry in
      workspace.coversBuild(of: entry.service, in: project)
        && isLastBuild(entry, in: project, workspace)
        && entry.files == hash(of: entry.service, in: project)
    }
    return entry.map { entry in
      CollectedStack.Member(
        name: Self.memberName, bytes: Array(entry.output.utf8), content: .kind(.composeOutput))
    }
  }

  /// Drops the failures of files that have an image by now, so that none returns when that is removed.
  func forgetBuilt(in project: ComposeProject, _ workspace: Workspace) {
    let all = entries
    let open = all.filter { entry in
      isLastBuild(entry, in: project, workspace)
        || entry.files != hash(of: entry.service, in: project)
    }
    guard open.count < all.count else { return }
    if open.isEmpty {
      try? file.remove()
    } else {
      try? file.write(json: open)
    }
  }

  /// Whether the service has no image that is newer than a failed build.
  private func isLastBuild(_ entry: Entry, in project: ComposeProject, _ workspace: Workspace)
    -> Bool
  {
    workspace.hasNoImage(of: entry.service, after: entry.time, in: project, environment)
  }

  private func hash(of name: String, in project: ComposeProject) -> UInt64? {
    guard let options = project[service: name].flatMap(project.buildOptions),
      let build = folder.build(options)
    else { return nil }
    // The user may save the output itself into the context.
    let copied = build.contextFiles.map(build.projectPath).filter { path in
      !path.hasSuffix(".log") && build.copies(path)
    }

    // A rollback restores the text of these, and not their time.
    let edited = [options.dockerfile, build.ignoreFile?.path].compactMap(\.self) + project.files
    let times = copied.filter { path in !edited.contains(path) }.map { path in
      "\(path) \(folder.timeOfSaving(path)?.nanoseconds ?? 0)"
    }
    let parts = edited.compactMap(folder.text) + times
    return FNV.hash(parts.joined(separator: "\n").utf8)
  }

  static func items(in root: String) -> [StateItem] {
    StateFolder.paths(in: root).compactMap { path in
      let entries: [Entry]? = StateFile(path).value()
      return entries?.first.map { entry in
        StateItem("the last failed build in \(entry.folder)", paths: [path], owners: [entry.folder])
      }
    }
  }
}

extension BundleReading {
  /// Keeps the failed build of a pipe or a saved log that was read in its project's folder.
  package func keepFailedBuild(from paths: [String], _ environment: [String: String]) {
    guard let file = intake.files.first(where: { file in file.failedBuild != nil }),
      let workspace = EvidenceReader(intake).evidence().0.workspace, workspace.isOfSavedLog == true,
      workspace.folder
        == ProjectChoice(from: ".", environment).map({ choice in
          FolderProject.resolved(choice.folder)
        }),
      let output = try? file.tail(1 << 20, within: EvidenceReader.maxFileBytes)
    else { return }
    var redactor = Redactor()
    learnForReport(into: &redactor)
    // A saved log may be older than a build that has succeeded since.
    let path =
      paths.first { path in path.lastPathPart == file.path.lastPathPart } ?? paths.first ?? "-"
    let source = path == "-" ? FileDescriptor.standardInput.metadata : try? FileMetadata(path: path)
    var time = Timestamp.systemTime
    if let source, source.kind == .file,
      let saved = Int64(exactly: (source.modified * 1e9).rounded())
    {
      time = min(time, Timestamp(nanoseconds: saved))
    }
    FailedBuildStore(of: workspace.folder, environment)?.keep(output, redactor: redactor, at: time)
  }
}
