import Diagnosis
package import StackModel

extension Deployment {
  /// The command that runs a database's own client with the arguments of a built-in file.
  package func sqlCommand(_ arguments: [String], in name: String) -> String? {
    guard let service = self[name], !arguments.isEmpty, let rest = ShellWord.line(arguments),
      let client = ServiceCommands(stack: self, service: service).sql(isAdministrative: true)
    else { return nil }
    return client + " " + rest
  }
}
