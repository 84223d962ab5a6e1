import Basics
package import ComposeFile
import Findings

extension ComposeProject {
  /// The networks and volumes of a name in the engine that the project expects to exist.
  package func externalResources(named name: String) -> [TopLevelResource] {
    (networks + volumes).filter { resource in
      let written = resource.node["name"] ?? resource.node[path: ["external", "name"]]
      return resource.isExternal && written?.text ?? resource.name == name
    }
  }
}

extension StatedError {
  /// Whether a refusal of Compose is about a mistake that a project's files have.
  ///
  /// `mistakes` are the texts of the errors that the checks find there.
  package func isBorneOut(by project: ComposeProject, mistakes: [String]) -> Bool {
    guard kind == .refusal else { return false }
    if let number = namedLine {
      // The YAML library of Compose often names the line at which the faulty block begins.
      return project.warnings.contains { warning in
        warning.kind == .unreadable && warning.line + 2 >= number
      }
    }
    let word =
      name.contains("/") ? name.lastPathPart ?? name : String(name.split(separator: ".").last ?? "")
    return !word.isEmpty && mistakes.contains { mistake in mistake.contains(word) }
  }
}
