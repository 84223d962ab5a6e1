import Basics
import Builds
package import FileMismatches
package import Findings
package import StackModel

extension StackEvidence {
  /// Fills the stack model from the files, the engine and the logs.
  package func model(logged: FindingSet, logs: [ServiceLog]) -> Stack {
    var files = InputFiles(paths: projectPaths, readFile: readFile)
    files.listing = workspace?.listing ?? files.listing
    files.standaloneBuilds = workspace?.services.compactMapValues(\.standaloneBuild) ?? [:]
    let stack = Stack(
      project ?? described?.project, files: files, engine: engine, logged: logged.all,
      loggedServices: logs.map(\.service), site: site)
    for log in logs { stack.logEnds[log.service] = log.last }
    return stack
  }

  /// The paths without the collected documents, which a mount of the project's folder would seem to hold.
  private var projectPaths: [String] {
    let folders = paths.filter { path in path.lastPathPart == "engine-info.json" }.map(
      \.folderPrefix)
    let names = [
      "checks", "engine-info", "engine-version", "history", "host", "inspect", "workspace",
    ]
    let collected = Set(folders.flatMap { folder in names.map { name in folder + name + ".json" } })
    return paths.filter { path in !collected.contains(path) }
  }

  /// The packages that the manifests of a service list.
  package func dependencies(of service: String, in model: Stack) -> [FailingProcess.Dependency] {
    if let workspace { return (workspace.services[service]?.manifests ?? []).dependencies }
    // A folder that the user names has the manifests themselves.
    guard let build = model.build(of: service) else { return [] }
    let paths = build.contextFiles.filter(Manifest.matches).prefix(8).map(build.projectPath)
    return paths.map { path in
      Manifest(path: path, text: String(decoding: readFile(path) ?? [], as: UTF8.self))
    }.dependencies
  }
}

extension [Manifest] {
  /// The entries of those that the build installs, or else of all.
  package var dependencies: [FailingProcess.Dependency] {
    (contains(where: \.isBuilt) ? filter(\.isBuilt) : self).flatMap { manifest in
      manifest.entries.map { entry in
        FailingProcess.Dependency(
          entry.name, manifest: manifest.path, line: entry.line,
          isForDevelopment: entry.isForDevelopment)
      }
    }
  }
}
