package import Findings
package import StackModel

extension StackEvidence {
  /// Fills the stack model from the files, the engine and the logs.
  package func model(logged: FindingSet, logs: [ServiceLog]) -> Stack {
    Stack(
      project ?? described?.project, files: InputFiles(paths: paths, readFile: readFile),
      engine: engine,
      logged: logged.all, loggedServices: logs.map(\.service), site: site)
  }
}
