import Basics
import Builds
import BuiltInPatterns
import ComposeFile
import Docker
import Findings
import Intake
import Live
import Platform
import StackModel

/// Finds a service whose last build in the builder's history failed, with the files that it has now.
struct RecordedBuildFailure {
  let survey: WorkspaceSurvey
  let workspace: Workspace

  private static let maxInspected: Int = 16
  private static let maxOutputBytes: Int = 256 << 10
  private static let reportSuffixes: [String] = BuiltInPatterns.words("builds/report-suffixes")

  private var folder: ProjectFolder { survey.folder }
  private var project: ComposeProject { survey.project }
  private var projectName: String? { workspace.plan?.project ?? survey.containers.first?.project }

  private var history: BuildHistory {
    BuildHistory(survey.source.program, environment: survey.source.environment)
  }

  /// That build, and its output as Compose has printed it.
  func found(among entries: [BuildHistory.Entry])
    -> (record: BuildHistory.Record, member: CollectedStack.Member)?
  {
    guard workspace.site?.hasFiles != false, entries.contains(where: \.hasError) else { return nil }
    let services = survey.services.filter { service in
      service.build != nil && workspace.coversBuild(of: service.name, in: project)
    }
    let records = history.records(of: suspects(among: entries, for: services))
    return services.firstResult { service in
      let own = records.filter { record in
        record.status != .cancelled && builds(of: service).owns(record)
      }
      guard let last = own.first, last.status == .failed, hasSameSettings(service, as: last),
        workspace.hasNoImage(
          of: service.name, after: last.entry.started, in: project, named: projectName,
          survey.source.environment),
        !isRepeated(last, of: service, among: entries),
        case let output = output(of: last, for: service.name),
        !hasNewerFiles(service, than: last, printing: output)
      else { return nil }
      let member = CollectedStack.Member(
        name: Evidence.rememberedBuild, bytes: Array(output.utf8), content: .kind(.composeOutput))
      return (last, member)
    }
  }

  /// The failures that are newer than a service's Dockerfile and image, those with its name first.
  ///
  /// The list does not say whose build each is, and every question takes a run of buildx.
  private func suspects(among entries: [BuildHistory.Entry], for services: [ComposeService])
    -> [BuildHistory.Entry]
  {
    let starts = services.map { service -> Timestamp in
      let saved = project.buildOptions(of: service).flatMap { options in
        folder.timeOfSaving(options.dockerfile)
      }
      let times = [saved, workspace.services[service.name]?.imageTime].compactMap(\.self)
      return times.max() ?? Timestamp(nanoseconds: 0)
    }
    guard let earliest = starts.min() else { return [] }
    let failed = entries.filter { entry in entry.hasError && entry.started > earliest }
    let names = services.compactMap { service in builds(of: service).context?.lastPathPart }
    let named = failed.filter { entry in names.contains(where: entry.name.containsBytes) }
    let chosen = (named + failed).distinct(by: \.id).prefix(Self.maxInspected)
    return failed.filter(chosen.contains)
  }

  /// Whether a later build of the service has succeeded, or still runs.
  private func isRepeated(
    _ failure: BuildHistory.Record, of service: ComposeService, among entries: [BuildHistory.Entry]
  ) -> Bool {
    let later = entries.filter { entry in
      !entry.hasError && entry.name == failure.entry.name && entry.started > failure.entry.started
    }
    return history.records(of: later.suffix(Self.maxInspected)).contains(
      where: builds(of: service).owns)
  }

  // MARK: Whose build

  private func builds(of service: ComposeService) -> ServiceBuilds {
    ServiceBuilds(of: service, in: project, folder, named: projectName ?? "", history)
  }

  // MARK: Changes since

  private func isChanged(_ path: String, after record: BuildHistory.Record) -> Bool {
    // Unlike the time of saving, this time also shows a renamed file and a new mode.
    guard let changed = (try? FileMetadata(path: path))?.changed else { return false }
    return changed > Double(record.entry.started.nanoseconds) / 1e9
  }

  /// Whether the compose files are as they were, or were only edited outside of `build`.
  private func hasSameSettings(_ service: ComposeService, as record: BuildHistory.Record) -> Bool {
    let settings = (project.files + project.environmentFiles + [".env"]).map { name in
      name.first == "/" ? name : "\(folder.path)/\(name)"
    }
    guard settings.contains(where: { path in isChanged(path, after: record) }) else { return true }
    guard let options = project.buildOptions(of: service) else { return false }
    let keys = (service.node["build"]?.entries ?? []).map(\.key)
    return Set(keys).isSubset(of: ["context", "dockerfile", "target", "args"])
      && service.platform == nil && options.target == record.target
      && options.arguments == record.arguments
      && record.dockerfile == service.build?.dockerfile ?? "Dockerfile"
  }

  private func hasNewerFiles(
    _ service: ComposeService, than record: BuildHistory.Record, printing output: String
  ) -> Bool {
    guard let context = builds(of: service).context else { return true }
    let name = service.build?.dockerfile ?? "Dockerfile"
    let dockerfile = name.first == "/" ? name : "\(context)/\(name)"
    let recipe = [dockerfile, dockerfile + ".dockerignore", context + "/.dockerignore"]
    // A report or a log that the user saves into the context repairs nothing.
    let inputs = inputs(of: service, in: context).filter { path in
      let isReport =
        Self.reportSuffixes.contains(where: path.hasSuffix)
        || (try? FileMetadata(path: path))?.size == 0
      return !isReport || output.containsBytes(of: path.lastPathPart ?? path)
    }
    return (recipe + inputs).contains { path in isChanged(path, after: record) }
  }

  /// The absolute paths of the files that a build may read from its context.
  private func inputs(of service: ComposeService, in context: String) -> [String] {
    guard let options = project.buildOptions(of: service) else {
      return ProjectFolder(context).listing.files.map { file in "\(context)/\(file)" }
    }
    // Without a Dockerfile that can be read, the build has failed before it copied anything.
    guard let build = folder.build(options) else { return [] }
    return build.contextFiles.map(build.projectPath).filter { path in
      (build.mountsContext || build.copies(path)) && !project.files.contains(path)
    }.map { path in "\(folder.path)/\(path)" }
  }

  // MARK: Output

  /// The end of the steps' output with the summary that Compose adds, and no secret argument.
  private func output(of record: BuildHistory.Record, for service: String) -> String {
    let steps = String(
      decoding: history.log(of: record.entry).suffix(Self.maxOutputBytes), as: UTF8.self)
    let ending = "target \(service): failed to solve: \(record.error)\n"
    let secrets = record.arguments.filter { name, value in
      SecretName.isSecret(name) && value.count >= 4
    }
    return secrets.values.sorted().reduce(steps + record.quotation + ending) { text, secret in
      text.replacing(secret, with: "(hidden)")
    }
  }
}
