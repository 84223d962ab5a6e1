package import Findings
package import StackModel

/// Checks of compose files that run together.
package struct CheckList: Sendable {
  package let checks: [any ComposeCheck]

  package init(_ checks: [any ComposeCheck]) { self.checks = checks }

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

  /// Runs every check on the active services; gives one finding per id and service.
  package func findings(in stack: Stack) -> FindingSet {
    FindingSet(checks.flatMap { $0.findings(in: stack) })
  }
}
