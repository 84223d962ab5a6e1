import Basics
import Builds
import BuiltInPatterns
import CauseSources
import ComposeFile
import Docker
import FileMismatches
import Findings
import Health
import Intake
import LogStream
import StackModel

/// Looks in a project's folder for what its first start needs; a stack without trouble costs no read.
struct SetupSurvey {
  let project: ComposeProject
  let folder: ProjectFolder
  let environment: [String: String]
  /// The end of each service's log.
  let logs: [String: ArraySlice<UInt8>]
  /// Nil for a saved log.
  var engine: WorkspaceSurvey?
  /// The output of the build, where it stands before a saved log.
  var buildOutput: () -> String = { "" }

  private static let maxFileBytes = 64 << 10
  private static let maxSources = 300
  private static let maxBuildLines = 5000
  private static let sampleFolders = Set(BuiltInPatterns.words("project/sample-folders"))

  /// Notes the facts, and returns the templates and manifests that an edit may need.
  func members(addingTo workspace: inout Workspace) -> [CollectedStack.Member] {
    var facts = SetupFacts()
    let readsEnvironment = mayLackVariables
    if readsEnvironment { addEnvironment(to: &facts, workspace) }
    let unknownToDatabases = tablesUnknownToDatabases
    var paths = facts.templates.values.sorted()
    var misspelt: [SetupFacts.Misspelling] = []
    for service in project.services.prefix(64) where service.product == nil {
      guard let log = logs[service.name] else { continue }
      let tables =
        StatedError.missingTables(in: String(decoding: log, as: UTF8.self)) + unknownToDatabases
      let column = LookupWording.missingColumn.names(in: log).first
      if !tables.isEmpty || column != nil {
        let search = MigrationSearch(
          for: service, in: project, folder, sources: sources(of: service))
        facts.migrations[service.name] =
          column.flatMap(search.migration(adding:))
          ?? (tables.isEmpty ? nil : search.migration(creating: tables))
      }
      let imports = FailedImport.all(in: log)
      let manifests = (workspace.services[service.name]?.manifests ?? []).prefix(4).map(\.path)
      if imports.contains(where: { failed in failed.member == nil }) {
        paths += manifests.filter { path in path.hasSuffix(".txt") }
      }
      if !LookupWording.neededVersion.lines(in: log).isEmpty { paths += manifests }
      misspelt += misspellings(in: log, of: service)
      addVersions(
        of: imports.filter { failed in failed.member != nil }, in: service.name, manifests,
        to: &facts)
    }
    let absent = project.services.prefix(64).flatMap { service in
      absentFiles(in: logs[service.name] ?? [], of: service)
    }
    facts.absentFiles = absent.isEmpty ? nil : absent
    facts.misspellings = misspelt.isEmpty ? nil : misspelt
    // A diff needs the whole file, and a bundle gets no source file.
    if workspace.isLive || workspace.isOfSavedLog == true {
      paths += misspelt.flatMap(\.uses).map(\.file)
    }
    if readsEnvironment || facts != SetupFacts() { workspace.setup = facts }
    let members = paths.distinct().compactMap { path in
      folder.bytes(of: path, limit: Self.maxFileBytes).map { bytes in
        CollectedStack.Member(name: path, bytes: bytes)
      }
    }
    if !members.isEmpty {
      workspace.buildFiles = (workspace.buildFiles ?? []) + members.map(\.name)
    }
    return members
  }

  /// The missing tables in the logs of the databases, whose clients may log no reason.
  private var tablesUnknownToDatabases: [String] {
    let databases = project.services.filter { service in service.product?.isDatabase == true }
    let lines = databases.prefix(8).flatMap { database in
      Array(logs[database.name] ?? []).splitAtLineFeeds().map { line in
        String(decoding: line, as: UTF8.self)
      }
    }
    return lines.compactMap(MissingRelation.init).filter { table in !table.isProbe }.map(\.name)
      .distinct()
  }

  /// The files that a service is built from or mounts, without its tests.
  func sources(of service: ComposeService) -> [String] {
    let folders =
      [project.buildOptions(of: service)?.context] + service.volumes.map(\.projectSource)
    let files = folders.compactMap(\.self).flatMap(folder.files).distinct().filter { path in
      Self.sampleFolders.isDisjoint(with: path.split(separator: "/").map(String.init))
    }
    return Array(files.prefix(Self.maxSources))
  }

  // MARK: Variables

  private var mayLackVariables: Bool {
    let hasFiles = project.services.contains { service in !service.environmentFiles.isEmpty }
    let mayOpenFile = project.services.contains { service in
      service.volumes.contains { mount in mount.projectSource == "" }
    }
    guard hasFiles || !project.unsetVariables.isEmpty || mayOpenFile && !folder.exists(".env")
    else { return false }
    // A file that cannot be read is not missing.
    guard
      project.variableFiles.allSatisfy({ path in
        !folder.exists(path) || folder.text(of: path) != nil
      })
    else { return false }
    guard let containers = engine?.containers, !containers.isEmpty else { return true }
    return containers.contains(where: \.isInTrouble)
  }

  private func addEnvironment(to facts: inout SetupFacts, _ workspace: Workspace) {
    for path in project.variableFiles.prefix(8) {
      facts.templates[path] =
        folder.listing.template(of: path) ?? folder.listing.template(of: path.folderPrefix + ".env")
    }
    // The template of a subfolder's file may be one folder up, unless Compose needs it there.
    let isTopNeeded =
      !project.unsetVariables.isEmpty
      || project.services.flatMap(\.environmentFiles).contains { file in !file.path.contains("/") }
    for path in project.variableFiles.prefix(8) where facts.templates[path] == nil && !isTopNeeded {
      facts.templates[path] = folder.listing.template(near: path)
    }
    for service in project.services.prefix(16) where service.build != nil {
      guard case let packages = clientPackages(of: service), !packages.isEmpty else { continue }
      facts.clientPackages = (facts.clientPackages ?? [:]).merging([service.name: packages]) { $1 }
    }
    facts.shellVariables = project.unsetVariables.filter { name in environment[name] != nil }
      .distinct()
    var known: [String: [SetupFacts.Variable]] = [:]
    for service in project.services.prefix(16)
    where service.product == nil && !service.environmentFiles.isEmpty {
      let paths = sources(of: service).filter(VariableReads.isSource)
      for path in paths where known[path] == nil {
        known[path] = VariableReads.all(
          in: folder.bytes(of: path, limit: Self.maxFileBytes) ?? [], of: path)
      }
      let all = paths.flatMap { path in known[path] ?? [] }
      facts.variables[service.name] = Array(
        (all.filter { variable in !variable.hasDefault } + all).distinct(by: \.name).prefix(200))
    }
    facts.servicesWithoutData = engine?.servicesWithoutData(plannedAs: workspace.plan)
  }

  // MARK: Versions

  private func addVersions(
    of imports: [FailedImport], in service: String, _ manifests: [String],
    to facts: inout SetupFacts
  ) {
    guard !imports.isEmpty, !manifests.isEmpty else { return }
    let git = GitHistory(folder, environment)
    for path in manifests { facts.manifestTimes[path] = git?.lastCommit(of: path) }
    let lists =
      engine.map { engine in [engine.packages[service]?.contents(within: 1)] } ?? reportedPackages
    let packages = lists.compactMap(\.self).flatMap(\.versions.values).joined()
    for failed in imports {
      let versions = packages.filter { name, _ in failed.isOf(package: name) }.map(\.value)
      // The builds of several services share one output.
      guard let module = failed.module, Set(versions).count == 1 else { continue }
      facts.installedVersions[service, default: [:]][module] = versions[0]
    }
  }

  /// What each line of the build's output reports.
  private var reportedPackages: [ImageContents?] {
    let lines = buildOutput().split(whereSeparator: \.isNewline)
    return lines.suffix(Self.maxBuildLines).map { line in
      var contents = ImageContents()
      let text = line.first == "#" ? line.split(separator: " ", maxSplits: 2).last ?? "" : line
      return contents.take(reported: text.trimmingBlanks) ? contents : nil
    }
  }
}

extension SetupSurvey {
  /// The survey for saved logs that fit a project.
  init(
    _ inputs: [LogFit.Input], _ fit: LogFit, _ project: ComposeProject, _ folder: ProjectFolder,
    _ environment: [String: String], pipedTail: [UInt8]
  ) {
    var logs: [String: ArraySlice<UInt8>] = [:]
    for input in inputs {
      for (prefix, lines) in input.lines {
        let named =
          ContainerServices.service(of: prefix, in: project) ?? ContainerName.service(from: prefix)
        logs[fit.owners[input.file.path] ?? named, default: []] +=
          lines.joined(separator: "\n").utf8
      }
    }
    self.init(project: project, folder: folder, environment: environment, logs: logs)
    // The lines of a build that has passed are in no input.
    let paths = inputs.map(\.file.path).distinct()
    buildOutput = {
      String(decoding: pipedTail, as: UTF8.self) + paths.compactMap(folder.text).joined()
    }
  }
}
