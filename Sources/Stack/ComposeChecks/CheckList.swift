import ComposeFile
package import Findings
package import StackModel

/// Checks of compose files that run together.
package struct CheckList: Sendable {
  package let run: @Sendable (Stack) -> [Finding]

  package init(_ run: @escaping @Sendable (Stack) -> [Finding]) { self.run = run }

  /// The check that needs no written file.
  package static let mismatches: CheckList = CheckList { stack in
    StackChecks(stack: stack).mismatches(skippingHostsIn: [])
  }

  /// The checks that apply to any stack, without variables whose hosts a product's check reports.
  package static func general(skippingHostsIn variables: Set<String>) -> CheckList {
    CheckList { stack in StackChecks(stack: stack).all(skippingHostsIn: variables) }
  }

  /// Runs every check on the active services; gives one finding per id and service.
  package func findings(in stack: Stack) -> FindingSet { FindingSet(run(stack)) }
}

/// The checks that apply to any stack; each group of related rules is an extension.
struct StackChecks {
  let stack: Stack

  fileprivate func all(skippingHostsIn variables: Set<String>) -> [Finding] {
    [
      parserWarnings, undeclaredNames, settingConflicts, mismatches(skippingHostsIn: variables),
      postgresSettings, clusterMembers, productSettings, sharedVolumes, dataPersistence, hostPorts,
      healthchecks, startOrder, projectVariables, projectFilesPresent, memoryLimits, resourceLimits,
      privileges, allowedHosts, proxies, hygiene, builds,
    ].flatMap { $0 }
  }

  /// What these checks find in the active services.
  func eachService(_ checks: ((ComposeService) -> Finding?)...) -> [Finding] {
    checks.flatMap { check in stack.services.compactMap(check) }
  }
}
