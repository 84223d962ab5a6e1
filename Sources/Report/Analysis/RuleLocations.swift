import Intake
package import Rules

/// The paths in or beside which `.logtriage` folders are looked for.
package enum RuleLocations: Sendable, ExpressibleByArrayLiteral {
  /// Saved input, which anybody may have sent unless it is in the current project.
  case saved([String])
  /// The compose files or folders of a stack that the user runs.
  case running([String])

  package init(arrayLiteral paths: String...) { self = .saved(paths) }

  package func add(
    to sources: inout PatternSources, where isAllowed: (String) -> Bool = { _ in true }
  ) {
    switch self {
    case .saved(let paths):
      sources.addProjectFolders(of: paths, isOwn: CurrentProject.isAt, where: isAllowed)
    case .running(let paths):
      sources.addProjectFolders(of: paths, isOwn: { _ in true }, where: isAllowed)
    }
  }
}
