import Basics
import ComposeFile
import Findings
import StackModel

/// Checks for unset variables and unescaped dollar signs.
extension StackChecks {
  var projectVariables: [Finding] {
    eachService(unset, passThrough) + stack.services.flatMap(dollar) + eachService(required)
      + elsewhere(stack.project)
  }

  private func unset(_ service: ComposeService) -> Finding? {
    let uses = service.settings.filter { !$0.unsetVariables.isEmpty }
    guard !uses.isEmpty else { return nil }
    let names = uses.flatMap(\.unsetVariables)
    let settings = uses.map(\.shortName)
    let isEmpty = uses.contains { $0.value.isEmpty && SecretName.isSecret($0.shortName) }
    return CheckRule("compose/variable-unset").finding(
      isEmpty ? .warning : .info, service,
      "\(Self.listed(names)) \(Set(names).count == 1 ? "is" : "are") not set; "
        + "\(Self.listed(settings)) \(uses.count == 1 ? "gets" : "get") an empty string",
      at: uses.map { $0.origin.evidence(text: "\($0.shortName): \($0.shownText)") },
      values: ["variable": names, "setting": settings])
  }

  /// Detects a `$` inside a secret, where compose reads a variable: `PASSWORD: a$bc`.
  private func dollar(_ service: ComposeService) -> [Finding] {
    service.environment.compactMap { variable in
      guard SecretName.isSecret(variable.name), let written = variable.written,
        !variable.unsetVariables.isEmpty, !written.contains("${"), written.first != "$"
      else { return nil }
      return CheckRule("compose/dollar-in-secret").finding(
        .error, service, "\(variable.name) has a dollar sign that compose takes for a variable",
        proves:
          "$\(variable.unsetVariables[0]) is replaced by an empty string, so the secret is cut "
          + "short. A dollar sign is written $$.",
        at: [variable.origin.evidence(text: "\(variable.name): (hidden)")],
        values: ["variable": [variable.name]],
        fixes: [.environment(service.name, variable.name, written)])
    }
  }

  /// Reports unset variables outside services, as in volumes and networks.
  private func elsewhere(_ project: ComposeProject) -> [Finding] {
    var uses: [VariableUse] = []
    for entry in project.root.entries where entry.key != "services" && !entry.key.hasPrefix("x-") {
      entry.value.collect(&uses)
    }
    let unset = uses.filter { $0.outcome == .unset }
    guard !unset.isEmpty else { return [] }
    return [
      Finding(
        id: "compose/variable-unset", kind: .compose, severity: .info,
        title: "\(Self.listed(unset.map(\.name))) not set; compose uses an empty string",
        proves: "Neither .env nor an env_file sets it; the shell that starts the stack may.",
        samples: unset.map { $0.origin.evidence(text: "${\($0.name)}") },
        values: ["variable": unset.map(\.name)])
    ]
  }

  private static func listed(_ names: [String]) -> String { names.distinct().listed(max: 3) }

  private func passThrough(_ service: ComposeService) -> Finding? {
    guard let first = service.unsetPassThroughs.first else { return nil }
    let names = service.unsetPassThroughs.map(\.value)
    return CheckRule("compose/variable-not-passed").finding(
      .info, service, "\(Self.listed(names)) would come from the shell, which is not known here",
      at: [first.origin.evidence(text: first.value)], values: ["variable": names])
  }

  private func required(_ service: ComposeService) -> Finding? {
    var uses: [VariableUse] = []
    service.node.collect(&uses)
    let wanted = Set(uses.filter { if case .required = $0.outcome { true } else { false } })
    let own = wanted.isEmpty ? [] : stack.project.variables.filter(wanted.contains)
    guard let first = own.first, case .required(let message) = first.outcome else { return nil }
    return CheckRule("compose/variable-required").finding(
      .warning, service, "\(first.name) is required and not set",
      proves: "compose stops before it starts anything"
        + (message.isEmpty ? "." : ": \"\(message)\"."),
      at: own.map { $0.origin.evidence(text: "${\($0.name):?}") },
      values: ["variable": own.map(\.name)])
  }
}

extension ResolvedSetting {
  /// The variable's name, or the path of any other setting.
  fileprivate var shortName: String {
    String(path.trimmingPrefix("environment."))
  }

  /// The value as written; hidden for a secret that does not start with `${`.
  fileprivate var shownText: String {
    let written = written ?? ""
    return SecretName.isSecret(shortName) && !written.hasPrefix("${") ? "(hidden)" : written
  }
}
