package import Intake
package import Platform

extension String {
  /// Writes a private file without workflow commands, which a CI job would run when it prints the file.
  package func writeDefused(to path: String, _ scope: WorkflowCommands.Scope = .all)
    throws(SystemError)
  {
    try NewFile.write(WorkflowCommands.defused(self, scope).utf8, to: path, isPrivate: true)
  }
}
