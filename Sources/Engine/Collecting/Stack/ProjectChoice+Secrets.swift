import ComposeFile
import Intake
package import Redaction

extension ProjectChoice {
  /// Teaches a redactor the secrets of the project's settings, without asking the engine.
  package func learn(into redactor: inout Redactor, _ environment: [String: String]) {
    let project = self.project(environment)
    let read = reader(environment)
    // The containers may have been started with `.env`, whatever this shell names.
    for name in Set(project.files + project.environmentFiles + [".env"]).sorted() {
      redactor.learn(file: name, read(name) ?? [], isSecret: false)
    }
    // The same mounted and secret files as in a bundle.
    for member in ProjectMembers.all(of: project, folder: folder + "/", read: read) {
      redactor.learn(file: member.name, member.bytes, isSecret: member.isSecret)
    }
    redactor.keep(project.services.map(\.name))
    for variable in project.services.flatMap(\.environment) {
      redactor.learn("\(variable.name)=\(variable.value)")
    }
  }
}
