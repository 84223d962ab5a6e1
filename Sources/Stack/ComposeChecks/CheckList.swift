package import ComposeFile
package import Findings
package import StackModel

/// Checks of compose files that run together.
package struct CheckList: Sendable {
  package let checks: [any ComposeCheck]

  package init(_ checks: [any ComposeCheck]) { self.checks = checks }

  /// The checks that apply to any stack.
  package static let general: CheckList = general(skippingHostsIn: [])

  /// The check that needs no written file.
  package static let mismatches: CheckList = CheckList([MismatchCheck(skippedVariables: [])])

  /// The checks that apply to any stack, without variables whose hosts a product's check reports.
  package static func general(skippingHostsIn variables: Set<String>) -> CheckList {
    CheckList([
      ParserWarnings(), UndeclaredNames(), SettingConflicts(),
      MismatchCheck(skippedVariables: variables),
      PostgresSettings(), ClusterMembers(), ProductSettings(),
      SharedVolumes(), DataPersistence(), HostPorts(), Healthchecks(), StartOrder(),
      ProjectVariables(), ProjectFilesPresent(), MemoryLimits(), ResourceLimits(), Privileges(),
      AllowedHosts(), Proxies(), Hygiene(),
    ])
  }

  /// Runs every check.
  ///
  /// - Parameters:
  ///   - project: The resolved project; inactive services are not checked.
  ///   - readFile: Reads a file relative to the project, for checks of mounted files; nil when
  ///     the files beside the compose file are not at hand.
  ///   - hasAllFiles: Whether `readFile` sees the folder itself, so that what it lacks is not there.
  /// - Returns: One finding per id and service.
  package func findings(
    in project: ComposeProject, readFile: ComposeProject.FileReader? = nil,
    hasAllFiles: Bool = false
  ) -> FindingSet {
    findings(in: Stack(project, files: InputFiles(isComplete: hasAllFiles, readFile: readFile)))
  }

  /// Runs every check on a stack whose model is filled already.
  package func findings(in stack: Stack) -> FindingSet {
    FindingSet(checks.flatMap { $0.findings(in: stack) })
  }
}
