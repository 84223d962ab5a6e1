import Basics
import ComposeFile
import Findings
import StackModel

/// Checks for unset variables and unescaped dollar signs.
struct ProjectVariables: ComposeCheck {
  static let unset = CheckRule(
    "compose/variable-unset",
    "A value is made of a variable that nothing sets, so an empty string takes its place.")
  static let required = CheckRule(
    "compose/variable-required",
    "A required variable (`${NAME:?}`) is not set, so compose refuses to start anything.")
  static let passThrough = CheckRule(
    "compose/variable-not-passed",
    "A variable is to be passed on from the shell, which does not set it.")
  static let dollar = CheckRule(
    "compose/dollar-in-secret",
    "A secret has a `$` that compose takes for the start of a variable's name.")
  static let rules = [unset, required, passThrough, dollar]

  func findings(in stack: Stack) -> [Finding] {
    stack.services.flatMap { service in
      unset(service) + passThrough(service) + dollar(service)
    } + required(stack) + elsewhere(stack.project)
  }

  private func unset(_ service: ComposeService) -> [Finding] {
    let uses = service.settings.filter { !$0.unsetVariables.isEmpty }
    guard !uses.isEmpty else { return [] }
    let names = uses.flatMap(\.unsetVariables)
    let settings = uses.map(\.shortName)
    let isEmpty = uses.contains { $0.value.isEmpty && SecretName.isSecret($0.shortName) }
    return [
      Self.unset.finding(
        isEmpty ? .warning : .info, service,
        "\(Self.listed(names)) \(Set(names).count == 1 ? "is" : "are") not set; "
          + "\(Self.listed(settings)) \(uses.count == 1 ? "gets" : "get") an empty string",
        proves: "Nothing beside the compose file sets it, neither .env nor an env_file; the shell "
          + "that starts the stack may.",
        at: uses.map { $0.origin.evidence(text: "\($0.shortName): \($0.shownText)") },
        values: ["variable": names, "setting": settings])
    ]
  }

  /// Detects a `$` inside a secret, where compose reads a variable: `PASSWORD: a$bc`.
  private func dollar(_ service: ComposeService) -> [Finding] {
    service.environment.compactMap { variable in
      guard SecretName.isSecret(variable.name), let written = variable.written,
        !variable.unsetVariables.isEmpty, !written.contains("${"), written.first != "$"
      else { return nil }
      return Self.dollar.finding(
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
        id: Self.unset.id, kind: .compose, severity: .info,
        title: "\(Self.listed(unset.map(\.name))) not set; compose uses an empty string",
        proves: "Neither .env nor an env_file sets it; the shell that starts the stack may.",
        samples: unset.map { $0.origin.evidence(text: "${\($0.name)}") },
        values: ["variable": unset.map(\.name)])
    ]
  }

  private static func listed(_ names: [String]) -> String { names.distinct().listed(max: 3) }

  private func passThrough(_ service: ComposeService) -> [Finding] {
    guard let first = service.unsetPassThroughs.first else { return [] }
    let names = service.unsetPassThroughs.map(\.value)
    return [
      Self.passThrough.finding(
        .info, service, "\(Self.listed(names)) would come from the shell, which is not known here",
        proves: "A variable written without a value is taken from the shell that starts the "
          + "stack; where that has none, the container has none.",
        at: [first.origin.evidence(text: first.value)], values: ["variable": names])
    ]
  }

  private func required(_ stack: Stack) -> [Finding] {
    let wanted = stack.project.variables.compactMap { use -> (VariableUse, String)? in
      guard case .required(let message) = use.outcome else { return nil }
      return (use, message)
    }
    return stack.services.compactMap { service in
      var uses: [VariableUse] = []
      service.node.collect(&uses)
      let lookups = Set(uses)
      let own = wanted.filter { lookups.contains($0.0) }
      guard let (first, message) = own.first else { return nil }
      return Self.required.finding(
        .warning, service, "\(first.name) is required and not set",
        proves: "compose stops before it starts anything"
          + (message.isEmpty ? "." : ": \"\(message)\"."),
        at: own.map { $0.0.origin.evidence(text: "${\($0.0.name):?}") },
        values: ["variable": own.map(\.0.name)])
    }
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
