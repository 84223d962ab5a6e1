package import ComposeFile
package import Findings
import StackModel

/// Lists the mismatches of the stack model that are worth a look before anything fails.
extension StackChecks {
  /// Leaves out unknown hosts in the variables that the check of a product reports.
  func mismatches(skippingHostsIn skippedVariables: Set<String>) -> [Finding] {
    stack.mismatches.filter {
      $0.certainty >= .possible
        && !($0.kind == .unknownHost && skippedVariables.contains($0.wrong.setting.name))
    }.map(\.finding)
  }
}

extension ComposeService {
  /// The finding that this service cannot reach another, because they share no network.
  package func noSharedNetwork(with target: ComposeService, at evidence: Evidence) -> Finding {
    let own = networks.map(\.name)
    let others = target.networks.map(\.name)
    return CheckRule(SettingMismatch.Kind.noSharedNetwork.id).finding(
      .error, self, "\(name) and \(target.name) share no network",
      proves: "\(name) is on \(own.joined(separator: ", ")), \(target.name) on "
        + "\(others.joined(separator: ", ")): the name does not even resolve.",
      at: [evidence, target.evidence(of: "networks")],
      values: ["peer": [target.name], "networks": own + others])
  }
}
