import Basics
import ComposeFile
package import Findings
package import StackModel

/// A message with which the engine refuses a start, led to the service and the line that it is about.
package struct StartDiagnosis {
  package let service: String
  package let mismatch: FileMismatch

  /// Most messages name no service; then it is the first one whose files have the message's value.
  package init?(
    _ message: Evidence, of named: String?, in stack: Stack,
    dependencies: (_ service: String) -> [FailingProcess.Dependency] = { _ in [] }
  ) {
    let error = StatedError(message)
    let names =
      named.map { name in [name] } ?? stack.services.map(\.name)
      + stack.files.standaloneBuilds.keys.sorted()
    for name in names.prefix(64) {
      let refusal = EngineRefusal(of: name, in: stack)
      var found =
        refusal?.mismatch(for: message) ?? (named == nil ? nil : refusal?.takenPort(in: message))
      var process = FailingProcess(containerOf: name, in: stack)
      if found == nil, let error,
        error.kind == .user || process.commands.first?.words.first == error.name
      {
        process.dependencies = dependencies(name)
        found = process.mismatch(for: error)
      }
      guard let found else { continue }
      service = name
      mismatch = found
      return
    }
    return nil
  }
}
