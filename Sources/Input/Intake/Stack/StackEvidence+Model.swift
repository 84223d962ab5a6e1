package import Findings
package import StackModel

extension StackEvidence {
  /// Fills the stack model from the files, the engine and the logs.
  package func model(logged: FindingSet, logs: [ServiceLog]) -> Stack {
    let builds = (workspace?.services ?? [:]).compactMapValues { service in
      let sources = service.files.filter { $0.role == .built }.map { ($0.path, $0.saved) }
      return service.imageTime.map { ImageBuild(time: $0, sources: sources) }
    }
    return Stack(
      project ?? described?.project, files: InputFiles(paths: paths, readFile: readFile),
      engine: engine,
      logged: logged.all, loggedServices: logs.map(\.service), builds: builds, site: site)
  }
}
